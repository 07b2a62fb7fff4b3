package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Release 0.2.0 beside today's program. */
@Needs.Releases
class ReleaseF6852f63IT extends WithEarlierRelease {
  ReleaseF6852f63IT() {
    super(new Release("f6852f63", "0\\.2\\.0\\+.+", "done", /* listsRecords= */ true));
  }

  @Test
  void anEncryptedSwarmThatForgetsIsUpgradedOneMachineAtATime() throws Exception {
    upgradeAnEncryptedSwarmThatForgets().van().stop();
  }

  @Test
  void theRestOfASharedFileWithLaterSettingsApplies() throws Exception {
    assertThat(applyLaterSettings()).containsEntry("health.interval", "7s");
  }

  @ParameterizedTest(name = "the base has the earlier release: {0}")
  @ValueSource(booleans = {true, false})
  @Shows("Z-1")
  void recordsCrossBetweenTheReleases(boolean baseIsEarlier) throws Exception {
    exchangeRecords(baseIsEarlier);
  }

  @ParameterizedTest(name = "the base has the earlier release: {0}")
  @ValueSource(booleans = {true, false})
  @Shows("Y-8")
  void inputIsRefusedByNameAndOutputComesAtTheEnd(boolean baseIsEarlier) throws Exception {
    String link = " --sync-path " + Files.createDirectory(folder.resolve("shared"));
    Lab.Node base = start(baseIsEarlier ? then : now, "base", link);
    Lab.Node van = start(baseIsEarlier ? now : then, "van", link);
    type(baseIsEarlier ? now : then, "config accept scripts -n van");
    base.ask("swarm.create", Map.of("title", "Sea", "no_broker", true));
    van.ask("join", Map.of("code", base.ask("swarm.invite", Map.of()).text("code")));
    await(Lab.START_MAX)
        .until(() ->
            base.calls()
                .call("task.actions", Map.of("node", "van"))
                .document()
                .toString()
                .contains("run-command"));

    for (String option : List.of("", " --unchecked")) {
      String line = "echo new | \"$0\" run -n base --on van --stdin" + option + " -- echo ran";
      Lab.Result refused = lab.runProgram(List.of("sh", "-c", line, now + "/bin/echofield"));
      assertThat(refused.exit()).isNotZero();
      assertThat(refused.out()).isEmpty();
      assertThat(refused.err()).contains("--stdin", "upgrade");
    }
    assertThat(
            lab.run("run", "-n", "base", "--on", "van", "sh", "-c", "echo a; sleep 3; echo b")
                .out())
        .isEqualTo("a\nb\n");
  }
}
