package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine that only drives reach. */
class VisitProblemsTest extends ProblemStory {
  private void leaves(Availability availability) {
    van.command(AlertTasks.availability(van.author(), availability));
    run(1);
    van.cut(near);
    run(1);
  }

  private void visit() {
    base.command(new Command.ImportReport(van.core().asPeer()));
  }

  @Test
  @Shows("N-13")
  void aStationIsOverdueAfterItsLongestAbsenceUnlessItIsAnnounced() {
    leaves(Availability.absentUpTo(5 * MINUTE));
    visit();
    run(4);
    assertThat(rows()).isEmpty();
    run(2);
    assertThat(brief()).containsExactly("overdue [van] on-site");

    base.command(
        AlertTasks.presence(
            van.author(), Announcement.State.AWAY, base.wallMillis() + 2 * MINUTE, 0));
    assertThat(rows()).isEmpty();
    run(1);
    visit();
    run(2);
    assertThat(rows()).as("the visit outlasts the announcement").isEmpty();
  }

  @Test
  void aDriveBringsACriticalReadingToTheBaseAndItsPeers() {
    leaves(Availability.SOMETIMES);
    reads(van, FULL);
    run(2);
    assertThat(rows()).isEmpty();

    visit();
    run(1);

    assertThat(only()).containsEntry("details", List.of("last-report"));
    assertThat(
            huts.get(0)
                .core()
                .board()
                .view(van.author(), base.wallMillis())
                .orElseThrow()
                .readings())
        .contains(FULL);
  }

  @Test
  void aDriveBringsADegradedReadingToo() {
    leaves(Availability.SOMETIMES);
    visitWith(HOT);

    assertThat(only()).containsEntry("about", "temp_c").containsEntry("state", "degraded");
    assertThat(only().get("details")).asString().contains("last-report");

    visitWith();
    assertThat(rows()).isEmpty();
  }

  @Test
  void aClockThatIsNotSetIsOneProblemWhetherOrNotTheStationKnowsIt() {
    leaves(Availability.SOMETIMES);
    van.clock.skewMillis = -VirtualSwarm.WALL_START_MILLIS;
    van.restart();

    visitWith();
    assertThat(only()).containsEntry("what", "The clock of van is not set.");

    visitWith(new Reading(PeerClocks.READING, van.clock.skewMillis / 60, HealthState.DEGRADED));
    assertThat(only()).containsEntry("what", "The clock of van is not set.");

    van.clock.skewMillis = 0;
    visitWith();
    assertThat(rows()).isEmpty();
  }

  @Test
  void aProblemDatesFromTheFirstVisitThatFoundIt() {
    leaves(Availability.SOMETIMES);
    visitWith();
    restartBase(() -> {});
    visitWith(FULL);
    assertThat(since()).isEqualTo(lastVisit());
    Instant found = since();

    visitWith(FULL);
    assertThat(since()).isEqualTo(found);
    restartBase(() -> {});
    assertThat(since()).isEqualTo(found);

    visitWith();
    visitWith(FULL);
    assertThat(since()).isEqualTo(lastVisit());
  }

  private void visitWith(Reading... readings) {
    reads(van, readings);
    run(2);
    visit();
    run(1);
  }

  private Instant since() {
    return Instant.parse((String) only().get("since")).truncatedTo(ChronoUnit.SECONDS);
  }

  private Instant lastVisit() {
    Peer station = base.core().board().peer(van.author()).orElseThrow();
    return Instant.ofEpochMilli(station.lastSeenWallMillis()).truncatedTo(ChronoUnit.SECONDS);
  }

  @Test
  void aGoodVisitDoesNotEndInAdviceToCheckThePower() {
    leaves(Availability.ALWAYS);
    run(6);
    visit();

    assertThat(brief()).containsExactly("only-visited [van] you");
  }
}
