package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The configuration of a hub.
 *
 * @param host name or address to listen on
 * @param port 0 (a free one) to 65,535
 * @param cell the node receives only sync messages of this cell, {@code [a-z0-9-]{1,32}}
 * @param tls called whenever the hub starts to listen; absent: plain HTTP
 */
public record HubSettings(
    LinkName name, String host, int port, String cell, Optional<Supplier<SSLContext>> tls) {}
