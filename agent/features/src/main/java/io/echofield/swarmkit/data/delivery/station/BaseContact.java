package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.wire.collect.CollectHold;

/**
 * The reachable base, as a source sees it. A source reports again whenever this changes.
 *
 * @param session the session number of the base's process; a change may mean that the base was
 *     restored
 * @param near whether the whole route is neither metered nor slow
 */
public record BaseContact(Author author, long session, PacketRoute route, boolean near) {
  private static final long PAUSE_MILLIS_MIN = 2_000;
  private static final long PAUSE_MILLIS_MAX = 600_000;
  private static final long COSTLY_PAUSE_MILLIS_MIN = 30_000;
  private static final long COSTLY_PAUSE_MILLIS_MAX = 3_600_000;
  private static final long ANSWER_MILLIS_MAX = 120_000;

  /** At 2,400 bit/s one piece takes two minutes, and a station's sources take turns. */
  private static final long SLOW_ANSWER_MILLIS_MAX = 900_000;

  /** Whether both lead to the same run of the same base, by whichever routes. */
  boolean isSameProcess(BaseContact other) {
    return author.equals(other.author) && session == other.session;
  }

  /** Whether the route to the base is metered or slow. */
  boolean isCostly() {
    return route.metered() || route.slow();
  }

  /** Returns the delay before a report is resent, given the time spent without progress. */
  long retryPauseMillis(long waitedMillis, CollectHold hold) {
    // Only a refusal shows a metered link behind a gateway.
    return isCostly() || hold == CollectHold.METERED || hold == CollectHold.BUDGET
        ? Backoff.afterWaiting(waitedMillis, 1, COSTLY_PAUSE_MILLIS_MIN, COSTLY_PAUSE_MILLIS_MAX)
        : Backoff.afterWaiting(waitedMillis, 4, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
  }

  /** Returns the time without progress after which the base is shown as not answering. */
  long answerMillisMax() {
    return route.slow() ? SLOW_ANSWER_MILLIS_MAX : ANSWER_MILLIS_MAX;
  }
}
