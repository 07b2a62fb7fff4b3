package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Campaign;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wrong clocks, and the age of carried reports. */
@Campaign
class ClockProblemsTest extends ProblemStory {
  @ParameterizedTest
  @CsvSource({"365, 365 days ahead", "-3, 3 days behind", "-20000, not set"})
  void aWrongClockIsOneProblemThatEndsWhenItIsSet(long days, String offset) {
    VirtualNode hut = huts.get(0);
    hut.clock.skewMillis = days * 24 * 60 * MINUTE;
    hut.restart();
    hut.add(hut, "noop");
    run(1);
    assertThat(brief()).containsExactly("clock-off [hut-1] on-site");
    assertThat(only().get("fields")).asString().contains(offset);

    hut.clock.skewMillis = 0;
    run(1);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aMachineWithOnePeerIsNamedUntilItsClockIsSet() {
    van.clock.skewMillis = 600 * MINUTE;
    van.add(van, "noop");
    run(1);
    assertThat(brief()).containsExactly("entries-ahead [van] you");

    van.clock.skewMillis = 0;
    run(1);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aCarriedReportShowsItsAgeAndItsCriticalReading() {
    VirtualNode station = huts.get(0);
    VirtualCell visit = swarm.cell("visit");
    station.cut(ridge);
    van.cut(near);
    reads(station, FULL);
    run(20);
    for (VirtualNode node : List.of(van, station)) {
      node.attach(visit);
      node.heal(visit);
    }
    run(2);
    long left = base.wallMillis();
    van.detach(visit);
    run(120);
    van.restart();
    van.relayReportsOf(List.of(station.author()));
    van.heal(near);
    run(1);

    assertThat(brief()).contains("disk-low [hut-1] on-site");
    assertThat(rows())
        .anyMatch(row -> row.get("details") instanceof List<?> all && all.contains("last-report"));
    assertThat(base.core().board().peer(station.author()).orElseThrow().lastSeenWallMillis())
        .isBetween(left - 5 * MINUTE, left + 1_000);
  }

  /** The van visits a station, and is switched off for an hour before it returns to the base. */
  private void visit(VirtualNode station, VirtualCell site, long vanClockLossMinutes) {
    van.cut(near);
    van.attach(site);
    van.heal(site);
    run(6);
    van.detach(site);
    van.crash();
    swarm.run(60 * MINUTE);
    van.clock.skewMillis -= vanClockLossMinutes * MINUTE;
    van.start();
    van.relayReportsOf(List.of(station.author()));
    van.heal(near);
    run(1);
  }

  private VirtualCell moveAway(VirtualNode station) {
    VirtualCell site = swarm.cell("site");
    station.cut(ridge);
    swarm.run(60 * MINUTE);
    station.attach(site);
    station.heal(site);
    return site;
  }

  @ParameterizedTest
  @CsvSource({"172800, false, 120 days behind", "60, true, behind"})
  void aVanShowsThatAStationsClockIsBehind(long minutes, boolean hasTask, String offset) {
    // The first roster of a virtual swarm has no date.
    VirtualNode station = swarm.node("station", ridge);
    Body.RosterItem.Member member =
        new Body.RosterItem.Member(
            station.id(), station.keys().publicKey(), List.of(Capability.R0), List.of(), 0);
    HybridTime now = HybridTime.ofWall(base.wallMillis());
    base.importEntries(List.of(swarm.parts().rosterItem(2, 1, member, now)));
    station.start();
    run(2);
    VirtualCell site = moveAway(station);
    station.clock.skewMillis = -minutes * MINUTE;
    station.restart();
    if (hasTask) {
      base.add(station, "noop");
    }
    TaskId own = station.add(station, "noop", 1).orElseThrow();
    run(1);
    visit(station, site, 0);
    assertThat(brief()).containsOnlyOnce("clock-off [station] on-site");
    assertThat(rows().toString()).contains(offset);
    assertThat(TaskDates.isAgeUnknown(base.core(), base.task(own).orElseThrow(), base.wallMillis()))
        .isTrue();
    station.clock.skewMillis = 0;
    visit(station, site, 0);
    assertThat(brief()).noneMatch(row -> row.startsWith("clock-off"));
  }

  @Test
  void anOldReportIsNoWrongClockEvenIfTheVansClockStoodStill() {
    VirtualNode station = huts.get(0);
    visit(station, moveAway(station), 60);
    assertThat(brief()).doesNotContain("clock-off [hut-1] on-site");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "600, 1"})
  void aFailedCommandIsListedUnlessItIsKnownToHaveEndedQuickly(long minutesBehind, int problems) {
    van.clock.skewMillis = -minutesBehind * MINUTE;
    van.restart();
    Spec command = Spec.of(new TreeMap<>(Map.of(RemoteCommands.COMMAND, "false")));
    base.command(new Command.AddTask(RemoteCommands.ACTION, van.author(), command, false));
    run(2);
    assertThat(brief()).filteredOn(row -> row.startsWith("task-failed")).hasSize(problems);
  }

  @Test
  void aFailureOnAMachineWhoseClockIsBehindKeepsTheTimeOfItsArrival() {
    van.clock.skewMillis = -600 * MINUTE;
    van.restart();
    Instant ordered = Instant.ofEpochMilli(base.wallMillis());
    base.add(van, "broken", 1);
    run(2);
    assertThat(only()).containsEntry("code", "task-failed");
    String since = (String) only().get("since");
    assertThat(Instant.parse(since)).isBetween(ordered, ordered.plusSeconds(120));
    restartBase(() -> {});
    assertThat(only()).containsEntry("since", since);
  }
}
