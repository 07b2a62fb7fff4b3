package io.echofield.swarmkit.feature.alerts;

import java.util.List;
import java.util.Optional;

/**
 * The fields that the alerts feature adds to core API responses.
 *
 * @param notices the destinations, shown in {@code status} and {@code overview}
 * @param silentAfterS seconds of silence after which a machine on the link is reported; shown in
 *     {@code link.show}
 */
public record AlertFields(Optional<Destinations> notices, Optional<Long> silentAfterS) {
  /**
   * Where alerts go.
   *
   * @param next the command to suggest if no destination is configured
   */
  public record Destinations(String text, Optional<String> next, List<String> to, long waiting) {}
}
