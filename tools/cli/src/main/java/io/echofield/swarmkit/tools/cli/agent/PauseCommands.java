package io.echofield.swarmkit.tools.cli.agent;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.pause.SwarmPaused;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.MachineOptions;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.PauseFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands that pause and resume nodes. */
public final class PauseCommands {
  private PauseCommands() {}

  /** Returns exit code 1 if a machine has refused, and 2 if one has not answered. */
  private static ApiAnswer withExitCode(ApiAnswer answer) {
    List<String> states =
        AnswerFields.of(answer).docs("machines").stream().map(one -> one.text("state")).toList();
    if (states.stream().allMatch("applied"::equals)) {
      return answer;
    }
    return new ApiAnswer(
        states.contains("refused") ? Exit.FAILED : Exit.DEGRADED, answer.document());
  }

  /** The options that set the duration and reason of a pause. */
  private static final class PauseOptions {
    @Option(
        names = "--for",
        paramLabel = "TIME",
        description = "duration, such as 45m, 2h or 1d (default: until resumed)")
    private Duration duration;

    @Option(
        names = "--reason",
        paramLabel = "TEXT",
        description = "reason for the pause, shown on all nodes")
    private String reason;

    AgentRequest addTo(AgentRequest request) {
      if (duration != null) {
        // The ledger stores whole seconds. Round up, or a short pause would already be over.
        Instant end = Instant.now().plus(duration).plusMillis(999).truncatedTo(ChronoUnit.SECONDS);
        request.with("until", end.toString());
      }
      return request.with("reason", reason);
    }

    /** Formats the duration, such as {@code for 2 h}; empty for an indefinite pause. */
    String formatDuration() {
      return duration == null ? "" : " for " + Spans.exact(duration.toMillis());
    }

    /**
     * Formats the duration and end, such as {@code for 2 h, until 18:00}; empty for an indefinite
     * pause.
     */
    String formatEnd(String time) {
      if (time.isEmpty()) {
        return "";
      }
      Instant end = Instant.parse(time);
      return formatDuration()
          + ", until "
          + ReturnTimeFormat.text(end, Instant.now(), ZoneId.systemDefault());
    }
  }

  @Command(
      customSynopsis = {
        "echofield agent pause [--for TIME] [--reason TEXT] [--service NAME]",
        "                           [--on NODE | --all] [--label KEY=VALUE]"
      },
      description = {
        "Keeps this node from starting actions, for example during maintenance.",
        "It still checks its health and exchanges tasks with its peers. An action that is running",
        "ends normally. The node stays paused after a restart. With --for, the pause",
        "ends automatically, and suppresses silence and health alerts for the node until then.",
        "Operators can pause other machines; exit code 2 if some have not answered yet."
      },
      footer = {
        "  echofield agent pause --for 2h --reason \"new pump\"",
        "  echofield agent pause --for 30m --service web    only the service web",
        "  echofield agent pause --for 2h --on 'van-*'",
      })
  public static final class PauseAgent extends Subcommand {
    @Mixin private PauseOptions pauseOptions;

    @Option(
        names = "--service",
        paramLabel = "NAME",
        description = "pause only the check of this service, and the rules that use its readings")
    private String service;

    @Mixin private MachineOptions machines;

    @Override
    public Integer call() {
      AgentRequest request = pauseOptions.addTo(request("agent.pause")).with("service", service);
      if (machines.isGiven()) {
        return machines.print(
            globals,
            request.mapAnswer(PauseCommands::withExitCode),
            "keep %s from starting actions" + pauseOptions.formatDuration(),
            "machines",
            (doc, colours, now) ->
                doc.has("machines")
                    ? PauseFormatter.machines(
                        doc, "paused" + pauseOptions.formatEnd(doc.text("until")), colours)
                    : formatResult(doc));
      }
      return request
          .withDryRunText("keep this node from starting actions" + pauseOptions.formatDuration())
          .print((doc, colours, now) -> formatResult(doc));
    }

    private List<String> formatResult(AnswerFields answer) {
      String what =
          answer.has("service")
              ? answer.text("node") + " will not start repairs of " + answer.text("service")
              : answer.text("node") + " will not start new actions";
      return List.of(
          what + pauseOptions.formatEnd(answer.text("until")),
          "to undo this: echofield agent resume"
              + (answer.has("service") ? " --service " + answer.text("service") : ""));
    }
  }

  @Command(
      customSynopsis = {
        "echofield agent resume [--service NAME]",
        "                            [--on NODE | --all] [--label KEY=VALUE]"
      },
      description = {
        "Lets a paused node start actions again, and ends the pauses of its services.",
        "Waiting tasks run then, unless they expired or were cancelled.",
        "On other machines it ends only pauses that an operator began with --on or --all."
      },
      footer = {"  echofield agent resume -n node-a", "  echofield agent resume --all"})
  public static final class ResumeAgent extends Subcommand {
    @Option(
        names = "--service",
        paramLabel = "NAME",
        description = "end only the pause of this service")
    private String service;

    @Mixin private MachineOptions machines;

    @Override
    public Integer call() {
      AgentRequest request = request("agent.resume").with("service", service);
      if (machines.isGiven()) {
        return machines.print(
            globals,
            request.mapAnswer(PauseCommands::withExitCode),
            "let %s start actions again",
            "machines",
            (doc, colours, now) ->
                doc.has("machines")
                    ? PauseFormatter.machines(doc, "resumed", colours)
                    : List.of(formatResult(doc)));
      }
      return request
          .withDryRunText("let this node start actions again")
          .print((doc, colours, now) -> List.of(formatResult(doc)));
    }

    private static String formatResult(AnswerFields answer) {
      if (answer.has("service")) {
        return answer.text("node") + " may repair " + answer.text("service");
      }
      return answer.flag("swarm_paused")
          ? answer.text("node") + " is not paused itself, but its swarm is; see: echofield status"
          : answer.text("node") + " may start actions";
    }
  }

  @Command(
      customSynopsis = "echofield swarm pause [--for TIME] [--reason TEXT]",
      description = {
        "Keeps all members from starting actions that change something.",
        "They still check their health, send alerts and exchange tasks. Each member pauses as",
        "soon as the order reaches it over a link. Only the node that manages the members can",
        "give the order. With --for, that node also ends the pause. If it is offline",
        "then, the pause lasts until it is back."
      },
      footer = "  echofield swarm pause --for 2h --reason \"new router\"")
  public static final class PauseSwarm extends Subcommand {
    @Mixin private PauseOptions pauseOptions;

    @Override
    public Integer call() {
      return pauseOptions
          .addTo(request("swarm.pause"))
          .withDryRunText("keep all members from starting actions" + pauseOptions.formatDuration())
          .print((doc, colours, now) -> formatResult(doc.as(SwarmPaused.class)));
    }

    private List<String> formatResult(SwarmPaused answer) {
      return List.of(
          "the swarm is paused" + pauseOptions.formatEnd(answer.until().orElse("")),
          "to undo this: echofield swarm resume");
    }
  }

  @Command(
      customSynopsis = "echofield swarm resume",
      description = {
        "Lets the members of a paused swarm start actions again.",
        "Waiting tasks run then, unless they expired or were cancelled."
      },
      footer = "  echofield swarm resume")
  public static final class ResumeSwarm extends Subcommand {
    @Override
    public Integer call() {
      String done = "the swarm is not paused; each member resumes as soon as this reaches it";
      return request("swarm.resume")
          .withDryRunText("let all members start actions again")
          .print((doc, colours, now) -> List.of(done));
    }
  }
}
