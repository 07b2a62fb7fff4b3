package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.link.proxy.Tunnel;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.Daemons;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;

/**
 * A socket that is connected before Paho gets it.
 *
 * <p>Paho opens a connection with three threads and cannot undo that: if the stream ends before all
 * three run, one of them loops for ever. So the link connects the socket itself, where a refused
 * port is a plain exception and costs no thread. Paho gets a socket whose {@code connect} does
 * nothing and whose reads wait until CONNECT has been sent. That is safe because an MQTT server
 * never sends first, and Paho writes CONNECT only when all its threads run.
 */
final class DialledSocket extends Socket {
  /** TCP connect timeout on a fast link. */
  static final int DIAL_MILLIS_MAX = 5_000;

  /**
   * Timeout for Paho's threads to start. They never do if the process has reached its thread limit.
   */
  private static final long CLIENT_START_MILLIS_MAX = 60_000;

  private final Socket socket;
  private final PacketLimiter input;
  private final OutputStream output;
  private final CountDownLatch firstWrite = new CountDownLatch(1);
  private final BrokerLiveness liveness = new BrokerLiveness(LinkThread.monoMillis());
  private final ConnectionActivity activity;
  private final AnswerTimer timer;

  private DialledSocket(
      Socket socket,
      InputStream input,
      OutputStream output,
      ConnectionActivity activity,
      LineSpeed speed) {
    this.socket = socket;
    this.activity = activity;
    this.timer = new AnswerTimer(speed, activity);
    this.input = new PacketLimiter(new GatedInput(input), () -> timer.onResponse(AnswerTimer.PING));
    this.output = new MonitoredOutput(output);
  }

  /**
   * A server address, and how to connect to it.
   *
   * @param proxy the proxy to connect through, which also resolves the server's name
   * @param tls the TLS settings for the tunnel through a proxy
   * @param webSocket host and path to request; empty without WebSocket
   */
  record Endpoint(
      Address server,
      Optional<ProxyServer> proxy,
      Optional<Tls> tls,
      Optional<WebSocketStreams.Resource> webSocket) {}

  /**
   * Connects and completes the handshakes of the proxy, TLS and WebSocket, if used.
   *
   * @param raw an unconnected socket, plain for a proxy; closing it from another thread ends this
   *     call
   * @param address the resolved address of the server or its proxy
   * @param dialMillis the timeout for the connection
   * @param handshakeMillis the timeout for each handshake, unless the connection shows a slow link
   * @param traffic counts the connection and its bytes
   * @throws ProxyException if the proxy does not connect this node to the server
   */
  static DialledSocket dial(
      Socket raw,
      InetSocketAddress address,
      int dialMillis,
      long handshakeMillis,
      Endpoint endpoint,
      Traffic traffic,
      LineSpeed speed)
      throws IOException {
    // Rule 4: without TCP_NODELAY, each small packet waits for the previous one to be acknowledged
    // (9.4 s instead of 1.2 s for 10,000 retained messages).
    raw.setTcpNoDelay(true);
    speed.onDialStarted();
    long startMillis = LinkThread.monoMillis();
    try {
      raw.connect(address, dialMillis);
    } catch (IOException e) {
      throw endpoint.proxy().isPresent()
          ? ProxyException.unreachable(endpoint.proxy().get(), e)
          : e;
    }
    speed.onDialFinished(LinkThread.monoMillis() - startMillis);
    int millisMax = (int) speed.timeoutMillis(handshakeMillis);
    Socket socket = endpoint.proxy().isPresent() ? openTunnel(raw, millisMax, endpoint) : raw;
    traffic.recordConnection(socket instanceof SSLSocket);
    if (socket instanceof SSLSocket tls) {
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      tls.setSSLParameters(parameters);
      tls.setSoTimeout(millisMax);
      handshake(tls);
    }
    ConnectionActivity activity = new ConnectionActivity(traffic, LinkThread.monoMillis());
    InputStream input = activity.countingStream(socket.getInputStream());
    OutputStream output = activity.countingStream(socket.getOutputStream());
    if (endpoint.webSocket().isEmpty()) {
      return new DialledSocket(socket, input, output, activity, speed);
    }
    socket.setSoTimeout(millisMax);
    WebSocketStreams streams = WebSocketStreams.open(input, output, endpoint.webSocket().get());
    return new DialledSocket(socket, streams.input(), streams.output(), activity, speed);
  }

  /**
   * Opens a tunnel through the proxy and layers TLS on it if configured, without starting the
   * handshake.
   */
  private static Socket openTunnel(Socket raw, int millisMax, Endpoint endpoint)
      throws IOException {
    ProxyServer proxy = endpoint.proxy().orElseThrow();
    Address server = endpoint.server();

    Tunnel.open(raw, proxy, server.host(), server.port(), millisMax);
    return endpoint.tls().isEmpty()
        ? raw
        : endpoint.tls().get().wrap(raw, server.host(), server.port());
  }

