package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.text.Reason;
import java.util.Optional;

/** Reads the pauses of peers from their reports and announcements. Called on the driver thread. */
public final class PeerPauses {
  /**
   * Tolerance for matching a reported end of a pause to an announced one. Reports use whole minutes
   * and a different clock.
   */
  private static final long TOLERANCE_MILLIS = 5 * 60_000;

  private final AlertIndex alertIndex;

  public PeerPauses(AlertIndex alertIndex) {
    this.alertIndex = alertIndex;
  }

  /** Returns a peer's machine-wide pause, during which the peer starts no tasks. */
  public Optional<Reason> ofMachine(PeerView view) {
    return view.report()
        .flatMap(report -> report.reading(HealthReport.PAUSE))
        .flatMap(reading -> of(view, reading));
  }

  /** Returns the pause that a reading stands for; empty for any other reading. */
  Optional<Reason> of(PeerView view, Reading reading) {
    boolean isMachinePause = reading.name().equals(HealthReport.PAUSE);
    if (!isMachinePause && !reading.name().endsWith("_" + HealthReport.PAUSE)) {
      return Optional.empty();
    }
    long end =
        reading.milli() == 0 ? 0 : view.reportedWallMillis() + reading.milli() / 1_000 * 60_000;
    Optional<Announcement> announcement =
        view.author()
            .flatMap(alertIndex::pause)
            .filter(
                each -> isMachinePause && Math.abs(each.untilMillis() - end) < TOLERANCE_MILLIS);
    return Optional.of(
        ReadingReasons.pause(
            reading.name().replaceFirst("_?" + HealthReport.PAUSE + "$", ""),
            announcement.map(Announcement::untilMillis).orElse(end),
            announcement.map(Announcement::reason).orElse("")));
  }
}
