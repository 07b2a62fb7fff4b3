package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.Test;

/** Alerts about a mast that only drives reach. */
class OverdueAlertsTest extends WatchedSwarm {
  @Override
  void start(int huts) {
    super.start(0);
  }

  @Test
  @Shows("N-13")
  void oneAlertAfterTheLongestAbsenceAndAnAllClearAfterAVisit() {
    record(
        "presence", AlertTasks.availability(mast.author(), Availability.absentUpTo(20 * MINUTE)));
    mast.cut(near);
    run(25);
    assertThat(told).isEmpty();
    run(15);
    assertThat(told).containsExactly("BEGUN LATE  [mast] []");

    record("visit", new Command.ImportReport(mast.core().asPeer()));
    run(5);

    assertThat(told).containsExactly("BEGUN LATE  [mast] []", "BACK LATE  [mast] []");
  }

  @Test
  void aStopOfAFewSecondsBringsAnAllClearToo() {
    record(
        "presence", AlertTasks.availability(mast.author(), Availability.absentUpTo(20 * MINUTE)));
    mast.cut(near);
    run(40);

    mast.heal(near);
    swarm.run(5_000);
    mast.cutWithWill(near, 1_000);
    swarm.run(2_000);
    run(5);

    assertThat(told).containsExactly("BEGUN LATE  [mast] []", "BACK LATE  [mast] []");
  }

  @Test
  void anAlertThatCouldNotBeSentBeforeAShortStopReportsTheAbsenceAsOver() {
    record(
        "presence", AlertTasks.availability(mast.author(), Availability.absentUpTo(20 * MINUTE)));
    open = false;
    mast.cut(near);
    run(40);

    mast.heal(near);
    swarm.run(5_000);
    mast.cutWithWill(near, 1_000);
    swarm.run(2_000);
    run(2);
    open = true;
    run(5);

    assertThat(told).containsExactly("BEGUN LATE  [mast] []");
    assertThat(alerts.getFirst().untilMillis()).isGreaterThan(sinceMillis);
  }

  @Test
  void anotherSenderJudgesVisitsOnlyInPlaceOfTheBase() {
    assertThat(judgesVisits(mast)).isFalse();
    mast.command(AlertTasks.senderDeclaration(true));
    run(1);
    assertThat(judgesVisits(mast)).isFalse();

    base.command(AlertTasks.senderDeclaration(false));
    swarm.run(2_000);
    assertThat(judgesVisits(mast)).isTrue();
    assertThat(judgesVisits(base)).isTrue();
  }

  private static boolean judgesVisits(VirtualNode node) {
    AlertIndex index = new AlertIndex();
    assertThat(index.catchUp(node.core())).isTrue();
    return index.judgesVisits(node.core());
  }
}
