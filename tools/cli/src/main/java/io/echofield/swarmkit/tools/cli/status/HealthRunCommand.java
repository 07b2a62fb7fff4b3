package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.node.LocalChecks;
import io.echofield.swarmkit.app.settings.shared.SharedLayers;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Scoring;
import io.echofield.swarmkit.feature.shared.SharedFile;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.OwnerProcess;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.HealthFormatter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import picocli.CommandLine.Command;

/**
 * Runs the health checks in this process. No agent takes part, so the result cannot create tasks.
 */
@Command(
    customSynopsis = "echofield health run [-o json]",
    description = {
      "Checks the health of this machine now and shows the readings.",
      "It uses the thresholds of the configuration, needs no running agent, and never creates",
      "tasks."
    },
    footer = "  echofield health run")
public final class HealthRunCommand extends Subcommand {

  @Override
  public Integer call() {
    SettingsResult.Loaded loaded = AgentChoice.selectedSettings(globals);
    loaded.file().ifPresent(OwnerProcess::requireServiceUser);
    RunningAgent agent = AgentChoice.findRunning(globals).orElse(null);
    Path data = agent == null ? loaded.settings().dataDir() : agent.dataDir();
    Settings settings = SharedLayers.apply(loaded.settings(), SharedFile.read(data).texts());
    // The future data folder will be on the disk of its nearest existing parent.
    Path folder = agent == null ? FileErrors.nearestFolder(settings.dataDir()) : agent.dataDir();
    String node = agent == null ? settings.nodeId().text() : agent.node().text();
    SortedMap<String, HealthCheck> checks = LocalChecks.all(folder, settings);
    for (NamedCheck check : settings.checks().named()) {
      if (agent != null && check.subject() instanceof MqttSensor) {
        checks.put(
            check.name(), new AgentSensorCheck(check.name(), agent, globals.timeoutMillis()));
      }
    }
    ChecksOnce once = ChecksOnce.run(checks, globals.timeoutMillis());
    List<String> faults = new ArrayList<>();
    once.errorByCheck().forEach((check, why) -> faults.add(check + ": " + why));
    ApiAnswer answer = Documents.of("health.run", health(node, once.findings(), faults)).ok();
    return print(answer, "readings", HealthFormatter::lines);
  }

  private static NodeHealth health(String node, Findings found, List<String> faults) {
    Scoring scoring = Scoring.of(found.readings());
    return new NodeHealth(
        node,
        scoring.state().word(),
        Optional.of(scoring.score()),
        Optional.of(Documents.time(System.currentTimeMillis())),
        Optional.of(NodeHealth.Readings.own(Scoring.forReport(found.readings()), found)),
        Optional.empty(),
        Optional.empty(),
        Optional.of(faults));
  }
}