  /** Returns the whole payload of a message that Paho has read from this socket. */
  byte[] restore(byte[] payload) {
    return input.restore(payload);
  }

  /** Returns the broker's answer to CONNECT, once it has arrived. */
  Optional<Connack> connack() {
    return input.connack();
  }

  /**
   * Waits until Paho has sent CONNECT or closed this socket. On an overloaded machine its threads
   * take long to start, and a client that is abandoned meanwhile leaves them running for ever.
   */
  void awaitClientStart() {
    Daemons.await(firstWrite, CLIENT_START_MILLIS_MAX);
  }

  /**
   * Sends TCP's pending acknowledgement now. A broker with Nagle's algorithm, such as mosquitto,
   * holds back its next answers until then, and Linux would wait 40 ms.
   */
  void flushTcpAck() {
    try {
      socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
    } catch (IOException | UnsupportedOperationException e) {
      // This only costs time. The reading thread reports a broken connection.
    }
  }

  /** Returns the detector for an unresponsive broker. */
  BrokerLiveness liveness() {
    return liveness;
  }

  AnswerTimer timer() {
    return timer;
  }

  /** Returns the tracker of the connection's traffic and idle time. */
  ConnectionActivity activity() {
    return activity;
  }

  /**
   * Completes the TLS handshake. A server that closes the connection or stays silent does not speak
   * TLS; the network to it works.
   */
  private static void handshake(SSLSocket tls) throws IOException {
    try {
      tls.startHandshake();
    } catch (SocketTimeoutException | SocketException | EOFException e) {
      throw new NoTlsException(e);
    } catch (SSLException e) {
      throw e.getCause() instanceof EOFException || isNoTls(e) ? new NoTlsException(e) : e;
    }
  }

  private static boolean isNoTls(SSLException e) {
    return String.valueOf(e.getMessage()).startsWith("Unsupported or unrecognized SSL message");
  }

  /** The server does not answer with TLS. */
  static final class NoTlsException extends IOException {
    private static final long serialVersionUID = 1L;

    NoTlsException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** Returns a factory that gives this socket to Paho. */
  SocketFactory asFactory() {
    return new SocketFactory() {
      @Override
      public Socket createSocket() {
        return DialledSocket.this;
      }

      @Override
      public Socket createSocket(String host, int port) {
        return DialledSocket.this;
      }

      @Override
      public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        return DialledSocket.this;
      }

      @Override
      public Socket createSocket(InetAddress host, int port) {
        return DialledSocket.this;
      }

      @Override
      public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        return DialledSocket.this;
      }
    };
  }

  @Override
  public void connect(SocketAddress endpoint, int timeout) {
    // The socket is already connected, so Paho's address is ignored.
  }

  @Override
  public synchronized void setSoTimeout(int timeout) throws SocketException {
    // Ignore Paho's 1 s timeout, which only polls for shutdown. Closing the socket also unblocks a
    // read.
    socket.setSoTimeout(0);
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return input;
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return output;
  }

  @Override
  public void shutdownInput() {
    // Do nothing: Paho calls close() next, and TLS sockets may not support a half-close.
  }

  /**
   * Called by Paho when its threads have finished. The link itself aborts by closing the raw
   * socket.
   */
  @Override
  public synchronized void close() throws IOException {
    firstWrite.countDown();
    socket.close();
  }

  @Override
  public boolean isClosed() {
    return socket.isClosed();
  }

  @Override
  public boolean isConnected() {
    return socket.isConnected();
  }

  /**
   * Blocks reads, even of the end of the stream, until the client has sent something. Reports each
   * read to {@link BrokerLiveness}.
   */
  private final class GatedInput extends FilterInputStream {
    GatedInput(InputStream input) {
      super(input);
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      try {
        firstWrite.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while waiting for the client to send CONNECT", e);
      }
      int count = in.read(target, offset, length);
      liveness.onReceive();
      if (count > 0) {
        timer.onResponse(AnswerTimer.CONNECT);
      }
      return count;
    }

    @Override
    public int available() throws IOException {
      return firstWrite.getCount() == 0 ? in.available() : 0;
    }
  }

  private final class MonitoredOutput extends FilterOutputStream {
    /** First of the two bytes of a PINGREQ, which Paho writes in one call. */
    private static final byte PINGREQ = (byte) 0xc0;

    MonitoredOutput(OutputStream output) {
      super(output);
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
      if (length == 2 && source[offset] == PINGREQ) {
        liveness.onRequest();
        timer.onRequest(AnswerTimer.PING, length, 0);
      } else if (firstWrite.getCount() > 0) {
        timer.onRequest(AnswerTimer.CONNECT, length, 0);
      }
      try {
        out.write(source, offset, length);
      } finally {
        // Release the reader even if the write failed, so that it sees the end of the stream.
        firstWrite.countDown();
      }
    }
  }
}
