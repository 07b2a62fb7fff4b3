package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.feature.TransferServices;

/**
 * The reachable base, as a source sees it. A source reports again whenever this changes.
 *
 * @param session of the base's process; a new one may follow a restore
 */
record BaseContact(Author author, long session, TransferServices.PacketRoute route) {
  private static final long PAUSE_MILLIS_MIN = 2_000;
  private static final long PAUSE_MILLIS_MAX = 600_000;
  private static final long COSTLY_PAUSE_MILLIS_MIN = 30_000;
  private static final long COSTLY_PAUSE_MILLIS_MAX = 3_600_000;

  /** Whether each note costs money or noticeable time. */
  boolean isCostly() {
    return route.metered() || route.slow();
  }

  /** Returns the pause before a report is repeated, after this time without progress. */
  long retryPauseMillis(long waitedMillis) {
    return isCostly()
        ? Math.max(COSTLY_PAUSE_MILLIS_MIN, Math.min(COSTLY_PAUSE_MILLIS_MAX, waitedMillis))
        : Math.max(PAUSE_MILLIS_MIN, Math.min(PAUSE_MILLIS_MAX, waitedMillis / 4));
  }
}
