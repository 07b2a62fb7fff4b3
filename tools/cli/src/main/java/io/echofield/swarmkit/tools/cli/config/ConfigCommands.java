package io.echofield.swarmkit.tools.cli.config;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.ConfigTemplate;
import io.echofield.swarmkit.tools.cli.ActiveSettings;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Table;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that write and show the configuration. */
public final class ConfigCommands {
  private ConfigCommands() {}

  @Command(
      customSynopsis = "echofield config init [FILE] [-n NODE] [--data-dir DIR]",
      description = {
        "Writes a configuration file with the default settings and comments.",
        "With -n and --data-dir, the file names your node and its data folder."
      },
      footer = {
        "  echofield config init && echofield config check",
        "  echofield config init rover.yaml -n rover-07 --data-dir /srv/rover-07"
      })
  public static final class Init extends Subcommand {

    @Parameters(
        paramLabel = "FILE",
        arity = "0..1",
        defaultValue = "echo_config.yaml",
        description = "default: ./${DEFAULT-VALUE}")
    private Path file;

    @Override
    public Integer call() {
      String text = text();
      if (globals.isDryRun()) {
        return DryRun.print(globals, "write " + file);
      }
      try {
        ConfigTemplate.write(file, text);
      } catch (FileAlreadyExistsException e) {
        throw new Failure(Exit.CANNOT_CREATE, e.getMessage(), "", e);
      } catch (IOException e) {
        throw Failure.cannotWrite(file, e, "choose another file");
      }
      Row document = Documents.of("config.init").with("file", file.toString());
      return print(
          document.ok(),
          (doc, colours, now) ->
              List.of("wrote " + file + "; edit it now, each line is explained"));
    }

    private String text() {
      AgentFlags flags =
          AgentFlags.none()
              .with(Flag.NODE_ID, globals.nodeId().orElse(null))
              .with(Flag.DATA_DIR, globals.dataDir().orElse(null));
      try {
        return ConfigTemplate.text(flags, Surroundings.ofThisProcess());
      } catch (IllegalArgumentException e) {
        throw new Failure(Exit.USAGE, e.getMessage(), "", e);
      }
    }
  }

  @Command(
      customSynopsis = "echofield config show [--effective] [-n NODE] [-c FILE] [-o json|jsonl]",
      description = {
        "Shows the settings that differ from the defaults, and where each comes from.",
        "For a running node: the settings it runs with. With -c: those of that file."
      },
      footer = {
        "  echofield config show --effective -n rover-07",
        "  echofield config show --effective -c echo_config.yaml"
      })
  public static final class Show extends Subcommand {

    @Option(names = "--effective", description = "show the defaults too")
    private boolean effective;

    @Override
    public Integer call() {
      // With -c, show that file's settings even if an agent is running.
      Map<String, Object> document =
          (globals.config().isPresent()
                  ? Optional.<RunningAgent>empty()
                  : ActiveSettings.findRunningAgent(globals))
              .flatMap(running -> ActiveSettings.ofAgent(globals, running, effective))
              .orElseGet(() -> ofFiles(AgentChoice.selectedSettings(globals)));
      return print(
          new ApiAnswer(Exit.OK, document),
          "settings",
          (doc, colours, now) -> {
            Table table = new Table(colours, "SETTING", "VALUE", "FROM");
            for (AnswerFields one : doc.docs("settings")) {
              table.row(one.text("setting"), one.text("value"), one.text("from"));
            }
            List<String> lines =
                new ArrayList<>(table.linesOr("no setting differs from the defaults"));
            if (doc.docs("settings").stream().anyMatch(Show::isDryRunMode)) {
              lines.add("Mode dry-run: rules only report what they would do, but orders run.");
            }
            return lines;
          });
    }

    private static boolean isDryRunMode(AnswerFields setting) {
      return setting.text("setting").equals("remediation.mode")
          && setting.text("value").equals("dry-run");
    }

    private Map<String, Object> ofFiles(SettingsResult.Loaded loaded) {
      return globals.config().isPresent()
          ? ActiveSettings.ofFiles(loaded, List.of(), effective)
          : ActiveSettings.ofFiles(loaded, effective);
    }
  }
}
