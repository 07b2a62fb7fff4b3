package io.echofield.swarmkit.core.node.claim;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.addAny;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualLine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A van behind 1,200 bit/s, with 2 s each way and 5 % loss. */
class SlowLineTest {
  private static final int BYTES_A_MINUTE = 1_200 / 8 * 60;

  private final VirtualSwarm swarm =
      new VirtualSwarm(
          new VirtualSettings(
              1, false, VirtualSettings.withToyKeys(1, false).keys(), 10_000, MINUTE, true));
  private final VirtualCell broker = swarm.cell("broker");
  private final VirtualNode base = swarm.node(broker);
  private final VirtualNode van = swarm.node(broker);
  private final VirtualLine line = new VirtualLine(1_200, 2_000, 0.05, 1);

  private void start() {
    van.slowLines.put(broker, line);
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    swarm.run(10 * MINUTE);
  }

  @Test
  @Shows("X-60")
  @Needs.Time
  @Gate
  void anIdleFleetLeavesTheLineFree() {
    for (int i = 0; i < 8; i++) {
      swarm.node(broker);
    }
    start();
    long before = line.carriedBytes();
    for (int minute = 0; minute < 30; minute++) {
      swarm.run(MINUTE);
      assertThat(base.core().board().presentPeers(base.wallMillis())).contains(van.author());
      assertThat(van.core().board().presentPeers(van.wallMillis())).hasSize(9);
    }
    assertThat(line.carriedBytes() - before).isLessThan(30 * BYTES_A_MINUTE / 20);
  }

  @ParameterizedTest(name = "from the van: {0}")
  @ValueSource(booleans = {false, true})
  @Shows("X-60")
  @Needs.Time
  @Gate
  void aBacklogCrossesTheLineAboutOnce(boolean fromVan) {
    VirtualNode away = swarm.node(swarm.cell("elsewhere"));
    start();
    van.cut(broker);
    VirtualNode author = fromVan ? van : base;
    long first = author.core().ledger().arrivals();
    for (int i = 0; i < 500; i++) {
      assertThat(author.add(away, "noop")).isPresent();
    }
    long bytes =
        author.core().ledger().reader().arrivals(first, 1_000).stream()
            .mapToLong(stored -> stored.entry().canonical().size())
            .sum();
    swarm.run(MINUTE);
    long before = line.carriedBytes();
    van.heal(broker);
    swarm.run(20 * MINUTE);
    assertThat(van.core().ledger().entries()).isEqualTo(base.core().ledger().entries());
    assertThat(line.carriedBytes() - before).isLessThan(bytes * 3 / 2);
    assertThat(van.lacksFeed(broker)).isFalse();
  }

  @Test
  @Needs.Time
  @Gate
  void aSiteBehindTheLineStaysVisibleAfterAReconnect() {
    VirtualCell site = swarm.cell("site");
    VirtualNode gateway = swarm.node(broker, site);
    VirtualNode pump = swarm.node(site);
    gateway.slowLines.put(broker, new VirtualLine(1_200, 2_000, 0.05, 2));
    start();
    gateway.cut(broker);
    gateway.heal(broker);
    for (int minute = 1; minute <= 70; minute++) {
      swarm.run(MINUTE);
      assertThat(base.core().board().presentPeers(base.wallMillis()))
          .as("minute %d", minute)
          .contains(pump.author());
    }
    pump.sendShutdownNotice();
    swarm.run(1_000);
    pump.crash();
    swarm.run(2 * MINUTE);
    assertThat(base.core().board().presentPeers(base.wallMillis())).doesNotContain(pump.author());
  }

