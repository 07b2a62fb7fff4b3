package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * A link to a node that answers links over HTTP.
 *
 * @param port 1 to 65,535
 * @param path below which a reverse proxy has the node: empty, or begins with a slash and does not
 *     end with one
 * @param userName for a reverse proxy that asks for one
 * @param passwordFile absolute; holds the password of {@code userName}
 * @param tariff present: each byte costs money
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

  /** Over a line that costs nothing by the byte. */
  public HttpLinkSetting(
      LinkName name,
      String host,
      int port,
      String path,
      Optional<String> userName,
      Optional<Path> passwordFile,
      Security security) {
    this(name, host, port, path, userName, passwordFile, security, Optional.empty());
  }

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

  @Override
  public <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http) {
    return http.apply(this);
  }
}
