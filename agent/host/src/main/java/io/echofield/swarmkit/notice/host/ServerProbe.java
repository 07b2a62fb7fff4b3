package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.link.proxy.Tunnel;
import io.echofield.swarmkit.machine.network.Sockets;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.web.LoginPage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Tests whether a server is reachable, and explains connection failures. */
final class ServerProbe {
  /** Connect timeout, long enough for a satellite link or a modem that has to wake up. */
  static final int CONNECT_MILLIS_MAX = 30_000;

  private ServerProbe() {}

  /** Whether the server accepts a connection. Sends it no data. */
  static boolean isReachable(Address address, ClientProxies proxies) {
    if (address.service() != Address.Service.MAIL) {
      try {
        Optional<ProxyServer> proxy = proxies.find(URI.create(address.origin()));
        if (proxy.isPresent()) {
          boolean open = isReachableVia(proxy.get(), address);
          if (open || proxy.get().isConfigured()) {
            return open;
          }
        }
      } catch (ProxyException e) {
        if (e.isProxyRequired()) {
          return false;
        }
      }
    }
    return Sockets.canConnect(address.host(), address.port(), CONNECT_MILLIS_MAX);
  }

  private static boolean isReachableVia(ProxyServer proxy, Address address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(proxy.host(), proxy.port()), CONNECT_MILLIS_MAX);
      if (address.tls()) { // Few proxies allow a tunnel to a port without TLS.
        Tunnel.open(socket, proxy, address.host(), address.port(), CONNECT_MILLIS_MAX);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns why there was no answer, in one line without the address. */
  static String reason(Throwable e, Address service) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case UnknownHostException _, UnresolvedAddressException _ -> {
          return "cannot resolve the host name of " + service.name();
        }
        case SocketTimeoutException _ -> {
          return service.name() + " did not answer in time";
        }
        case NoRouteToHostException _ -> {
          return "there is no route to " + service.name();
        }
        case SSLException _ -> {
          return tlsReason(rootMessage(cause), service);
        }
        default -> {}
      }
    }
    return "no connection to " + service.name() + ": " + rootMessage(e);
  }

  private static String tlsReason(String why, Address service) {
    if (why.contains("plaintext connection") && service.service() == Address.Service.NTFY) {
      // In Apprise, ntfy:// means plain HTTP.
      return service.name() + " answers without TLS; for such a server write ntfy+http://";
    }
    return why.contains("certification path")
        ? "this machine does not trust the certificate of "
            + service.name()
            + LoginPage.CAPTIVE_PORTAL_HINT
        : "no secure connection to " + service.name() + ": " + why;
  }

  /**
   * Returns the first line of the innermost message in a chain of causes, which is the most
   * specific. Some exceptions have none.
   */
  private static String rootMessage(Throwable e) {
    String message = "";
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      message = cause.getMessage() == null ? message : cause.getMessage();
    }
    return message.isEmpty() ? "refused" : message.lines().findFirst().orElse("refused");
  }
}
