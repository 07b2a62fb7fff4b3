package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Settings of a link to another node's HTTP hub.
 *
 * @param port the TCP port, 1 to 65,535
 * @param path the hub's path prefix behind a reverse proxy: empty, or with a leading and no
 *     trailing slash
 * @param userName the user name, if a reverse proxy requires a login
 * @param passwordFile the absolute path of the file with the password of {@code userName}
 * @param tariff the data plan, if the link is metered
 */
public record HttpLinkSetting(
    LinkName name,
    String host,
    int port,
    String path,
    Optional<String> userName,
    Optional<Path> passwordFile,
    Security security,
    Optional<Tariff> tariff)
    implements LinkSetting {
  /** The port of HTTP without TLS. */
  public static final int PORT_DEFAULT = 80;

  /** The port of HTTP over TLS. */
  public static final int TLS_PORT_DEFAULT = 443;

  public HttpLinkSetting {
    if (host.isBlank() || port < 1 || port > HostPort.PORT_MAX) {
      throw new IllegalArgumentException("invalid node address: \"" + host + "\":" + port);
    }
    if (!path.isEmpty() && (!path.startsWith("/") || path.endsWith("/"))) {
      throw new IllegalArgumentException("invalid URL path: \"" + path + "\"");
    }
  }

  /** Whether the connection is encrypted. */
  public boolean tls() {
    return !(security instanceof Security.Plain);
  }

  @Override
  public String address() {
    return (tls() ? "https://" : "http://") + new HostPort(host, port).text() + path;
  }
}
