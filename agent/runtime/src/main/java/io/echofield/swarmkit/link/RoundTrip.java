package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.text.Texts;

/**
 * How long the other end of a link takes to answer.
 *
 * @param slow whether the link is in slow mode
 */
public record RoundTrip(long millis, boolean slow) {
  /** Formats the time, as in {@code 40 ms} or {@code 5.2 s}. */
  public String text() {
    return millis < 1_000 ? millis + " ms" : Texts.format("%.1f s", millis / 1_000.0);
  }
}
