package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.membership.answers.SwarmBackup;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Answers;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.NewFile;
import io.echofield.swarmkit.tools.cli.SecretText;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that prepare for and handle the loss of the machine that manages the members. */
public final class RecoveryCommands {
  private RecoveryCommands() {}

  @Command(
      customSynopsis = "echofield swarm backup FILE [-o json]",
      description = {
        "Writes the recovery file of this closed swarm.",
        "If this machine is lost, a member or a new machine takes over with the file. Keep",
        "the file on another machine, and treat it like a master key: whoever has it decides who",
        "is a member. Only its owner can read it."
      },
      footer = {
        "  echofield swarm backup /media/usb/north-sea.recovery",
        "  echofield swarm recover /media/usb/north-sea.recovery   on another machine"
      })
  public static final class Backup extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "file to write; must not exist yet")
    private Path file;

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.print(globals, "write the recovery file to " + file);
      }
      try (AgentCalls agent = globals.agent();
          NewFile target = NewFile.createReserved(file, SecretText.BYTES_MAX)) {
        ApiAnswer answer = agent.call("swarm.backup", Map.of());
        SwarmBackup backup = AnswerPrinter.check(answer).as(SwarmBackup.class);
        target.write(backup.text().orElseThrow());
        AnswerPrinter.check(agent.call("swarm.backup", Map.of("written", true)));
        return print(
            Answers.replaceSecretWithFile(answer, "text", file),
            (doc, colours, now) -> SwarmFormatter.formatBackup(backup, file));
      }
    }
  }

  @Command(
      customSynopsis = "echofield swarm recover FILE [--link URI] [-o json]",
      description = {
        "Takes over a swarm whose base is lost, with the recovery file.",
        "Use it on a member, or on a new machine, which becomes one. This machine can then give",
        "orders, and invite and remove machines. Its broker gets the key of the lost one, so",
        "members reconnect automatically once the old address or DNS name leads here. A standby",
        "keeps its own key too."
      },
      footer = {
        "  echofield swarm recover /media/usb/north-sea.recovery",
        "  echofield swarm remove base            remove the lost machine"
      })
  public static final class Recover extends Subcommand {

    @Parameters(
        paramLabel = "FILE",
        description = "a file from swarm backup, or - for standard input")
    private String file;

    @Option(
        names = "--link",
        paramLabel = "URI",
        description = "a link to the members, as for agent run; may be repeated")
    private List<String> links = new ArrayList<>();

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.print(globals, "take over the swarm with " + file);
      }
      try (AgentCalls agent = globals.agent(SwarmClosing.REQUIREMENT)) {
        String text = SecretText.readFile(globals, file, "recovery file");
        ApiAnswer answer =
            request("swarm.recover")
                .with("text", text)
                .withIf(!links.isEmpty(), "links", JoinCommand.withAbsolutePaths(links))
                .withProgress("recovering")
                .send(agent);
        Optional<String> start = AgentChoice.startCommand(agent);
        return print(
            answer,
            (doc, colours, now) ->
                SwarmFormatter.formatRecovered(doc.as(SwarmRecovered.class), start));
      }
    }
  }
}
