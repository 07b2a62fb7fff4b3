package io.echofield.swarmkit.broker;

import java.util.Optional;

/**
 * The addresses on which a running broker listens.
 *
 * @param host address of the plain listener
 * @param port port of the plain listener, 1 to 65,535
 * @param pid process that runs the broker
 * @param tlsPort port of the TLS listener, if there is one
 */
public record BrokerEndpoints(String host, int port, long pid, Optional<Integer> tlsPort) {}
