package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.sim.BuiltInScenarios;
import io.echofield.swarmkit.tools.sim.Scenario;
import io.echofield.swarmkit.tools.sim.ScenarioException;
import io.echofield.swarmkit.tools.sim.SimRun;
import io.echofield.swarmkit.tools.sim.Violation;
import io.echofield.swarmkit.tools.sim.check.Checkers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replay",
    customSynopsis = {
      "echofield sim replay SEED [--nodes A..B] [--ops N] [--statements]",
      "       echofield sim replay SCENARIO|FILE [--seed N] [--statements]"
    },
    description = {
      "Runs a random schedule or a scenario again, and logs it step by step.",
      "",
      "Lines with > show the statements. The last lines have the traffic of each cell and a hash over",
      "all deliveries, which is the same in every run of a seed."
    },
    footerHeading = "%nExit code 0 if every invariant held, 1 if not.%n%nExamples%n",
    footer = {
      "  echofield sim replay 7                  the log of seed 7",
      "  echofield sim replay 7 --statements     its statements, as a file for sim run",
      "  echofield sim replay any-taker          a scenario from sim list"
    })
final class SimReplayCommand implements Callable<Integer> {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+");
  private static final String HELP = "see echofield sim replay --help";

  private final Globals globals;

  @Parameters(
      index = "0",
      paramLabel = "SEED|SCENARIO",
      description = "seed of a schedule, or a scenario: a name from sim list or a file")
  private String seedOrScenario;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "seed for a scenario (default: its own, or 1)")
  private Long seed;

  @Mixin private final SimSizes sizes = new SimSizes();

  @Option(names = "--statements", description = "print the statements instead of running them")
  private boolean statements;

  SimReplayCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Scenario scenario = scenario();
    if (statements) {
      return print(scenario);
    }
    try {
      return print(
          scenario, BuiltInScenarios.runLogged(scenario, SimRun.withRealKeys(Checkers::all)));
    } catch (ScenarioException e) {
      throw NamedScenario.invalidScenario(e);
    }
  }

  private Scenario scenario() {
    if (NUMBER.matcher(seedOrScenario).matches()) {
      if (seed != null) {
        throw usage(
            "--seed is only for scenarios; this is already the seed of a schedule: "
                + seedOrScenario);
      }
      sizes.check();
      return sizes.schedule(seedOf(seedOrScenario));
    }
    if (sizes.hasNodes() || sizes.hasOperations()) {
      throw usage("--ops and --nodes cannot be used with a scenario");
    }
    Scenario scenario = NamedScenario.read(seedOrScenario);
    return seed == null ? scenario : scenario.withSeed(seed);
  }

  private static long seedOf(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      throw new Failure(Exit.USAGE, "the seed must fit into 64 bits, but was " + digits, HELP, e);
    }
  }

  private int print(Scenario scenario, BuiltInScenarios.LoggedRun run) {
    List<String> violations = run.result().violations().stream().map(Violation::line).toList();
    Map<String, Object> document = document("replay", scenario);
    document.put("trace", run.result().trace());
    document.put("violations", violations);
    document.put("log", run.log());
    List<String> lines = new ArrayList<>(run.log());
    lines.addAll(violations);
    int exit = run.result().passed() ? Exit.OK : Exit.FAILED;
    return AnswerPrinter.print(
        globals, new ApiAnswer(exit, document), "log", (doc, colours, now) -> lines);
  }

  private int print(Scenario scenario) {
    List<String> schedule = scenario.text().lines().toList();
    Map<String, Object> document = document("schedule", scenario);
    document.put("statements", schedule);
    return AnswerPrinter.print(
        globals, new ApiAnswer(Exit.OK, document), "statements", (doc, colours, now) -> schedule);
  }

  private static Map<String, Object> document(String schema, Scenario scenario) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", "echofield.sim." + schema + "/1");
    document.put("scenario", scenario.name());
    document.put("seed", scenario.seed());
    return document;
  }

  private static Failure usage(String seedOrScenario) {
    return new Failure(Exit.USAGE, seedOrScenario, HELP);
  }
}
