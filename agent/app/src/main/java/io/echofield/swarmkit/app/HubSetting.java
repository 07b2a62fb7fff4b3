package io.echofield.swarmkit.app;

import java.util.Optional;

/**
 * Settings of the hub, the server that accepts HTTP links from other nodes.
 *
 * @param address the address to listen on; empty disables the hub
 * @param insecure whether to disable TLS even on a network, where others can then read the messages
 */
public record HubSetting(Optional<HostPort> address, boolean insecure) {
  /** Whether the hub uses TLS: it listens on a non-loopback address and {@code insecure} is off. */
  public boolean tls() {
    return !insecure && address.filter(at -> !HostPort.isLoopback(at.host())).isPresent();
  }
}
