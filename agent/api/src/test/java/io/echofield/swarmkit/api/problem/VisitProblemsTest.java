package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.testing.Shows;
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
  void aGoodVisitDoesNotEndInAdviceToCheckThePower() {
    leaves(Availability.ALWAYS);
    run(6);
    visit();

    assertThat(brief()).containsExactly("only-visited [van] you");
  }
}
