package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.ExceptionCauses;
import io.echofield.swarmkit.machine.network.Sockets;
import io.echofield.swarmkit.web.HttpText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** Requests one page from a web server and reads only the status. */
final class HttpProbe {
  private static final Pattern STATUS = Pattern.compile("HTTP/[0-9.]{1,3} ([0-9]{3})\\b");
  private static final int LINE_BYTES_MAX = 64;

  /** Status that is assumed for a server that responds, but whose TLS handshake fails. */
  static final int ASSUMED_STATUS = 200;

  /** The JDK's message for a server that answers without TLS. */
  private static final String NO_TLS = "Unsupported or unrecognized SSL message";

  private HttpProbe() {}

  /**
   * Returns the response status, or {@link #ASSUMED_STATUS} if the server supports only a TLS
   * version that this JVM disables: the failed handshake still shows that it responds. Does not
   * verify certificates, because it sends nothing secret, and devices and local services use
   * self-signed ones. Interruptible.
   *
   * @throws IOException with a user-facing message if there is no response
   */
  static int status(Target target, long deadlineNanos) throws IOException {
    InetAddress address = EgressInterface.resolve(target.host())[0];
    boolean connected = false;
    try (SocketChannel channel = SocketChannel.open()) {
      EgressInterface.bind(channel, target.via(), address);
      Socket socket = channel.socket();
      socket.connect(
          new InetSocketAddress(address, target.port()), Sockets.millisLeft(deadlineNanos));
      connected = true;
      socket.setSoTimeout(Sockets.millisLeft(deadlineNanos));
      if (target.kind() == Target.Kind.HTTPS) {
        SSLSocket secure = (SSLSocket) Tls.trustAll().wrap(socket, target.host(), target.port());
        try {
          secure.startHandshake();
        } catch (SSLException e) {
          if (isFromTlsServer(e)) {
            return ASSUMED_STATUS;
          }
          throw e;
        }
        socket = secure;
      }
      socket.getOutputStream().write(request(target).getBytes(StandardCharsets.US_ASCII));
      return status(socket, deadlineNanos);
    } catch (SocketTimeoutException e) {
      throw new NoAnswerException(connected, e);
    }
  }

  private static String request(Target target) {
    return "GET "
        + target.path()
        + " HTTP/1.1\r\nHost: "
        + HttpText.hostPort(target.host(), target.port())
        + "\r\nUser-Agent: echofield\r\nAccept: */*\r\nConnection: close\r\n\r\n";
  }

  private static int status(Socket socket, long deadlineNanos) throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder line = new StringBuilder();
    while (line.length() < LINE_BYTES_MAX) {
      socket.setSoTimeout(Sockets.millisLeft(deadlineNanos));
      int next = in.read();
      if (next < 0 || next == '\n') {
        break;
      }
      line.append((char) next);
    }
    Matcher status = STATUS.matcher(line);
    if (!status.lookingAt()) {
      throw new IOException(
          line.length() == 0 ? "connection closed without an answer" : "the response is not HTTP");
    }
    return Integer.parseInt(status.group(1));
  }

  /** Whether the handshake failed because of a TLS response from the server, such as an alert. */
  private static boolean isFromTlsServer(SSLException e) {
    return !ExceptionCauses.has(e, EOFException.class)
        && !ExceptionCauses.has(e, SocketException.class)
        && !String.valueOf(e.getMessage()).startsWith(NO_TLS);
  }
}
