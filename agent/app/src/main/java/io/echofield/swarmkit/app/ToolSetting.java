package io.echofield.swarmkit.app;

import java.util.Optional;

/**
 * What this node offers to browsers and to other programs.
 *
 * @param page where browsers on other machines reach the node's web page; absent: nowhere
 * @param metrics whether the node answers Prometheus
 * @param homeAssistant first levels of the topics on which nodes are announced to Home Assistant;
 *     absent: none is
 * @param taskEvents whether each change of a task is published on the brokers of this node
 * @param healthAlways whether the health document is published after each health check, even
 *     without news; not on metered links
 */
public record ToolSetting(
    Optional<HostPort> page,
    boolean metrics,
    Optional<String> homeAssistant,
    boolean taskEvents,
    boolean healthAlways) {
  /** For programs made for an earlier version. */
  public ToolSetting(
      Optional<HostPort> page,
      boolean metrics,
      Optional<String> homeAssistant,
      boolean taskEvents) {
    this(page, metrics, homeAssistant, taskEvents, false);
  }

  /** Whether other machines reach the page, and it needs TLS therefore. */
  public boolean pageTls() {
    return page.filter(at -> !HostPort.isLoopback(at.host())).isPresent();
  }
}
