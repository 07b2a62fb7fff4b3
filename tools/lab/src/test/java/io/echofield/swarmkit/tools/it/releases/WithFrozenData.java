package io.echofield.swarmkit.tools.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs agents in this process on the folders that {@code frozen/README.md} describes. */
abstract class WithFrozenData extends InLab {
  /** Unpacks an archive into the scratch folder. */
  final void unpack(String name) throws Exception {
    Path archive = Path.of(getClass().getResource("/frozen/" + name + ".tar.gz").toURI());
    Lab.Result unpacked = lab.runProgram(List.of("tar", "-xzf", archive.toString()));
    assertThat(unpacked.exit()).as("%s", unpacked).isZero();
  }

  /** Starts a node on a data folder of the unpacked archive. */
  final Agent start(String node, String data, String config) throws IOException, AgentException {
    return Agent.start(settings(node, data, config), RunningAgents.of(here()), Optional.empty());
  }

  final Settings settings(String node, String data, String config)
      throws IOException, AgentException {
    Path file =
        Files.writeString(
            folder.resolve(data + ".yaml"),
            "node_id: %s\ndata_dir: '%s'\nsync: {interval: 500ms}\n%s"
                .formatted(node, folder.resolve(data), config));
    return new SettingsLoader(here())
        .load(AgentFlags.none().with(Flag.CONFIG, file.toString()))
        .orElseThrow();
  }

  private Surroundings here() {
    return new Surroundings(
        Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
  }

  static String ledger(Agent agent) {
    return ask(agent, "ledger.hash", Map.of()).text("ledger");
  }

  @CanIgnoreReturnValue
  static AnswerFields ask(Agent agent, String call, Map<String, Object> arguments) {
    return AnswerPrinter.check(agent.api().call(call, arguments));
  }
}
