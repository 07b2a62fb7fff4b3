package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.LinkName;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The configuration of a hub.
 *
 * @param host name or address to listen on
 * @param port 0 (a free one) to 65,535
 * @param cell the node receives only sync messages of this cell, {@code [a-z0-9-]{1,32}}
 * @param tls supplies the TLS context whenever the hub starts to listen; empty for plain HTTP
 * @param neighbours if present, the hub accepts TLS connections only from these addresses, and is
 *     up only while a member is connected
 */
public record HubSettings(
    LinkName name,
    String host,
    int port,
    String cell,
    Optional<Supplier<SSLContext>> tls,
    Optional<Predicate<InetAddress>> neighbours) {
  /** Creates settings for a hub that accepts connections from any address. */
  public HubSettings(
      LinkName name, String host, int port, String cell, Optional<Supplier<SSLContext>> tls) {
    this(name, host, port, cell, tls, Optional.empty());
  }
}
