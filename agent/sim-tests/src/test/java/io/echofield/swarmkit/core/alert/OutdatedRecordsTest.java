package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A later index reads only the records that still apply, and knows the same. */
class OutdatedRecordsTest {
  private static final long DAY = 86_400_000;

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
    AlertIndex index = new AlertIndex();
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
