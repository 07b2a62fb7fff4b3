package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.ReadingDocuments;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.node.LocalChecks;
import io.echofield.swarmkit.app.settings.shared.SharedLayers;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Scoring;
import io.echofield.swarmkit.feature.shared.SharedFile;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.OwnerProcess;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.HealthFormatter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    SettingsResult.Loaded loaded = AgentChoice.chosen(globals);
    loaded.file().ifPresent(OwnerProcess::judge);
    RunningAgent agent = AgentChoice.running(globals).orElse(null);
    Path data = agent == null ? loaded.settings().dataDir() : agent.dataDir();
    Settings settings = SharedLayers.over(loaded.settings(), SharedFile.read(data).texts());
    // The future data folder will be on the disk of its nearest existing parent.
    Path folder = agent == null ? FileErrors.nearestFolder(settings.dataDir()) : agent.dataDir();
    String node = agent == null ? settings.nodeId().text() : agent.node().text();
    ChecksOnce once = ChecksOnce.run(LocalChecks.all(folder, settings), globals.timeoutMillis());
    List<String> faults = new ArrayList<>();
    once.faults().forEach((check, why) -> faults.add(check + ": " + why));
    ApiAnswer answer = new ApiAnswer(Exit.OK, document(node, once.found(), faults));
    return print(answer, "readings", HealthFormatter::lines);
  }

  private static Map<String, Object> document(String node, Findings found, List<String> faults) {
    Scoring scoring = Scoring.of(found.readings());
    Map<String, Object> document = AnswerPrinter.document("health.run");
    document.put("node", node);
    document.put("state", scoring.state().word());
    document.put("score", scoring.score());
    document.put("time", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    ReadingDocuments.put(document, Scoring.forReport(found.readings()), found);
    document.put("faults", faults);
    return document;
  }
}
