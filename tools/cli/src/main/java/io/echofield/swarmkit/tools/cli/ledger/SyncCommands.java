package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.feature.carry.CarryModule;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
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
import java.util.UUID;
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
      customSynopsis = "echofield sync inbox [DIR [--once] | --wait] [-o json|jsonl]",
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
              + "%n2 if no disk is mounted. With --once, it exits with 0 if everything fitted,"
              + "%nwith 2 if not, and with 1 if the disk could not be filled.%n%nExamples%n",
      footer = {
        "  echofield sync inbox /media/usb",
        "  echofield sync inbox --wait && umount /media/usb",
        "  echofield link remove usb"
      })
  public static final class Inbox extends Subcommand {
    private static final long POLL_MILLIS = 200;
    private static final String COPYING = "copying; do not remove the drive";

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

    @Option(
        names = "--once",
        description =
            "fill the disk at DIR as if it had been plugged in, and do not keep the folder; needs"
                + " the consent drives")
    private boolean once;

    @Override
    public Integer call() {
      if (once) {
        if (folder == null) {
          throw new Failure(Exit.USAGE, "--once needs a folder", "echofield sync inbox DIR --once");
        }
        return fillOnce(folder.toAbsolutePath().normalize());
      }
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

    private int fillOnce(Path mountPoint) {
      if (globals.isDryRun()) {
        // Root asks this before it mounts a drive, so the files answer and not the agent.
        if (!AgentChoice.selectedSettings(globals).settings().features().get(CarryModule.DRIVES)) {
          throw new Failure(
              Exit.DENIED, "this machine does not accept drives", "echofield config accept drives");
        }
        return DryRun.print(globals, "fill the drive at " + mountPoint);
      }
      Map<String, Object> visit =
          Map.of("folder", mountPoint.toString(), "id", UUID.randomUUID().toString());
      long startNanos = System.nanoTime();
      ApiAnswer answer;
      try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING);
          ProgressLine line = ProgressDisplay.line(globals)) {
        do {
          line.showElapsed(COPYING, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
          answer = agent.call("sync.visit", visit);
        } while (!answer.isError() && answer.text("state").equals("copying"));
      }
      int exit = print(answer, (doc, colours, now) -> SyncFormatter.visit(doc));
      if (exit != Exit.OK) {
        return exit;
      }
      return switch (answer.text("state")) {
        case "done" -> Exit.OK;
        case "full" -> Exit.DEGRADED;
        default -> Exit.FAILED;
      };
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
      try (ProgressLine line = ProgressDisplay.line(globals)) {
        for (List<String> busy = linksIn("connecting", answer);
            !busy.isEmpty();
            busy = linksIn("connecting", answer)) {
          line.showElapsed(COPYING, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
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
