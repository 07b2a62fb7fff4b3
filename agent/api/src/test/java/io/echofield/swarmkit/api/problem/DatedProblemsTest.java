package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.testing.Campaign;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The start times of problems, also across restarts. */
@Campaign
class DatedProblemsTest extends ProblemStory {
  @Test
  void aProblemKeepsItsAgeWhileItsMachineRestarts() {
    reads(van, WEB_DOWN);
    run(2);
    Object since = only().get("since");

    van.leave();
    run(1);
    reads(van); // the first report lacks slow checks
    van.start();
    swarm.run(5_000);
    assertThat(rows()).isEmpty();
    reads(van, WEB_DOWN);
    run(2);
    assertThat(only()).containsEntry("since", since);

    reads(van);
    run(2);
    reads(van, WEB_DOWN);
    run(2);
    assertThat(only().get("since")).isNotEqualTo(since);
  }

  @Test
  void aQuietSwarmHasNoChangeToDescribe() {
    assertThat(run(30)).isZero();
    reads(van, HOT);
    assertThat(run(2)).isOne();
  }

  @Test
  void anotherReadingIsAnotherProblemWithItsOwnStartTime() {
    reads(base, FULL);
    run(3);
    long before = base.wallMillis();
    restartBase(() -> reads(base, WEB_DOWN));
    assertThat(Instant.parse((String) only().get("since"))).isAfter(Instant.ofEpochMilli(before));
    assertThat(only()).containsEntry("details", List.of("start-unknown"));
  }

  @Test
  void aStartTimeFromBeforeTheClockWasSetIsDiscarded() {
    van.crash();
    run(10);
    kept.periods()
        .replaceAll((key, one) -> new FleetHistory.StatePeriod(one.state(), 60_000, true));
    restartBase(() -> {});
    assertThat(brief()).containsExactly("silent [van] on-site");
  }

  @Test
  void theCauseAndItsStartTimeSurviveARestart() {
    reads(base, FULL);
    reads(van, HOT);
    run(3);
    ridge.stopBroker();
    ridgeSince = base.wallMillis();
    run(5);
    List<Object> since = rows().stream().map(row -> row.get("since")).toList();
    assertThat(brief())
        .containsExactly(
            "disk-low [base] you", "cut-off [hut-1, hut-2, hut-3] you", "too-hot [van] on-site");
    List<String> before = brief();

    restartBase(() -> {});
    restartBase(() -> {});

    assertThat(brief()).isEqualTo(before);
    assertThat(rows()).extracting(row -> row.get("since")).isEqualTo(since);
    assertThat(rows()).allMatch(row -> row.get("details").equals(List.of()));
  }

  @Test
  void eventsWhileTheNodeWasOffAreReportedAsUnknown() {
    restartBase(() -> {
      van.crash();
      reads(huts.get(0), FULL);
    });
    assertThat(brief()).containsExactly("disk-low [hut-1] on-site", "silent [van] on-site");
    assertThat(rows())
        .extracting(row -> row.get("details"))
        .containsExactly(List.of("start-unknown"), List.of("last-link", "unwatched"));
  }

  @Test
  void aProblemThatEndedAfterARestartBeginsAgain() {
    reads(van, HOT);
    run(3);
    restartBase(() -> van.machine = VirtualMachine.HEALTHY);
    long well = base.wallMillis();
    reads(van, HOT);
    run(2);
    assertThat(Instant.parse((String) only().get("since"))).isAfter(Instant.ofEpochMilli(well));
    assertThat(only()).containsEntry("details", List.of());
  }
}
