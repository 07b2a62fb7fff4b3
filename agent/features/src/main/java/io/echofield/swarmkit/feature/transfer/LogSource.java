package io.echofield.swarmkit.feature.transfer;

import java.io.IOException;

/** Port: reads the log of a service, with the rights that this takes. May block for a minute. */
public interface LogSource {
  /**
   * Returns the last lines.
   *
   * @param sinceSeconds since 1970; 0: all
   * @throws IOException with the reason for people
   */
  String lines(String service, long sinceSeconds, int lines)
      throws IOException, InterruptedException;
}
