package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.data.delivery.ReportOrders;
import io.echofield.swarmkit.wire.collect.ReportOrder;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Gives a source's reports their {@link ReportOrder}. Not thread-safe. */
final class ReportCounter {
  private final ReportRuns runs;
  private final RandomGenerator random;

  /** Without runs until this run has reported to a carrier. */
  private ReportOrder order = ReportOrder.getDefaultInstance();

  /** The latest report, unless that went over a link. */
  private Optional<SourceReport> carried = Optional.empty();

  ReportCounter(ReportRuns runs, RandomGenerator random) {
    this.runs = runs;
    this.random = random;
  }

  /** An unchanged report keeps its order, and so its parcel: a drive is not written again. */
  ReportOrder forCarrier(SourceReport report) throws IOException {
    if (order.getRunsCount() == 0) {
      ReportOrder first = ReportOrders.begin(runs.reportRuns(), random.nextLong());
      runs.saveReportRuns(first.getRunsList());
      order = first;
    } else if (!carried.equals(Optional.of(report))) {
      count();
    }
    carried = Optional.of(report);
    return order;
  }

  /** Returns an order after that of each report on a carrier; empty if there never was one. */
  Optional<ReportOrder> forLink() {
    if (order.getRunsCount() == 0) {
      List<Long> earlier = runs.reportRuns();
      return earlier.isEmpty() ? Optional.empty() : Optional.of(ReportOrders.after(earlier));
    } else if (carried.isPresent()) {
      carried = Optional.empty();
      count();
    }
    return Optional.of(order);
  }

  private void count() {
    order = order.toBuilder().setNumber(order.getNumber() + 1).build();
  }
}
