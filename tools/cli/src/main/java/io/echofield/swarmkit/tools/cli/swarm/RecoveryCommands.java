package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.NewFile;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.SecretText;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that prepare for and handle the loss of the machine that manages the members. */
public final class RecoveryCommands {
  private RecoveryCommands() {}

  @Command(
      customSynopsis = "echofield swarm backup FILE [-o json]",
      description = {
        "Writes the recovery file of this closed swarm.",
        "If this machine is lost, any member can use the file to invite and remove machines. Keep",
        "the file on another machine, and treat it like a master key: whoever has it decides who",
        "is a member. Only its owner can read it."
      },
      footer = {
        "  echofield swarm backup /media/usb/north-sea.recovery",
        "  echofield swarm recover /media/usb/north-sea.recovery   on another member"
      })
  public static final class Backup extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "file to write; must not exist yet")
    private Path file;

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.say(globals, "write the recovery file to " + file);
      }
      try (AgentCalls agent = globals.agent();
          NewFile target = NewFile.at(file, SecretText.BYTES_MAX)) {
        ApiAnswer answer = agent.call("swarm.backup", Map.of());
        AnswerPrinter.check(answer);
        target.write(answer.text("text"));
        AnswerPrinter.check(agent.call("swarm.backup", Map.of("written", true)));
        Map<String, Object> document = new LinkedHashMap<>(answer.document());
        document.remove("text");
        document.put("file", file.toString());
        return print(
            new ApiAnswer(Exit.OK, document), (doc, colours, now) -> SwarmFormatter.backedUp(doc));
      }
    }
  }

  @Command(
      customSynopsis = "echofield swarm recover FILE [-o json]",
      description = {
        "Lets this member invite and remove machines, with the recovery file.",
        "Use it on a member when the machine that managed the members is lost."
      },
      footer = {
        "  echofield swarm recover /media/usb/north-sea.recovery",
        "  echofield swarm remove base            the machine that is lost"
      })
  public static final class Recover extends Subcommand {

    @Parameters(
        paramLabel = "FILE",
        description = "a file from swarm backup, or - for standard input")
    private String file;

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.say(globals, "take over the swarm with " + file);
      }
      try (AgentCalls agent = globals.agent(AgentRequirement.RESTART)) {
        String text = SecretText.file(globals, file, "recovery file");
        ApiAnswer answer =
            ProgressDisplay.call(
                globals, agent, "swarm.recover", Map.of("text", text), "recovering");
        return print(answer, (doc, colours, now) -> SwarmFormatter.recovered(doc));
      }
    }
  }
}
