package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A later index reads only the records that still apply, and knows the same. */
class OutdatedRecordsTest {
  private static final long DAY = 86_400_000;
  private static final Availability FORTNIGHT = Availability.absentUpTo(14 * DAY);

  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 1);
  private final VirtualNode node = swarm.node(0);

  @Test
  void onlyTheLatestAnnouncementOnEachSubjectStays() {
    for (Announcement.State state :
        List.of(
            Announcement.State.SOMETIMES,
            Announcement.State.AWAY,
            Announcement.State.HERE,
            Announcement.State.AWAY)) {
      node.command(AlertTasks.presence(node.author(), state, 0, 0));
    }
    assertThat(records()).isEqualTo(4);
    index();
    assertThat(records()).isEqualTo(2);
    AlertIndex later = index();
    assertThat(later.isIntermittent(node.author())).isTrue();
    assertThat(later.announcedAbsence(node.author())).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"0, -20000", "0, -1", "1, 0", "365, 0"})
  @Shows("A-3")
  void aMachinesLastAnnouncementsApplyWhateverItsClockSaid(long firstDays, long thenDays) {
    node.clock.skewMillis = firstDays * DAY;
    node.command(AlertTasks.availability(node.author(), Availability.absentUpTo(DAY)));
    node.command(AlertTasks.presence(node.author(), Announcement.State.AWAY, 0, 0));
    node.command(AlertTasks.senderDeclaration(true));
    AlertIndex running = index();

    node.clock.skewMillis = thenDays * DAY;
    node.restart();
    node.command(AlertTasks.availability(node.author(), FORTNIGHT));
    node.command(AlertTasks.presence(node.author(), Announcement.State.HERE, 0, 0));
    node.command(AlertTasks.senderDeclaration(false));

    for (AlertIndex index : List.of(caughtUp(running), index())) {
      assertThat(index.availability(node.author())).isEqualTo(FORTNIGHT);
      assertThat(index.announcedAbsence(node.author())).isEmpty();
      assertThat(index.senders()).isEmpty();
    }
    assertThat(records()).isEqualTo(3);
  }

  @Test
  @Shows("A-3")
  void aRestoredMachineWithoutAClockReplacesWhatItsBackupSaid() {
    node.command(AlertTasks.availability(node.author(), Availability.absentUpTo(DAY)));
    List<List<Write>> backup = node.backup();
    node.crash();
    node.restoreStore(backup);
    node.loseRecord();
    node.clock.skewMillis = -VirtualSwarm.WALL_START_MILLIS;
    node.start();

    node.command(AlertTasks.availability(node.author(), FORTNIGHT));

    assertThat(LogState.of(node.author(), node.core().ledger().logs())).hasSize(2);
    assertThat(index().availability(node.author())).isEqualTo(FORTNIGHT);
    assertThat(records()).isEqualTo(1);
  }

  @Test
  void anIncidentThatIsOverGoesWhenTheClockAndALaterIncidentShowItsAge() {
    incident("open", false);
    incident("over", true);
    node.crash();
    swarm.run(9 * DAY);
    node.start();
    index();
    assertThat(records()).as("by the clock alone").isEqualTo(2);

    incident("new", true);
    index();
    assertThat(records()).isEqualTo(2);
    assertThat(index().incidents())
        .extracting(Incident::number)
        .containsExactlyInAnyOrder("open", "new");
  }

  private void incident(String number, boolean over) {
    node.command(
        AlertTasks.incident(number, Kind.SILENT, "", "", 0, List.of(node.author()), over, "text"));
  }

  private AlertIndex index() {
    return caughtUp(new AlertIndex());
  }

  private AlertIndex caughtUp(AlertIndex index) {
    while (!index.catchUp(node.core())) {
      // goes on
    }
    return index;
  }

  private int records() {
    Ledger ledger = node.core().ledger();
    ledger.index().hash();
    return ledger.index().records(TaskFilter.ALL, Optional.empty(), 10).size();
  }
}
