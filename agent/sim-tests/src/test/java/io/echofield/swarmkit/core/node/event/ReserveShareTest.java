package io.echofield.swarmkit.core.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.WriteWire;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node stores and runs while its store writes into the reserve. */
class ReserveShareTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long RESERVE_BYTES = 8 << 20;
  private static final String ORDER = "restart";
  private static final String ORDINARY = "notify";

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private VirtualCell cell;
  private VirtualNode base;
  private VirtualNode van;
  private boolean broken;

  private void start(String link) {
    cell = swarm.cell(link, link.equals("radio") ? LinkLimits.radio(200, 200) : VirtualSwarm.LAN);
    base = swarm.node(cell);
    van = swarm.node(cell);
    van.metered = link.equals("metered");
    van.rules =
        List.of(
            new Rule(
                "a-rule-with-a-name-of-some-length",
                List.of(new Term("load1", Comparison.GREATER, 100, Hold.cycles(1))),
                List.of(new ActionName("noop"))));
    van.machine =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            return Findings.of(List.of(new Reading("load1", broken ? 420 : 0, HealthState.OK)));
          }

          @Override
          public boolean execute(Job.RunAction job) {
            broken &= !job.action().text().equals("noop");
            return true;
          }
        };
    swarm.startAll();
    swarm.run(MINUTE);
  }

  @ParameterizedTest
  @CsvSource({"lan, 3000", "metered, 3000", "radio, 30"})
  @Shows("X-42")
  @Needs.Time
  @Gate
  void anOrderArrivesBehindOrdinaryTasksWhichFollowWhenThereIsRoom(String link, int tasks) {
    start(link);
    van.enterReserve(ReserveShare.values());
    van.cut(cell);
    for (int i = 0; i < tasks; i++) {
      base.add(base, ORDINARY);
    }
    TaskId ordinary = base.add(van, ORDINARY).orElseThrow();
    TaskId order = base.add(van, ORDER).orElseThrow();
    swarm.run(5 * MINUTE);
    van.heal(cell);
    awaitDone(base, order);
    awaitDone(base, base.add(van, ORDER).orElseThrow());
    assertThat(van.core().ledger().index().taskCount()).isEqualTo(2);
    swarm.run(HOUR);
    long received = van.core().deferredCount();
    long written = writtenBytes();
    swarm.run(2 * HOUR);
    assertThat(van.core().deferredCount()).as("skipped entries").isEqualTo(received);
    assertThat(writtenBytes()).isEqualTo(written);
    van.leaveReserve();
    awaitDone(base, ordinary);
    assertThat(swarm.runUntil(swarm::converged, HOUR)).isNotNegative();
  }

  @Test
  void aFullBaseVerifiesAResultBehindSkippedEntries() {
    start("lan");
    base.enterReserve(ReserveShare.values());
    assertThat(base.add(van, ORDINARY)).isEmpty();
    assertThat(base.addForAny(ORDER, 1)).isEmpty();
    awaitDone(van, van.add(van, ORDINARY).orElseThrow());
    awaitDone(base, base.add(base, ORDER).orElseThrow());
    TaskId order = base.add(van, ORDER).orElseThrow();
    awaitDone(base, order);
    swarm.run(MINUTE);
    Ledger ledger = base.core().ledger();
    assertThat(ledger.index().taskCount()).isEqualTo(2);
    assertThat(ledger.reader().live(order.key())).allMatch(one -> ledger.isVerified(one.entry()));
  }

  @Test
  void aFullBaseApprovesTheRepairOfAFullVan() {
    start("lan");
    van.requiresApproval = true;
    van.restart();
    van.enterReserve(ReserveShare.REPAIRS);
    base.enterReserve(ReserveShare.values());
    broken = true;
    swarm.run(5 * MINUTE);
    assertThat(broken).isTrue();
    base.command(
        new Command.ApproveTask(van.core().healer().episodes().get(0).task().orElseThrow()));
    assertThat(swarm.runUntil(() -> !broken, MINUTE)).isNotNegative();
  }

  @Test
  void aUsedUpShareStopsOnlyItsOwnKind() {
    start("lan");
    van.enterReserve(ReserveShare.ORDERS);
    broken = true;
    awaitDone(base, base.add(van, ORDER).orElseThrow());
    swarm.run(5 * MINUTE);
    assertThat(broken).isTrue();
    van.enterReserve(ReserveShare.REPAIRS);
    TaskId order = base.add(van, ORDER).orElseThrow();
    swarm.run(5 * MINUTE);
    assertThat(broken).isFalse();
    assertThat(van.task(order)).isEmpty();
    assertThat(van.add(van, ORDER)).isEmpty();
  }

  @Test
  void aLedgerThatFillsTheDiskStillTakesOrders() {
    start("lan");
    van.reportUsage(Resource.DISK, 100);
    TaskId ordinary = base.add(van, ORDINARY).orElseThrow();
    awaitDone(base, base.add(van, ORDER).orElseThrow());
    awaitDone(van, van.add(van, ORDER).orElseThrow());
    assertThat(van.task(ordinary)).isEmpty();
    assertThat(van.add(van, ORDINARY)).isEmpty();
    van.reportUsage(Resource.DISK, 10);
    awaitDone(base, ordinary);
  }

  @Test
  @Needs.Time
  void aHundredOrdersAndRepairsTakeAtMostHalfOfTheirShares() {
    start("lan");
    van.remedyText = "x".repeat(Body.TEXT_BYTES_MAX);
    van.enterReserve(ReserveShare.values());
    for (int i = 0; i < 100; i++) {
      base.add(base, ORDINARY);
      awaitDone(base, base.add(van, ORDER).orElseThrow());
    }
    long orders = writtenBytes();
    assertThat(orders).isLessThan(ReserveShare.ORDERS.bytesOf(RESERVE_BYTES) / 2);
    base.leave();
    for (int i = 0; i < 100; i++) {
      broken = true;
      swarm.run(3 * HOUR);
      assertThat(broken).isFalse();
    }

    assertThat(writtenBytes() - orders).isLessThan(ReserveShare.REPAIRS.bytesOf(RESERVE_BYTES) / 2);
  }

  private long writtenBytes() {
    WriteWire wire = new WriteWire(swarm.parts().codec());
    return van.backup().stream().mapToLong(batch -> wire.encode(batch).size()).sum();
  }

  private void awaitDone(VirtualNode node, TaskId id) {
    assertThat(
            swarm.runUntil(
                () -> node.task(id).filter(task -> task.status() == TaskStatus.DONE).isPresent(),
                HOUR))
        .isNotNegative();
  }
}
