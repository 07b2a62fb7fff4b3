package io.echofield.swarmkit.tools.it.radio;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What people see of a node's radio. */
@Needs.Python
class MeshtasticIT extends InLab {
  @Test
  void commandsExplainTheRadioAndAKilledNodeLeavesItFree() throws Exception {
    try (SimulatedRadios radios =
        SimulatedRadios.start(folder.resolve("radios"), "--speed", "30")) {
      String device = (String) radios.add("a", Map.of("role", "ROUTER")).get("device");
      String command = "meshtastic --port " + device;
      Path file =
          Files.writeString(folder.resolve("van.yaml"), "links: [{meshtastic: '" + device + "'}]");
      Lab.Node van = lab.agent("van", "--config", file.toString());

      awaitReason(van, "the radio hides packets of other programs");
      assertThat(lab.run("doctor").out())
          .containsPattern("link radio +fix +down: the radio hides packets")
          .contains("\n  " + command + " --set device.rebroadcast_mode ALL\n");

      radios.set("a", Map.of("rebroadcast_mode", "ALL"));
      radios.call(Map.of("do", "busy", "percent", 45));
      awaitReason(van, "an eighth of its normal rate");
      assertThat(lab.run("link", "list").out())
          .containsPattern("radio is up: the channel is [0-9]+ % busy");
      assertThat(lab.run("doctor").out()).containsPattern("link radio +note +up: the channel is");
      assertThat(lab.run("link", "show").out())
          .contains("  radio     T-Beam, firmware 2.7.26\n", "the swarm is open")
          .containsPattern("  air       EU_868 LongFast slot 1, channel echofield [0-9a-f]{4}\n")
          .contains(command + " --ch-index 1 --ch-del\n", "% of the last hour, allowed 10.0 %\n")
          .contains("  pace      0.3 % of the channel: 6 full frames an hour\n");
      assertThat(van.log()).content().contains("remove=\"" + command + " --ch-index 1 --ch-del\"");

      List<String> lock = List.of("flock", "--nonblock", device, "true");
      assertThat(lab.runProgram(lock).exit()).isEqualTo(1);
      van.kill9();
      await("the port is free", Lab.START_MAX).until(() -> lab.runProgram(lock).exit() == 0);
    }
  }

  /** With the fastest preset. By hand, the script also runs on LongFast, which takes hours. */
  @Test
  @Gate
  void twoMachinesOfAClosedSwarmStayInSyncAndStrangersReadNothing() throws Exception {
    String script = Path.of("../radio-trial").toAbsolutePath().toString();
    String program = lab.home().resolve("bin/echofield").toString();

    Lab.Result trial =
        lab.runProgram(
            List.of(
                script,
                "--simulated",
                "--echofield",
                program,
                "--preset",
                "SHORT_TURBO",
                "--region",
                "US",
                "2",
                "4",
                "6"),
            600);

    assertThat(trial.exit()).as(trial.toString()).isZero();
    assertThat(trial.out())
        .contains("pass  each reaches the other")
        .doesNotContainIgnoringCase(" fail ");
  }

  private static void awaitReason(Lab.Node node, String part) {
    await(part, Lab.START_MAX)
        .until(
            () -> node.ask("link.show", Map.of()).doc("link").text("reason"),
            reason -> reason.contains(part));
  }
}
