package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Alerts about a mast without a link, whose reports a van brings home. */
@Needs.Time
@Gate
class CarriedAlertsTest extends WatchedSwarm {
  private VirtualNode van;

  @Override
  void start(int huts) {
    swarm = SizedSwarms.closed(33, 1);
    near = swarm.cell("near");
    far = swarm.cell("far");
    base = swarm.node("base", near);
    van = swarm.node("van", near, far);
    mast = swarm.node("mast", far);
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    van.cut(far);
    restartWatch();
    comesAndGoes(van);
    run(2);
  }

  private void restartWatch() {
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
  }

  private void comesAndGoes(VirtualNode node) {
    record("presence", AlertTasks.presence(node.author(), Announcement.State.SOMETIMES, 0, 0));
  }

  /** The van stops at the mast, is switched off for half an hour, and comes home. */
  private void visit() {
    van.cut(near);
    van.heal(far);
    van.relayReportsOf(List.of(mast.author()));
    run(3);
    van.cut(far);
    van.crash();
    run(30);
    van.start();
    van.relayReportsOf(List.of(mast.author()));
    van.heal(near);
    run(3);
  }

  private List<DueAlert.Stage> stages() {
    return alerts.stream()
        .filter(each -> each.kind() == Kind.CRITICAL)
        .map(DueAlert::stage)
        .toList();
  }

  @Test
  @Shows("N-12")
  void oneAlertForAReportAndAnAllClearAfterALaterVisit() {
    comesAndGoes(mast);
    reads("pump_up");
    visit();
    assertThat(subjects()).containsExactly("BEGUN pump_up");
    assertThat(base.wallMillis() - alerts.get(0).machines().get(0).carriedMillis().orElseThrow())
        .isBetween(32 * MINUTE, 37 * MINUTE);

    base.restart();
    restartWatch();
    run(25 * 60);
    assertThat(subjects()).as("no reminder without news").containsExactly("BEGUN pump_up");

    visit();
    reads();
    visit();
    reads("pump_up");
    visit();
    assertThat(subjects())
        .containsExactly("BEGUN pump_up", "LASTS pump_up", "BACK pump_up", "BEGUN pump_up");
  }

  @Test
  void anUndeclaredSilenceDoesNotHoldBackTheAllClear() {
    reads("pump_up");
    visit();
    reads();
    visit();

    assertThat(stages()).containsExactly(DueAlert.Stage.BEGUN, DueAlert.Stage.BACK);
  }

  @Test
  void aVanWithAnUplinkMarksAReportThatItHasAlreadyRelayed() {
    comesAndGoes(mast);
    reads("pump_up");
    van.heal(far);
    run(2);
    van.relayReportsOf(List.of(mast.author()));
    van.cut(far);
    run(5);
    assertThat(stages()).as("the mast may be back soon").isEmpty();

    run(10);
    assertThat(stages()).containsExactly(DueAlert.Stage.BEGUN);
  }
}
