package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.ledger.LedgerMaintenance;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.carry.bundle.BundleFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whole agents in this process, each as if on a machine of its own. */
final class TestAgents {
  private TestAgents() {}

  /** A fast agent without a broker, with these links. */
  static Agent start(Path folder, String name, String... links) throws AgentException {
    return start(folder, name, AgentFlags.none(), links);
  }

  /** The same with further flags. */
  static Agent start(Path folder, String name, AgentFlags more, String... links)
      throws AgentException {
    return start(folder, name, more, List.of(), links);
  }

  /** The same with features that only a test has. */
  static Agent start(
      Path folder, String name, AgentFlags more, List<FeatureModule> features, String... links)
      throws AgentException {
    AgentFlags flags =
        more.with(Flag.NODE_ID, name)
            .with(Flag.DATA_DIR, folder.resolve(name).toString())
            .with(Flag.HEALTH_INTERVAL, "1s")
            .with(Flag.SYNC_INTERVAL, "500ms");
    for (String link : links) {
      flags = flags.with(Flag.LINK, link);
    }
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    SettingsResult result = new SettingsLoader(here).load(flags);
    Settings settings = ((SettingsResult.Loaded) result).settings();
    return Agent.startWith(features, settings, RunningAgents.of(here));
  }

  /** The answer to a call that must succeed. */
  static ApiAnswer ok(Agent agent, String call, Map<String, Object> arguments) {
    ApiAnswer answer = agent.api().call(call, arguments);
    // Several calls report the health of this machine by their exit code, and it may be busy.
    assertThat(answer.exit()).as("%s", answer).isIn(Exit.OK, Exit.DEGRADED);
    return answer;
  }

  /** Writes an agent's whole ledger into one bundle. */
  static void export(Agent agent, Path file) throws AgentException {
    BundleFiles.WriteResult written =
        LedgerMaintenance.of(agent.configured().dataDir(), "swarm", "test")
            .copies((doing, done, all) -> {})
            .export(file, false, BundleFiles.FAT_BYTES_MAX, Optional.empty());
    assertThat(written.files()).containsExactly(file);
  }
}
