package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.PeerView;

/** Reads from a machine's health report whether it is in maintenance. Has no side effects. */
public final class Maintenance {
  /**
   * Name of the pause reading ({@link HealthReport#PAUSE}), and the suffix of a paused service's
   * reading.
   */
  public static final String PAUSE = HealthReport.PAUSE;

  private static final long MINUTE_MILLIS = 60_000;

  private Maintenance() {}

  /** Whether the machine has a paused service, whose failures are not reported. */
  static boolean hasPausedService(PeerView view) {
    return view.readings().stream().anyMatch(each -> each.name().endsWith("_" + PAUSE));
  }

  /**
   * Returns when a machine's pause ends, by this node's wall clock; 0: it has no pause or no end.
   */
  public static long endMillis(PeerView view) {
    return view.report()
        .flatMap(report -> report.reading(PAUSE))
        .filter(pause -> pause.milli() > 0)
        .map(pause -> view.reportedWallMillis() + pause.milli() / 1_000 * MINUTE_MILLIS)
        .orElse(0L);
  }
}
