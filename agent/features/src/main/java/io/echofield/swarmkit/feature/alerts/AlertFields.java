package io.echofield.swarmkit.feature.alerts;

import java.util.List;
import java.util.Optional;

/**
 * What alerts add to the answers of the core.
 *
 * @param notices in {@code status} and {@code overview}
 * @param silentAfterS in {@code link.show}: when a machine on that link is missed
 */
public record AlertFields(Optional<Destinations> notices, Optional<Long> silentAfterS) {
  /**
   * Where alerts go.
   *
   * @param next the command that helps if they go to nobody
   */
  public record Destinations(String text, Optional<String> next, List<String> to, long waiting) {}
}
