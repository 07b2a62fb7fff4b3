package io.echofield.swarmkit.feature.transfer.output;

import java.io.IOException;

/** Reads a service's log with the necessary privileges. May block for a minute. */
public interface LogSource {
  /**
   * Returns the last lines of a service's log.
   *
   * @param sinceSeconds the earliest time, in seconds since the epoch; 0 for no limit
   * @throws IOException with a user-facing reason
   */
  String lines(String service, long sinceSeconds, int lines)
      throws IOException, InterruptedException;
}
