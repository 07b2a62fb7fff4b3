package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.OutboxList;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.api.task.TaskCounts;
import io.echofield.swarmkit.api.task.TaskList;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.doctor.AlertRange;
import io.echofield.swarmkit.tools.doctor.PluginResult;
import io.echofield.swarmkit.tools.doctor.PluginResult.State;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.HealthFormatter;
import io.echofield.swarmkit.tools.show.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield check health|swarm|ledger|outbox|tasks [-w RANGE] [-c RANGE]",
    description = {
      "A plugin for Nagios, Icinga and others: one line, and an exit code.",
      "  health   the score of this node, 0 to 100",
      "  swarm    problems that need attention; -v lists them",
      "  ledger   reachable nodes whose ledger differs",
      "  outbox   pending entries",
      "  tasks    failed tasks",
      "  RANGE    acceptable values: 10, 10:, ~:10 or 10:20; @ inverts the range"
    },
    footerHeading =
        "%nExit code 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN. Here -c means --critical, and%n"
            + "-t means --timeout in seconds; the configuration file is --config.%n%nExamples%n",
    footer = {
      "  echofield check health",
      "  echofield check health -w 80: -c 50:      alert if the score is lower",
      "  echofield check outbox -w 100 -c 1000     alert if more are pending"
    })
final class CheckCommand extends Subcommand {
  static final String NAME = "check";

  /** Things to check. */
  enum What {
    HEALTH,
    SWARM,
    LEDGER,
    OUTBOX,
    TASKS
  }

  /** Maximum number of detail lines. Nagios reads 8 kB of a plugin's output. */
  private static final int DETAILS_MAX = 50;

  private static final long LATELY_SECONDS = 20;
  private static final List<String> REACHABLE = List.of("ok", "degraded", "critical");
  private static final String TIMEOUT = "--timeout";
  private static final Map<String, String> OF_PLUGINS = Map.of("-c", "--critical", "-t", TIMEOUT);

