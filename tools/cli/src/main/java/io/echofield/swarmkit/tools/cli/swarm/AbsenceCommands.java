package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.PointInTime;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AnswerFormatter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.MachineOptions;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AlertFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that suppress alerts by declaring a machine away or acknowledging a problem. */
public final class AbsenceCommands {
  private static final Duration DEFAULT_DURATION = Duration.ofDays(7);

  /** Maximum length of an absence: 10 years. Anything longer is probably a mistyped year. */
  private static final Duration DURATION_MAX = Duration.ofDays(3_653);

  private AbsenceCommands() {}

  /** Base class for commands that select machines by the parameter NODE or by options. */
  abstract static class MachinesCommand extends Subcommand {
    @Mixin MachineOptions machines;

    /**
     * Creates the request. For a single machine, uses the {@code node} argument, which gets the
     * answer for one machine.
     */
    AgentRequest newRequest(String call) {
      return request(call).withIf(machines.isOne(), "node", machines.names());
    }

    int send(AgentRequest request, String dryRunText, String listField, AnswerFormatter formatter) {
      return machines.isOne()
          ? request
              .withDryRunText(dryRunText.replace("%s", machines.names()))
              .print(listField, formatter)
          : machines.print(globals, request, dryRunText, listField, formatter);
    }

    /**
     * Adds the parameter NODE, if not null, to the selection. Returns the name to use in suggested
     * commands.
     */
    String selectMachines(String node) {
      if (node != null) {
        machines.add(node);
      } else if (!machines.isGiven()) {
        throw new Failure(
            Exit.USAGE,
            "specify a machine, or use --all, --on or --label",
            "see their names: echofield node list");
      }
      return machines.isOne() ? machines.names() : "NODE";
    }
  }

  /** A command whose only parameter is NODE. */
  abstract static class NodeCommand extends MachinesCommand {
    @Parameters(
        paramLabel = "NODE",
        arity = "0..1",
        description = "a name from node list; short for --on NODE")
    String node;
  }

  /**
   * Parses {@code --until}; null selects the default. {@code undoAdvice} is the advice for a time
   * in the past.
   */
  private static Instant parseUntil(String text, String node, String undoAdvice) {
    ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
    if (text == null) {
      return now.plus(DEFAULT_DURATION).toInstant();
    }
    Instant found =
        PointInTime.parse(text, now)
            .orElseThrow(() ->
                new Failure(
                    Exit.USAGE,
                    "--until: \"" + text + "\" is not a time",
                    PointInTime.advice(text)));
    String exact = ReturnTimeFormat.formatFull(found, now.getZone());
    if (!found.isAfter(now.toInstant())) {
      throw new Failure(
          Exit.USAGE, "--until: " + exact + " is in the past", "give a later time; " + undoAdvice);
    } else if (found.isAfter(now.toInstant().plus(DURATION_MAX))) {
      throw new Failure(
          Exit.USAGE,
          "--until: " + exact + " is more than 10 years away",
          "if " + node + " is gone for good: echofield node forget " + node);
    }
    return found;
  }

  @Command(
      customSynopsis = "echofield node away NODE | --all | --label KEY=VALUE [--until TIME]",
      description = {
        "Declares a machine away, so that its silence raises no alert.",
        "An alert is sent if it is not back in time. In a closed swarm, only the machine",
        "itself and operators can declare it away.",
        "Times are in this machine's time zone. A day without a time means 23:59; \"monday\""
            + " is the",
        "next Monday."
      },
      footer = {
        "  echofield node away van-2                       for 7 days",
        "  echofield node away van-2 --until monday",
        "  echofield node away 'van-*' --until monday",
        "  echofield node away van-2 --until \"fri 18:00\"   or 18:00, tomorrow, 12h, 3d",
        "  echofield node away van-2 --until 2026-12-24    or 2026-12-24T18:00"
      })
  public static final class Away extends NodeCommand {
    @Option(
        names = "--until",
        paramLabel = "TIME",
        description = "when it should be back (default: in 7 days)")
    private String until;

    @Override
    public Integer call() {
      String name = selectMachines(node);
      Instant time =
          parseUntil(until, name, "if " + name + " is back: echofield node back " + name);
      return send(
          newRequest("node.away").with("until", time.toString()),
          "declare %s away until " + ReturnTimeFormat.formatFull(time, ZoneId.systemDefault()),
          "",
          AlertFormatter::formatAway);
    }
  }

  @Command(
      customSynopsis = "echofield node back NODE | --all | --label KEY=VALUE",
      description = {
        "Ends the absence of a machine, so that its silence raises alerts again.",
        "Use it when a machine is back before the time that was given to \"node away\"."
      },
      footer = "  echofield node back van-2")
  public static final class Back extends NodeCommand {
    @Override
    public Integer call() {
      var _ = selectMachines(node);
      return send(
          newRequest("node.back"),
          "end the absence of %s",
          "",
          (doc, colours, now) -> AlertFormatter.formatBack(doc));
    }
  }

  @Command(
      customSynopsis = "echofield ack NODE [PROBLEM] [--until TIME] [--reason TEXT] [--undo]",
      description = {
        "Acknowledges a problem, which silences it for a while.",
        "All machines omit it from the headline and send no alerts for it until that time,"
            + " until it",
        "gets worse, or until it is resolved. A problem that several machines share is"
            + " acknowledged for all of them. In a",
        "closed swarm, only the machine itself and operators can acknowledge it.",
        "A problem about files that collect has lost ends for good; a further loss raises it again."
      },
      footer = {
        "  echofield ack van-2 --until friday        all current problems of van-2",
        "  echofield ack van-2 battery_pct --reason \"new battery is ordered\"",
        "  echofield ack --all disk_pct              one problem on all machines",
        "  echofield ack van-2 --undo                remove the acknowledgement"
      })
  public static final class Ack extends MachinesCommand {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "NODE",
        description = "a name from node list; omit with --all, --on or --label")
    private String node;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "PROBLEM",
        description = "a reading, or \"about\" or \"code\" in status -o json (default: all)")
    private String problemName;

    @Option(
        names = "--until",
        paramLabel = "TIME",
        description = "friday, 18:00, 3d or 2026-12-24 (default: in 7 days)")
    private String until;

    @Option(names = "--reason", paramLabel = "TEXT", description = "a note for other users")
    private String reason;

    @Option(names = "--undo", description = "remove the acknowledgement")
    private boolean undo;

    @Override
    public Integer call() {
      if (undo && (until != null || reason != null)) {
        throw new Failure(
            Exit.USAGE, "--undo cannot be used with --until or --reason", "omit them");
      }
      boolean onlyProblem = machines.isGiven() && problemName == null;
      String problem = onlyProblem ? node : problemName;
      String name = selectMachines(onlyProblem ? null : node);
      Instant time = parseUntil(until, name, "to undo it: echofield ack " + name + " --undo");
      String what = (problem == null ? "the problems" : problem) + " of %s";
      String dryRunText =
          undo
              ? "remove the acknowledgement of " + what
              : "acknowledge "
                  + what
                  + " until "
                  + ReturnTimeFormat.formatFull(time, ZoneId.systemDefault());
      AgentRequest request =
          newRequest("ack")
              .with("until", time.toString())
              .with("undo", undo)
              .with("about", problem)
              .with("reason", reason);
      return send(
          request,
          dryRunText,
          "problems",
          (doc, colours, now) -> AlertFormatter.formatAcknowledged(doc, colours));
    }
  }
}
