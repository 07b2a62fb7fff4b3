package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.ProgressLine;
import io.echofield.swarmkit.tools.show.SyncFormatter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that exchange entries now or through removable disks. */
public final class SyncCommands {
  private SyncCommands() {}

  @Command(
      customSynopsis = "echofield sync now [-o json]",
      description = {
        "Reconciles with every reachable node now, and looks for a mounted USB drive.",
        "Nodes do this automatically; the command only saves the wait for the next beacon."
      },
      footer = "  echofield sync now")
  public static final class Now extends Subcommand {
    @Override
    public Integer call() {
      return request("sync.now").print((doc, colours, now) -> SyncFormatter.formatSyncNow(doc));
    }
  }

  @Command(
      customSynopsis = "echofield sync inbox [DIR | --wait] [-o json|jsonl]",
      description = {
        "Syncs through removable disks that are mounted at a folder.",
        "While one is mounted, the agent imports what other nodes left there and adds the entries",
        "and files that it lacks, as far as they fit. An empty new disk is used without confirmation. Nothing is written",
        "while no disk is mounted. Without DIR, the command lists these folders and says when you",
        "can unplug a disk."
      },
      footerHeading =
          "%nThe node keeps using the folder after a restart."
              + "%nThe list exits with 0 if every mounted disk can be unplugged, and with 2 if one"
              + "%nis still needed or unusable, or if no agent runs. With --wait, it also exits with"
              + "%n2 if no disk is mounted.%n%nExamples%n",
      footer = {
        "  echofield sync inbox /media/usb",
        "  echofield sync inbox --wait && umount /media/usb",
        "  echofield link remove usb"
      })
  public static final class Inbox extends Subcommand {
    private static final long POLL_MILLIS = 200;

    @Parameters(
        paramLabel = "DIR",
        arity = "0..1",
        description = "the folder where disks are mounted")
    private Path folder;

    @Option(
        names = "--wait",
        description =
            "wait until the mounted disks are read and written, and have the collected files that are settling now")
    private boolean waits;

    @Override
    public Integer call() {
      if (folder == null) {
        try (AgentCalls agent = globals.agent()) {
          ApiAnswer answer = waits ? awaitDrives(agent) : agent.call("sync.inboxes", Map.of());
          int exit = print(answer, "links", SyncFormatter::inboxes);
          if (exit != Exit.OK) {
            return exit;
          }
          boolean isMissing = waits && linksIn("up", answer).isEmpty();
          return canUnplugAll(answer) && !isMissing ? Exit.OK : Exit.DEGRADED;
        }
      }
      if (waits) {
        throw new Failure(
            Exit.USAGE,
            "--wait takes no folder",
            "add the folder first, then run: echofield sync inbox --wait");
      }
      Path mountPoint = folder.toAbsolutePath().normalize();
      if (globals.isDryRun()) {
        return DryRun.print(globals, "exchange entries through USB drives at " + mountPoint);
      }
      try (AgentCalls agent = globals.agent()) {
        ApiAnswer answer = agent.call("sync.inbox", Map.of("folder", mountPoint.toString()));
        Optional<String> start = AgentChoice.startCommand(agent);
        return print(answer, (doc, colours, now) -> SyncFormatter.inbox(doc, start));
      }
    }

    /**
     * Returns whether every disk can be unplugged, so that a script can unmount them after this
     * command.
     */
    private static boolean canUnplugAll(ApiAnswer answer) {
      return answer.rows("links").stream()
          .map(link -> String.valueOf(link.get("state")))
          .allMatch(state -> state.equals("up") || state.equals("away"));
    }

    private ApiAnswer awaitDrives(AgentCalls agent) {
      long startNanos = System.nanoTime();
      ApiAnswer answer = agent.call("sync.inboxes", Map.of("settle", true));
      if (answer.exit() == Exit.USAGE) {
        // An agent of 0.3.0 runs until its restart, and does not know the argument.
        answer = agent.call("sync.inboxes", Map.of());
      }
      try (ProgressLine line = ProgressDisplay.line(globals)) {
        for (List<String> busy = linksIn("connecting", answer);
            !busy.isEmpty();
            busy = linksIn("connecting", answer)) {
          line.showElapsed(
              "copying; do not remove the drive",
              TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
          Thread.sleep(POLL_MILLIS);
          answer = agent.call("sync.inboxes", Map.of("continued", true));
          if (linksIn("away", answer).stream().anyMatch(busy::contains)) {
            throw new Failure(
                Exit.DEGRADED,
                "the drive was removed too early",
                "mount it again; the copy then continues");
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // The last answer says that the drive is still needed.
      }
      return answer;
    }

    private static List<String> linksIn(String state, ApiAnswer answer) {
      return AnswerFields.of(answer).docs("links").stream()
          .filter(link -> link.text("state").equals(state))
          .map(link -> link.text("name"))
          .toList();
    }
  }
}
