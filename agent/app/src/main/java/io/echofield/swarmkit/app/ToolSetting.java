package io.echofield.swarmkit.app;

import java.util.Optional;

/**
 * Settings for the dashboard, metrics and integrations with other programs.
 *
 * @param page the address at which other machines reach the dashboard; empty disables remote access
 * @param metrics whether the node serves Prometheus metrics
 * @param homeAssistant the topic prefix for Home Assistant discovery; empty disables discovery
 * @param taskEvents whether each change of a task is published on the brokers of this node
 * @param healthAlways whether the health document is published after each health check, even if
 *     unchanged; not on metered links
 */
public record ToolSetting(
    Optional<HostPort> page,
    boolean metrics,
    Optional<String> homeAssistant,
    boolean taskEvents,
    boolean healthAlways) {

  /** Whether the dashboard listens on a non-loopback address and therefore needs TLS. */
  public boolean pageTls() {
    return page.filter(at -> !HostPort.isLoopback(at.host())).isPresent();
  }
}
