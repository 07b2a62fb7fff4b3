package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a node renews the document that other programs read. */
@Shows("T-9")
class HealthDocumentTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long CHECK_MILLIS = 3 * MINUTE;

  private final VirtualSwarm swarm =
      new VirtualSwarm(
          new VirtualSettings(1, false, ToyKeys.RING, 10 * SECOND, CHECK_MILLIS, true));
  private final VirtualCell cell = swarm.cell("lan");
  private final VirtualNode base = swarm.node("base", cell);

  private void begin() {
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    swarm.run(MINUTE);
  }

  @ParameterizedTest(name = "{0} tasks")
  @ValueSource(ints = {1, 30, 600})
  @Needs.Time
  @Gate
  void theLedgerHashFollowsWithin40SecondsOfTheLastChange(int tasks) {
    VirtualNode other = swarm.node("other", cell);
    begin();
    for (int i = 0; i < tasks; i++) {
      assertThat(base.add(other, "noop")).isPresent();
      swarm.run(30 * SECOND / tasks / 2);
    }
    swarm.runUntil(() -> other.executedJobs.size() == tasks, MINUTE);
    swarm.run(40 * SECOND);
    for (VirtualNode node : swarm.nodes()) {
      assertThat(shown(node).ledgerPrefix())
          .isEqualTo(node.core().ledger().index().hash().longAt(0));
    }
    long before = documents();
    swarm.run(8 * MINUTE);
    assertThat(documents()).as("an idle node publishes no more than before").isEqualTo(before);
  }

  @Test
  void amongFiveNodesTheLedgerHashWaitsForTheNextRenewal() {
    for (int i = 0; i < 4; i++) {
      var _ = swarm.node("other-" + i, cell);
    }
    begin();
    long before = documents();
    assertThat(base.add(base, "noop")).isPresent();
    swarm.run(5 * MINUTE);
    assertThat(documents()).isEqualTo(before);
    swarm.run(5 * MINUTE + CHECK_MILLIS);
    for (VirtualNode node : swarm.nodes()) {
      assertThat(shown(node).ledgerPrefix())
          .isEqualTo(node.core().ledger().index().hash().longAt(0));
    }
  }

  @Test
  void onRequestEachCheckPublishesIt() {
    base.publishesEveryReport = true;
    begin();
    long before = documents();
    swarm.run(10 * CHECK_MILLIS);
    assertThat(documents() - before).isEqualTo(10);
  }

  @Test
  void aMeteredLinkPaysForNeitherButGetsAStateThatHadToWait() {
    base.publishesEveryReport = true;
    base.metered = true;
    begin();
    long before = documents();
    assertThat(base.add(base, "noop")).isPresent();
    base.machine = () -> Findings.of(List.of(new Reading("tank_pct", 9_000, HealthState.DEGRADED)));
    swarm.run(8 * MINUTE);
    assertThat(documents()).isEqualTo(before);
    swarm.run(2 * CHECK_MILLIS);
    assertThat(shown(base).state()).isEqualTo(HealthState.DEGRADED);
  }

  private HealthReport shown(VirtualNode node) {
    return cell.documents.get(node.id());
  }

  private long documents() {
    return cell.frames.getOrDefault(Channel.HEALTH, 0L);
  }
}
