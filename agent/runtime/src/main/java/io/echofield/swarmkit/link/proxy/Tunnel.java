package io.echofield.swarmkit.link.proxy;

import io.echofield.swarmkit.machine.network.Sockets;
import io.echofield.swarmkit.web.HttpText;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a proxy for a connection to a host: by CONNECT (RFC 9110, section 9.3.6) or SOCKS 5 (RFC
 * 1928 and 1929). The proxy resolves the host's name.
 */
public final class Tunnel {
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");
  private static final int HEAD_BYTES_MAX = 16_384;
  private static final int SOCKS_VERSION = 5;
  private static final int SOCKS_TEXT_MAX = 255;

  /** The SOCKS 5 reply "connection not allowed by ruleset" (RFC 1928, section 6). */
  private static final int NOT_ALLOWED = 2;

  private final Socket socket;
  private final ProxyServer proxy;
  private final long deadlineNanos;

  private Tunnel(Socket socket, ProxyServer proxy, int timeoutMillis) {
    this.socket = socket;
    this.proxy = proxy;
    this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
  }

  /**
   * Opens a tunnel to a host over an existing connection to a proxy. Closing the socket from
   * another thread ends this call.
   *
   * @param socket connected to the proxy
   * @param host a name, or an address without brackets
   * @param timeoutMillis timeout for the proxy's complete response
   * @throws ProxyException if the proxy refuses, or answers late or wrongly
   */
  public static void open(
      Socket socket, ProxyServer proxy, String host, int port, int timeoutMillis)
      throws IOException {
    Tunnel tunnel = new Tunnel(socket, proxy, timeoutMillis);
    try {
      if (proxy.kind() == ProxyServer.Kind.SOCKS) {
        tunnel.connectSocks(host, port);
      } else {
        tunnel.connectHttp(host, port);
      }
    } catch (ProxyException e) {
      throw e;
    } catch (IOException e) {
      throw ProxyException.noValidResponse(proxy, host, port, e);
    }
    socket.setSoTimeout(0);
  }

  private void connectHttp(String host, int port) throws IOException {
    String target = HttpText.hostPort(host, port);
    String request =
        "CONNECT "
            + target
            + " HTTP/1.1\r\nHost: "
            + target
            + (proxy.userName().isEmpty() ? "" : "\r\nProxy-Authorization: " + proxy.basicLogin())
            + "\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    StringBuilder head = new StringBuilder();
    // Read byte by byte, because the data after the headers comes from the target host.
    while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
      if (head.length() > HEAD_BYTES_MAX) {
        throw new IOException("its answer is too long");
      }
      head.append((char) read());
    }
    Matcher status = STATUS.matcher(head);
    if (!status.lookingAt()) {
      throw new IOException("its response is not HTTP");
    }
    int code = Integer.parseInt(status.group(1));
    if (code < 200 || code > 299) {
      throw ProxyException.refused(proxy, code, host, port);
    }
  }

  private void connectSocks(String host, int port) throws IOException {
    boolean hasLogin = !proxy.userName().isEmpty();
    byte[] methods =
        hasLogin ? new byte[] {SOCKS_VERSION, 2, 0, 2} : new byte[] {SOCKS_VERSION, 1, 0};
    socket.getOutputStream().write(methods);
    try {
      requireSocks();
    } catch (SocketTimeoutException e) {
      // An HTTP proxy would still be waiting for the end of the request line.
      throw notSocksException();
    }
    int method = read();
    if (method == 2 && hasLogin) {
      ByteArrayOutputStream login = new ByteArrayOutputStream();
      login.write(1);
      writeString(login, proxy.userName());
      writeString(login, proxy.password());
      socket.getOutputStream().write(login.toByteArray());
      int version = read();
      if (version != 1 || read() != 0) {
        throw ProxyException.refused(proxy, ClientProxies.PROXY_AUTH_REQUIRED, host, port);
      }
    } else if (method != 0) {
      throw ProxyException.refused(proxy, ClientProxies.PROXY_AUTH_REQUIRED, host, port);
    }
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.write(new byte[] {SOCKS_VERSION, 1, 0});
    Optional<byte[]> address = DirectHosts.parseAddress(host).map(bytes -> bytes.toArray());
    if (address.isPresent()) {
      request.write(address.get().length == 4 ? 1 : 4);
      request.write(address.get());
    } else {
      request.write(3);
      writeString(request, host);
    }
    request.write(port >> 8);
    request.write(port);
    socket.getOutputStream().write(request.toByteArray());
    requireSocks();
    int reply = read();
    if (reply != 0) {
      throw ProxyException.refused(proxy, reply == NOT_ALLOWED ? 403 : 502, host, port);
    }
    int unused = read();
    int kind = read();
    int length =
        switch (kind) {
          case 1 -> 4;
          case 4 -> 16;
          default -> read();
        };
    for (int i = 0; i < length + 2; i++) { // Skip the bound address and port.
      unused = read();
    }
  }

  private void requireSocks() throws IOException {
    if (read() != SOCKS_VERSION) {
      throw notSocksException();
    }
  }

  private static IOException notSocksException() {
    return new IOException("it does not speak SOCKS 5");
  }

  private static void writeString(ByteArrayOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > SOCKS_TEXT_MAX) {
      throw new IOException("a name or password is too long for SOCKS");
    }
    out.write(bytes.length);
    out.write(bytes);
  }

  private int read() throws IOException {
    socket.setSoTimeout(Sockets.millisLeft(deadlineNanos));
    InputStream in = socket.getInputStream();
    int next = in.read();
    if (next < 0) {
      throw new EOFException("it closed the connection");
    }
    return next;
  }
}