  @ParameterizedTest(name = "after a journey of {0} s")
  @ValueSource(ints = {5, 60, 600})
  @Shows("C-16")
  @Needs.Time
  @Gate
  void aCarrierBetweenItsEndsDoesNotMakeTheLineSeemFast(int seconds) {
    VirtualNode carrier = swarm.node(broker);
    VirtualCell site = swarm.cell("site");
    start();
    carrier.cutWithWill(broker, 20_000);
    swarm.run(seconds * 1_000L);
    for (VirtualNode node : List.of(van, carrier)) {
      node.attach(site);
      node.heal(site);
    }
    carrier.relayReportsOf(List.of(van.author()));
    swarm.run(MINUTE);
    assertThat(van.core().isLocal(base.author())).isFalse();
    assertThat(carrier.core().isLocal(base.author())).isFalse();

    van.detach(site);
    carrier.cut(site);
    swarm.run(seconds * 1_000L);
    carrier.heal(broker);
    swarm.run(MINUTE);
    assertThat(base.core().isLocal(van.author())).isFalse();
    assertThat(carrier.core().isLocal(base.author())).isTrue();
  }

  @Test
  void theLineStaysSlowIfACarrierNoticesLateThatItHasLeftTheBase() {
    VirtualNode carrier = swarm.node(broker);
    VirtualCell site = swarm.cell("site");
    start();
    for (VirtualNode node : List.of(van, carrier)) {
      node.attach(site);
      node.heal(site);
    }
    swarm.run(15_000);
    carrier.cutWithWill(broker, 0);
    swarm.run(2 * MINUTE);

    assertThat(van.core().isSlowToReach(base.author())).isTrue();
  }

  @Test
  void withoutAFeedTheTailOfAnAbsentNodeStillArrives() {
    start();
    van.leave();
    TaskId task = base.add(van, "noop").orElseThrow();
    swarm.run(MINUTE);
    base.leave();
    van.start();
    swarm.run(5 * MINUTE);
    assertThat(runs(swarm, task)).isEqualTo(1);
  }

  @Test
  @Shows("C-16")
  void tasksThatQueueOnTheLineRunOnceAndOnTheFastNode() {
    start();
    List<TaskId> tasks = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      tasks.add(addAny(i % 2 == 0 ? van : base, "noop"));
    }
    swarm.run(20 * MINUTE);
    assertThat(tasks).allSatisfy(task -> assertThat(runs(swarm, task)).isEqualTo(1));
    assertThat(van.executedJobs).isEmpty();
  }

  @ParameterizedTest(name = "beside a metered node: {0}")
  @ValueSource(booleans = {false, true})
  @Shows("C-18")
  void tasksThatTheVanRanAloneDoNotRunAgainWhileItsBacklogArrives(boolean metered) {
    swarm.node(broker).metered = metered;
    start();
    van.cut(broker);
    van.remedyMillis = 1_000;
    swarm.run(20 * MINUTE);
    List<TaskId> tasks = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      tasks.add(addAny(van, "noop"));
    }
    swarm.run(10 * MINUTE);
    assertThat(van.executedJobs).hasSize(100);

    van.heal(broker);
    swarm.run(2 * MINUTE);
    TaskId meanwhile = addAny(base, "noop");
    swarm.run(10_000);
    assertThat(runs(swarm, meanwhile)).isEqualTo(1);
    swarm.run(20 * MINUTE);

    assertThat(van.core().ledger().entries()).isEqualTo(base.core().ledger().entries());
    assertThat(tasks).allSatisfy(task -> assertThat(runs(swarm, task)).isEqualTo(1));
  }

  @ParameterizedTest(name = "metered: {0}")
  @ValueSource(booleans = {false, true})
  void bothEndsKnowWhetherTheLineCostsMoney(boolean metered) {
    van.metered = metered;
    start();
    Hop.Cost cost = metered ? Hop.Cost.MONEY : Hop.Cost.TIME;
    assertThat(base.core().hopTo(van.author(), link -> true)).map(Hop::cost).contains(cost);
    assertThat(van.core().hopTo(base.author(), link -> true)).map(Hop::cost).contains(cost);
    assertThat(base.core().isSlowToReach(van.author())).isTrue();
  }
}
