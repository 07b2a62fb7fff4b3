package io.echofield.swarmkit.data.delivery.station;

import java.io.IOException;
import java.util.List;

/** Where a source keeps the IDs of its latest runs that have reported to a carrier. */
public interface ReportRuns {
  /** Returns the IDs, oldest first. */
  List<Long> reportRuns();

  /** Replaces the IDs durably. */
  void saveReportRuns(List<Long> runs) throws IOException;
}
