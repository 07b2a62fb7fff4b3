package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.wire.collect.ReportOrder;
import java.util.List;

/** The rules of a {@link ReportOrder}. Has no side effects. */
public final class ReportOrders {
  private static final int RUNS_MAX = 8;

  private ReportOrders() {}

  /** Returns the order of a run that has not reported yet. */
  public static ReportOrder begin(List<Long> earlierRuns, long run) {
    return ReportOrder.newBuilder()
        .addAllRuns(Tails.last(earlierRuns, RUNS_MAX - 1))
        .addRuns(run)
        .build();
  }

  /** Returns an order after all reports of these runs, and before those of the next one. */
  public static ReportOrder after(List<Long> runs) {
    return ReportOrder.newBuilder().addAllRuns(runs).setNumber(Long.MAX_VALUE).build();
  }

  /** Whether two reports are of different pasts, as after a restore of their source. */
  public static boolean diverge(ReportOrder one, ReportOrder other) {
    return one.getRunsCount() > 0
        && !one.equals(other)
        && !precedes(one, other)
        && !precedes(other, one);
  }

  /** Whether one report is certainly older than another. Neither is if a restore lies between. */
  public static boolean precedes(ReportOrder one, ReportOrder other) {
    if (one.getRunsCount() == 0) {
      return false;
    }
    int place = other.getRunsList().indexOf(one.getRuns(one.getRunsCount() - 1));
    return place >= 0 && (place < other.getRunsCount() - 1 || one.getNumber() < other.getNumber());
  }
}
