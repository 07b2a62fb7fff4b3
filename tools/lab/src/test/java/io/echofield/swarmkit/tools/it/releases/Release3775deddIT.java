package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Release 0.1.0+3775dedd beside today's program. */
@Needs.Releases
class Release3775deddIT extends WithEarlierRelease {
  Release3775deddIT() {
    super(new Release("3775dedd", "0\\.1\\.0", "cancelled", /* listsRecords= */ false));
  }

  @Test
  void anEncryptedSwarmThatForgetsIsUpgradedOneMachineAtATime() throws Exception {
    Pair swarm = upgradeAnEncryptedSwarmThatForgets();

    theBaseSaysWhatTheEarlierReleaseCannotDo(swarm.base());
    awaitEqual(swarm.base(), swarm.van());
    swarm.van().stop();
  }

  @ParameterizedTest(name = "the base has the earlier release: {0}")
  @ValueSource(booleans = {true, false})
  @Shows("Z-1")
  void recordsCrossBetweenTheReleases(boolean baseIsEarlier) throws Exception {
    exchangeRecords(baseIsEarlier);
  }

  private void theBaseSaysWhatTheEarlierReleaseCannotDo(Lab.Node base) throws Exception {
    assertThat(lab.runProgram(command(now, "run -n base --on van -- uptime")).err())
        .contains("van has an earlier release, which runs no commands");
    type(then, "config accept scripts -n van");
    base.ask(
        "config.share",
        Map.of(
            "text",
            """
            scripts: [hang]
            schedules:
              - {do: notify, params: {text: new year}, cron: "@yearly"}
              - {do: hang, every: 366d, parallel: true}
            """,
            "scripts",
            Map.of("hang", "#!/bin/sh\nexec sleep 500\n")));
    await(Lab.START_MAX)
        .until(() -> base.ask("config.shared", Map.of()).toString().contains("ignores parallel"));
    assertThat(type(now, "config shared -n base").out().replaceAll("\\s+", " "))
        .contains("ignores parallel", "lacks the schedule notify");
    assertThat(type(then, "schedule list van -n van").out())
        .contains("hang")
        .doesNotContain("notify");

    String id =
        base.ask("task.add", Map.of("action", "hang", "on", "van", "unchecked", true)).text("id");
    await(Lab.START_MAX)
        .until(() ->
            base.ask("task.show", Map.of("id", id)).doc("task").text("status").equals("running"));
    Lab.Result cancelled = lab.runProgram(command(now, "task cancel " + id + " --wait -n base"));
    assertThat(cancelled.exit()).isOne();
    assertThat(cancelled.err()).contains("cancelled but still running");
  }
}
