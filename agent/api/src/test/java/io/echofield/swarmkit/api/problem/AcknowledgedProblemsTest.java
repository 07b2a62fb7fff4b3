package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Campaign;
import org.junit.jupiter.api.Test;

/** Problems that somebody has acknowledged. */
@Campaign
class AcknowledgedProblemsTest extends ProblemStory {
  private void know(VirtualNode node, String about, HealthState level, long minutes) {
    long until = minutes == 0 ? 0 : base.wallMillis() + minutes * MINUTE;
    node.command(
        AlertTasks.acknowledgement(node.author(), about, level, until, "parts are ordered"));
    run(1);
  }

  @Test
  void anUnacknowledgedReadingComesBeforeAnAcknowledgedOne() {
    reads(van, FULL, HOT);
    know(van, "disk_free_pct", HealthState.CRITICAL, 600);
    run(1);
    assertThat(brief()).containsExactly("too-hot [van] on-site");
  }

  @Test
  void aKnownProblemNeedsNoPersonUntilTheAckExpiresOrIsWithdrawn() {
    reads(van, HOT);
    run(2);
    know(van, "temp_c", HealthState.DEGRADED, 30);
    assertThat(only())
        .containsEntry("who", "nobody")
        .containsKeys("known", "known_until")
        .doesNotContainKey("ack");
    run(30);
    assertThat(only()).containsEntry("who", "on-site");
    know(van, "temp_c", HealthState.DEGRADED, 30);
    know(van, "temp_c", HealthState.DEGRADED, 0);
    assertThat(only()).containsEntry("who", "on-site");
  }

  @Test
  void aKnownProblemReturnsWhenItGetsWorse() {
    reads(van, HOT);
    know(van, "temp_c", HealthState.DEGRADED, 600);
    reads(van, new Reading("temp_c", 99_000, HealthState.CRITICAL));
    run(2);
    assertThat(brief()).containsExactly("too-hot [van] on-site");
    reads(van, HOT, new Reading("mem_pct", 93_000, HealthState.DEGRADED));
    run(2);
    assertThat(only()).containsEntry("who", "on-site");
    reads(van, HOT);
    run(11);
    assertThat(brief()).containsExactly("too-hot [van] nobody");
    van.crash();
    run(10);
    assertThat(brief()).containsExactly("silent [van] on-site");
  }

  @Test
  void aGroupIsKnownIfAllItsMachinesAreAndOnlyUntilTheyReturn() {
    ridge.stopBroker();
    run(5);
    long until = base.wallMillis() + 600 * MINUTE;
    for (VirtualNode hut : huts) {
      assertThat(brief()).containsExactly("cut-off [hut-1, hut-2, hut-3] you");
      base.command(
          AlertTasks.acknowledgement(
              hut.author(), Acknowledgement.MISSING, HealthState.CRITICAL, until, ""));
    }
    assertThat(brief()).containsExactly("cut-off [hut-1, hut-2, hut-3] nobody");
    ridge.startBroker();
    run(2);
    ridge.stopBroker();
    run(5);
    assertThat(brief()).containsExactly("cut-off [hut-1, hut-2, hut-3] you");
  }
}
