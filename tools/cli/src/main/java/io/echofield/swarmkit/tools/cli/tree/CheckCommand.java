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
  enum Subject {
    HEALTH,
    SWARM,
    LEDGER,
    OUTBOX,
    TASKS
  }

  /** Maximum number of detail lines. Nagios reads 8 kB of a plugin's output. */
  private static final int DETAILS_MAX = 50;

  private static final long REPORT_AGE_SECONDS_MAX = 20;
  private static final List<String> REACHABLE_STATES = List.of("ok", "degraded", "critical");
  private static final String TIMEOUT = "--timeout";
  private static final Map<String, String> LONG_OPTION_BY_SHORT =
      Map.of("-c", "--critical", "-t", TIMEOUT);

  @Parameters(paramLabel = "WHAT", description = "what to check")
  private Subject subject;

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
    if (CommandTree.positionalArguments(words).stream()
        .findFirst()
        .filter(NAME::equals)
        .isEmpty()) {
      return words;
    }
    int command = words.indexOf(NAME);
    List<String> replaced = new ArrayList<>(words.subList(0, command));
    for (String word : words.subList(command, words.size())) {
      String option = LONG_OPTION_BY_SHORT.get(word.substring(0, Math.min(2, word.length())));
      if (option == null) {
        replaced.add(withUnit(replaced.isEmpty() ? "" : replaced.getLast(), word));
      } else {
        replaced.add(option);
        if (word.length() > 2) {
          replaced.add(withUnit(option, word.substring(2)));
        }
      }
    }
    return replaced;
  }

  /**
   * Returns the value of an option. Monitoring systems give a timeout in seconds, without a unit.
   */
  private static String withUnit(String option, String value) {
    return option.equals(TIMEOUT) && value.matches("[0-9]+") ? value + "s" : value;
  }

  @Override
  public Integer call() {
    try {
      result =
          new PluginResult(
              Optional.ofNullable(warningText).map(AlertRange::parse),
              Optional.ofNullable(criticalText).map(AlertRange::parse));
    } catch (IllegalArgumentException e) {
      return reportUnknown(globals, e.getMessage());
    }
    try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING)) {
      Overview overview = AnswerPrinter.check(agent.call("overview", Map.of())).as(Overview.class);
      return switch (subject) {
        case HEALTH -> checkHealth(overview, agent);
        case SWARM -> checkSwarm(overview);
        case LEDGER -> checkLedger(overview);
        case OUTBOX -> checkOutbox(agent);
        case TASKS -> checkTasks(overview, agent);
      };
    } catch (Failure e) {
      if (e.exit() == Exit.USAGE || e.exit() == Exit.CONFIG) {
        return reportUnknown(globals, e.message());
      }
      // Report CRITICAL rather than UNKNOWN, so that monitors alert when the node does not respond.
      return report(State.CRITICAL, e.message());
    }
  }

  private int checkHealth(Overview overview, AgentCalls agent) {
    NodeRow self = self(overview);
    NodeHealth health = AnswerFields.of(agent, "health.show").as(NodeHealth.class);
    String state = self.state();
    State defaultState =
        switch (state) {
          case "critical" -> State.CRITICAL;
          case "degraded" -> State.WARNING;
          default -> State.OK;
        };
    State finalState =
        result.evaluate("score", self.reported().score().orElse(100), "100", defaultState);
    List<String> bad = new ArrayList<>();
    for (ReadingRow reading : health.readings()) {
      String name = reading.name();
      result.addData(name, reading.value() + (name.endsWith("_pct") ? "%" : ""));
      if (!reading.isOk()) {
        bad.add(HealthFormatter.describe(reading));
      }
    }
    String text = self.node() + " is " + state + (bad.isEmpty() ? "" : ": ");
    return report(finalState, text + String.join(", ", bad));
  }

  private static NodeRow self(Overview overview) {
    return overview.nodes().stream().filter(NodeRow::self).findFirst().orElseThrow();
  }

  private int checkSwarm(Overview overview) {
    long needs = overview.needs();

    boolean hasCritical =
        overview.problems().stream()
            .filter(problem -> !problem.byItself())
            .anyMatch(problem -> problem.state().equals("critical"));
    State severity = hasCritical ? State.CRITICAL : State.WARNING;
    State defaultState = needs == 0 ? State.OK : severity;
    State finalState = result.evaluate("needs", needs, "", defaultState);
    overview.counts().forEach(result::addCount);
    Overview.Headline headline = overview.headline();
    int exit = report(finalState, headline.needs() + " " + headline.text());
    // Monitoring systems show extra lines as details. A "|" in them would start performance data.
    for (ProblemRow problem :
        overview.problems().stream().limit(globals.isVerbose() ? DETAILS_MAX : 0).toList()) {
      String line = "[%s, %s] %s".formatted(problem.code(), problem.who(), problem.what());
      globals.terminal().out().println(Table.printable(line.replace('|', '/')));
    }
    return exit;
  }

  private int checkLedger(Overview overview) {
    List<NodeRow> nodes = overview.nodes();
    String own = self(overview).reported().ledger().orElse("");
    // Skip nodes that only other nodes report on, and those that sent nothing lately: such reports
    // may be older than the newest task. A node that lacks tasks sends something every few seconds.
    List<String> others =
        nodes.stream()
            .filter(node -> REACHABLE_STATES.contains(node.state()) && node.via().isEmpty())
            .filter(node -> node.ageS().orElse(0L) <= REPORT_AGE_SECONDS_MAX)
            .filter(node -> !node.reported().ledger().orElse(own).equals(own))
            .map(NodeRow::node)
            .toList();

    return report(
        result.evaluate(
            "differing", others.size(), "", others.isEmpty() ? State.OK : State.WARNING),
        others.isEmpty()
            ? "all reachable nodes have the ledger " + own
            : "the ledger differs on " + String.join(", ", others));
  }

  private int checkOutbox(AgentCalls agent) {
    List<OutboxList.Outbox> links =
        AnswerFields.of(agent, "outbox.list").as(OutboxList.class).links();
    List<OutboxList.Outbox> counted = links.stream().filter(OutboxList.Outbox::counted).toList();
    long pending = counted.stream().mapToLong(OutboxList.Outbox::owed).max().orElse(0);
    long oldest = counted.stream().mapToLong(link -> link.oldestS().orElse(0L)).max().orElse(0);
    State finalState = result.evaluate("owed", pending, "", State.OK);
    result.addData("oldest", oldest + "s;;;0");
    return report(
        finalState, pending == 1 ? "1 entry is pending" : pending + " entries are pending");
  }

  private int checkTasks(Overview overview, AgentCalls agent) {
    ApiAnswer list = agent.call("task.list", Map.of("limit", 1L, "hide_internal", true));
    TaskCounts tasks =
        AnswerFields.of(list)
            .as(TaskList.class)
            .counts()
            .or(overview::tasks)
            .orElseGet(() -> JsonRecords.read(TaskCounts.class, Map.of()));
    long failed = tasks.failed();
    State finalState =
        result.evaluate("failed", failed, "", failed == 0 ? State.OK : State.WARNING);
    result.addCount("open", tasks.open());
    result.addCount("claimed", tasks.claimed());
    result.addCount("running", tasks.running());
    result.addCount("done", tasks.done());
    result.addCount("cancelled", tasks.cancelled());
    String others =
        tasks.underWay().map(count -> count + " under way").orElse(tasks.open() + " open");
    return report(finalState, failed + " failed, " + others);
  }

  private int report(State state, String text) {
    String service = "ECHOFIELD " + subject.name().toUpperCase(Locale.ROOT);
    globals.terminal().out().println(Table.printable(result.line(service, state, text)));
    return state.exit();
  }

  /**
   * Reports wrong usage as monitors expect it: a line on standard output, and the exit code of
   * UNKNOWN.
   */
  static int reportUnknown(Globals globals, String text) {
    String line =
        new PluginResult(Optional.empty(), Optional.empty()).line("ECHOFIELD", State.UNKNOWN, text);
    globals.terminal().out().println(Table.printable(line));
    return State.UNKNOWN.exit();
  }
}