  @Parameters(paramLabel = "WHAT", description = "what to check")
  private What what;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "RANGE",
      description = "range outside which the result is WARNING")
  private String warningText;

  @Option(
      names = "--critical",
      paramLabel = "RANGE",
      description = "range outside which the result is CRITICAL")
  private String criticalText;

  private PluginResult result;

  /**
   * Translates the standard plugin options -c and -t to long options, because other commands use
   * those letters differently.
   */
  static List<String> replaceShortOptions(List<String> words) {
    if (CommandTree.words(words).stream().findFirst().filter(NAME::equals).isEmpty()) {
      return words;
    }
    int command = words.indexOf(NAME);
    List<String> replaced = new ArrayList<>(words.subList(0, command));
    for (String word : words.subList(command, words.size())) {
      String option = OF_PLUGINS.get(word.substring(0, Math.min(2, word.length())));
      if (option == null) {
        boolean seconds =
            !replaced.isEmpty()
                && replaced.get(replaced.size() - 1).equals(TIMEOUT)
                && word.matches("[0-9]+");
        replaced.add(seconds ? word + "s" : word);
      } else {
        replaced.add(option);
        if (word.length() > 2) {
          replaced.add(word.substring(2));
        }
      }
    }
    return replaced;
  }

  @Override
  public Integer call() {
    try {
      result =
          new PluginResult(
              Optional.ofNullable(warningText).map(AlertRange::parse),
              Optional.ofNullable(criticalText).map(AlertRange::parse));
    } catch (IllegalArgumentException e) {
      return unknown(globals, e.getMessage());
    }
    try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING)) {
      Overview overview = AnswerPrinter.check(agent.call("overview", Map.of())).as(Overview.class);
      return switch (what) {
        case HEALTH -> health(overview, agent);
        case SWARM -> swarm(overview);
        case LEDGER -> ledger(overview);
        case OUTBOX -> outbox(overview, agent);
        case TASKS -> tasks(overview, agent);
      };
    } catch (Failure e) {
      if (e.exit() == Exit.USAGE || e.exit() == Exit.CONFIG) {
        return unknown(globals, e.what());
      }
      // Report CRITICAL rather than UNKNOWN, so that monitors alert when the node does not respond.
      return say(State.CRITICAL, e.what());
    }
  }

  private int health(Overview overview, AgentCalls agent) {
    NodeRow self = self(overview);
    NodeHealth health = AnswerFields.of(agent, "health.show").as(NodeHealth.class);
    String state = self.state();
    State usual =
        switch (state) {
          case "critical" -> State.CRITICAL;
          case "degraded" -> State.WARNING;
          default -> State.OK;
        };
    State judged = result.judge("score", self.reported().score().orElse(100), "100", usual);
    List<String> bad = new ArrayList<>();
    for (ReadingRow reading : health.readings()) {
      String name = reading.name();
      result.data(name, reading.value() + (name.endsWith("_pct") ? "%" : ""));
      if (!reading.isOk()) {
        bad.add(HealthFormatter.clause(reading));
      }
    }
    String text = self.node() + " is " + state + (bad.isEmpty() ? "" : ": ");
    return say(judged, text + String.join(", ", bad));
  }

  private static NodeRow self(Overview overview) {
    return overview.nodes().stream().filter(NodeRow::self).findFirst().orElseThrow();
  }

  private int swarm(Overview overview) {
    long needs = overview.needs();

    boolean worst =
        overview.problems().stream()
            .filter(problem -> !problem.byItself())
            .anyMatch(problem -> problem.state().equals("critical"));
    State severity = worst ? State.CRITICAL : State.WARNING;
    State usual = needs == 0 ? State.OK : severity;
    State judged = result.judge("needs", needs, "", usual);
    overview.counts().forEach(result::count);
    Overview.Headline headline = overview.headline();
    int exit = say(judged, headline.needs() + " " + headline.text());
    // Monitors show further lines as details; a bar in them would start performance data.
    for (ProblemRow problem :
        overview.problems().stream().limit(globals.isVerbose() ? DETAILS_MAX : 0).toList()) {
      String line = "[%s, %s] %s".formatted(problem.code(), problem.who(), problem.what());
      globals.terminal().out().println(Table.printable(line.replace('|', '/')));
    }
    return exit;
  }

  private int ledger(Overview overview) {
    List<NodeRow> nodes = overview.nodes();
    String own = self(overview).reported().ledger().orElse("");
    // Skip nodes that only other nodes report on, and those that sent nothing lately: such reports
    // may be older than the newest task. A node that lacks tasks sends something every few seconds.
    List<String> others =
        nodes.stream()
            .filter(node -> REACHABLE.contains(node.state()) && node.via().isEmpty())
            .filter(node -> node.ageS().orElse(0L) <= LATELY_SECONDS)
            .filter(node -> !node.reported().ledger().orElse(own).equals(own))
            .map(NodeRow::node)
            .toList();

    return say(
        result.judge("differing", others.size(), "", others.isEmpty() ? State.OK : State.WARNING),
        others.isEmpty()
            ? "all reachable nodes have the ledger " + own
            : "the ledger differs on " + String.join(", ", others));
  }

  private int outbox(Overview overview, AgentCalls agent) {
    long owed = overview.owed();
    long oldest =
        AnswerFields.of(agent, "outbox.list").as(OutboxList.class).links().stream()
            .mapToLong(link -> link.oldestS().orElse(0L))
            .max()
            .orElse(0);
    State judged = result.judge("owed", owed, "", State.OK);
    result.data("oldest", oldest + "s;;;0");
    return say(judged, owed == 1 ? "1 entry is pending" : owed + " entries are pending");
  }

  private int tasks(Overview overview, AgentCalls agent) {
    ApiAnswer list = agent.call("task.list", Map.of("limit", 1L, "hide_internal", true));
    TaskCounts tasks =
        AnswerFields.of(list)
            .as(TaskList.class)
            .counts()
            .or(overview::tasks)
            .orElseGet(() -> JsonRecords.read(TaskCounts.class, Map.of()));
    long failed = tasks.failed();
    State judged = result.judge("failed", failed, "", failed == 0 ? State.OK : State.WARNING);
    result.count("open", tasks.open());
    result.count("claimed", tasks.claimed());
    result.count("running", tasks.running());
    result.count("done", tasks.done());
    result.count("cancelled", tasks.cancelled());
    String others =
        tasks.underWay().map(count -> count + " under way").orElse(tasks.open() + " open");
    return say(judged, failed + " failed, " + others);
  }

  private int say(State state, String text) {
    String service = "ECHOFIELD " + what.name().toUpperCase(Locale.ROOT);
    globals.terminal().out().println(Table.printable(result.line(service, state, text)));
    return state.exit();
  }

  /**
   * Reports wrong usage as monitors expect it: a line on standard output, and the exit code of
   * UNKNOWN.
   */
  static int unknown(Globals globals, String text) {
    String line =
        new PluginResult(Optional.empty(), Optional.empty()).line("ECHOFIELD", State.UNKNOWN, text);
    globals.terminal().out().println(Table.printable(line));
    return State.UNKNOWN.exit();
  }
}
