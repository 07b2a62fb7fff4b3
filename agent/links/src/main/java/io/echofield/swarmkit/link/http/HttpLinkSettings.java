package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The configuration of one link over HTTP.
 *
 * @param address the hub's URL, without a trailing slash: {@code https://hq:8480/echofield}
 * @param cell the link receives only sync messages of this cell, {@code [a-z0-9-]{1,32}}
 * @param account credentials for a reverse proxy that requires them
 * @param tls the TLS settings; empty for plain HTTP
 * @param proxies the proxies that may be used to reach the hub
 * @param tariff present if the link is metered
 */
public record HttpLinkSettings(
    LinkName name,
    URI address,
    String cell,
    Optional<Account> account,
    Optional<Tls> tls,
    Proxies proxies,
    Optional<Tariff> tariff) {
  /**
   * The credentials for a reverse proxy.
   *
   * @param password read for each call, so that a changed file takes effect
   */
  public record Account(String userName, Supplier<char[]> password) {}
}
