package io.echofield.swarmkit.app;

import java.util.Optional;

/**
 * Where this node answers links of others over HTTP.
 *
 * @param address absent: nowhere
 * @param insecure without TLS wherever that is: messages can be read
 */
public record HubSetting(Optional<HostPort> address, boolean insecure) {
  /** Whether other machines reach it, and it needs TLS therefore. */
  public boolean tls() {
    return !insecure && address.filter(at -> !HostPort.isLoopback(at.host())).isPresent();
  }
}
