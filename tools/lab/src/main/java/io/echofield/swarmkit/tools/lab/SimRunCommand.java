package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.demo.ReportFile;
import io.echofield.swarmkit.tools.sim.CellsRun;
import io.echofield.swarmkit.tools.sim.ClaimSchedule;
import io.echofield.swarmkit.tools.sim.HealingSchedule;
import io.echofield.swarmkit.tools.sim.RemovalsRun;
import io.echofield.swarmkit.tools.sim.RunRecorder;
import io.echofield.swarmkit.tools.sim.Scenario;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;
import io.echofield.swarmkit.tools.sim.ScenarioException;
import io.echofield.swarmkit.tools.sim.SeedRunner;
import io.echofield.swarmkit.tools.sim.SimRun;
import io.echofield.swarmkit.tools.sim.alert.AlertSchedule;
import io.echofield.swarmkit.tools.sim.check.Checkers;
import io.echofield.swarmkit.tools.sim.encryption.EncryptionSchedule;
import io.echofield.swarmkit.tools.sim.nearby.NearbySchedule;
import io.echofield.swarmkit.tools.sim.retention.RetentionSchedule;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "run",
    customSynopsis = {
      "echofield sim run SCENARIO|FILE [--seeds A..B] [--jobs N] [--report FILE]",
      "       echofield sim run --random [--seeds A..B] [--nodes A..B] [--ops N]",
      "              [--jobs N] [--report FILE]",
      "       echofield sim run cells [--nodes N] [--cell N] [--shape SHAPE]",
      "              [--tasks N] [--seeds N] [--report FILE]",
      "       echofield sim run removals [--members N] [--removals N] [--nodes N]",
      "              [--seeds N]",
      "       echofield sim run healing|alarms|claims|encryption|retention",
      "              [--seeds A..B] [--jobs N]",
      "       echofield sim run nearby [--seeds A..B] [--nodes A..B] [--jobs N]"
    },
    description = {
      "Runs a scenario or random schedules, and checks every invariant.",
      "",
      "The real core runs in virtual time, with real signatures, on links, brokers, disks and clocks",
      "that fail according to the scenario or seed. The same seed gives the same run. Each failure is",
      "shown with the command that repeats it, and the first two with the shortest scenario found that",
      "fails in the same way, except for a failed expect of the scenario itself."
    },
    footerHeading = "%nExit code 0 if every invariant held, 1 if not.%n%nExamples%n",
    footer = {
      "  echofield sim run partition                   a scenario from sim list",
      "  echofield sim run partition --seeds 1..50     the same with other seeds",
      "  echofield sim run --random --seeds 1..100     a hundred random schedules",
      "  echofield sim run --random --nodes 30..40     with more nodes than usual",
      "  echofield sim run --random --seeds 7..7 --report day.html",
      "  echofield sim run cells --nodes 1000 --shape tree",
      "  echofield sim run removals --members 1000 --removals 50",
      "  echofield sim run healing --seeds 1..1000     fleets that repair themselves",
      "  echofield sim run alarms --seeds 1..1000      fleets whose machines fall silent",
      "  echofield sim run claims --seeds 1..1000      fleets that share any-node tasks",
      "  echofield sim run encryption --seeds 1..100   fleets that begin to encrypt",
      "  echofield sim run retention --seeds 1..100    fleets that forget old tasks",
      "  echofield sim run nearby --nodes 2..50        fleets that lose their base"
    })
final class SimRunCommand implements Callable<Integer> {
  private static final String CELLS = "cells";
  private static final String REMOVALS = "removals";
  private static final String HEALING = "healing";
  private static final String ALARMS = "alarms";
  private static final String CLAIMS = "claims";
  private static final String ENCRYPTION = "encryption";
  private static final String RETENTION = "retention";
  private static final String NEARBY = "nearby";
  private static final int CELLS_NODES = 1_000;
  private static final int REMOVALS_NODES = 10;
  private static final String HELP = "see echofield sim run --help";

  private final Globals globals;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SCENARIO",
      description = "a name from sim list, or a file with statements")
  private String name;

  @Option(names = "--random", description = "run random schedules generated from the seeds")
  private boolean random;

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      description = "seeds to run (default: 1..20 with --random, else the scenario's own, or 1)")
  private String seeds;

  @Mixin private final SimSizes sizes = new SimSizes();

  @Option(names = "--jobs", paramLabel = "N", description = "parallel runs (default: one per core)")
  private Integer jobs;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "write an HTML page with charts of how the nodes converged, for the first seed that"
              + " failed, or else the last one")
  private Path report;

  @Option(
      names = "--shape",
      paramLabel = "chain|ring|tree",
      description = "how cells are joined (default: tree)")
  private CellsRun.Shape shape;

  @Option(names = "--cell", paramLabel = "N", description = "nodes in a cell (default: 50)")
  private Integer cellNodes;

  @Option(names = "--tasks", paramLabel = "N", description = "tasks created in cells (default: 50)")
  private Integer tasks;

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "members before the removals (default: 1000)")
  private Integer members;

  @Option(names = "--removals", paramLabel = "N", description = "members to remove (default: 50)")
  private Integer removals;

  SimRunCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (random == (name != null)) {
      throw random
          ? usage("--random cannot be used with a scenario")
          : new Failure(
              Exit.USAGE,
              "specify a scenario, a file or --random",
              "echofield sim list shows the scenarios");
    }
    check();
    if (globals.isDryRun()) {
      return DryRun.print(globals, "run the simulator, which changes nothing");
    }
    if (HEALING.equals(name)) {
      return runCampaign("disruptive actions", HealingSchedule::run);
    } else if (ALARMS.equals(name)) {
      return runCampaign("messages", AlertSchedule::run);
    } else if (CLAIMS.equals(name)) {
      return runCampaign("tasks", ClaimSchedule::run);
    } else if (ENCRYPTION.equals(name)) {
      return runCampaign("encrypted frames", EncryptionSchedule::run);
    } else if (RETENTION.equals(name)) {
      return runCampaign("floors", RetentionSchedule::run);
    } else if (NEARBY.equals(name)) {
      return runCampaign(
          "calls to neighbours",
          seed -> NearbySchedule.run(seed, sizes.nodes().min(), sizes.nodes().max()));
    } else if (REMOVALS.equals(name)) {
      return runRemovals();
    }
    return CELLS.equals(name) ? runCells() : runSeeds();
  }

  private void check() {
    boolean cells = CELLS.equals(name);
    sizes.check();
    if (jobs != null && jobs < 1) {
      throw usage("--jobs must be at least 1");
    }
    if (!random && sizes.hasOperations()) {
      throw usage("--ops requires --random");
    }
    if (!REMOVALS.equals(name) && (members != null || removals != null)) {
      throw usage("--members and --removals apply only to sim run removals");
    }
    if (!random && !cells && !REMOVALS.equals(name) && !NEARBY.equals(name) && sizes.hasNodes()) {
      throw usage("--nodes cannot be used with a scenario");
    }
    if (!cells && (shape != null || cellNodes != null || tasks != null)) {
      throw usage("--shape, --cell and --tasks apply only to sim run cells");
    }
    if (cellNodes != null && cellNodes < CellsRun.CELL_NODES_MIN) {
      throw usage("--cell must be at least " + CellsRun.CELL_NODES_MIN);
    }
    if (tasks != null && tasks < 1) {
      throw usage("--tasks must be at least 1");
    }
    if (cells && jobs != null) {
      throw usage("sim run cells is single-threaded and does not support --jobs");
    }
    report().ifPresent(ReportFile::check);
  }

  private Optional<ReportFile> report() {
    return Optional.ofNullable(report).map(ReportFile::new);
  }

  private int runSeeds() throws InterruptedException {
    Optional<Scenario> scenario = random ? Optional.empty() : Optional.of(NamedScenario.read(name));
    NumberRange span = seedRange(scenario.map(Scenario::seed));
    LongFunction<Scenario> scenarios =
        seed -> scenario.map(one -> one.withSeed(seed)).orElseGet(() -> sizes.schedule(seed));
    SimRun runner = SimRun.withRealKeys(Checkers::all);
    try {
      SeedRunner.Summary summary = run(new SeedRunner(runner, scenarios), span);
      CampaignAnswer answer = new CampaignAnswer(summary, this::replayCommand);
      int exit =
          AnswerPrinter.print(
              globals, answer.document(), "failures", (doc, colours, now) -> answer.lines());
      report()
          .ifPresent(to -> {
            Scenario reportedScenario = scenarios.apply(summary.seedToReport(span.last()));
            to.write(
                RunRecorder.createReport(reportedScenario, runner, summary.describeReportedSeed()));
          });
      return exit;
    } catch (ScenarioException e) {
      throw NamedScenario.invalidScenario(e);
    }
  }

  private SeedRunner.Summary run(SeedRunner campaign, NumberRange span)
      throws InterruptedException {
    try (CampaignProgress progress = CampaignProgress.begin(globals, span.count())) {
      return campaign.run(span.first(), span.last(), parallelism(), progress);
    }
  }

  /** Returns the first and last seed. */
  private NumberRange seedRange(Optional<Long> scenarioSeed) {
    String defaultSeeds =
        random ? "1..20" : scenarioSeed.map(seed -> Long.toString(seed)).orElse("1");
    return NumberRange.of("--seeds", Optional.ofNullable(seeds).orElse(defaultSeeds), HELP);
  }

  private String replayCommand(long seed) {
    return random
        ? "echofield sim replay " + seed + sizes.flags()
        : "echofield sim replay " + ShellWord.of(name) + " --seed " + seed;
  }

  /**
   * Runs a specialised simulation for a range of seeds; {@code actions} names the events that it
   * counts.
   */
  private int runCampaign(String actions, LongFunction<ScenarioCampaign.Result> simulation)
      throws InterruptedException {
    if (report != null) {
      throw usage(name + " does not support --report");
    }
    NumberRange span = NumberRange.of("--seeds", Optional.ofNullable(seeds).orElse("1..20"), HELP);
    try (CampaignProgress progress = CampaignProgress.begin(globals, span.count())) {
      StoryAnswer answer =
          new StoryAnswer(
              name,
              actions,
              ScenarioCampaign.run(simulation, span.first(), span.last(), parallelism(), progress));
      return AnswerPrinter.print(
          globals, answer.document(), "failures", (doc, colours, now) -> answer.lines());
    }
  }

  private int parallelism() {
    return jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
  }

  private int runCells() {
    CellsRun.Options options = options();
    CellsRun run = new CellsRun(options, report != null);
    CellsRun.Result result = run.run();
    CellsAnswer answer = new CellsAnswer(options, result);
    int exit =
        AnswerPrinter.print(globals, answer.document(), "", (doc, colours, now) -> answer.lines());
    report().ifPresent(to -> to.write(run.page(result)));
    return exit;
  }

  private int runRemovals() {
    NumberRange span = seedRange(Optional.empty());
    boolean several = sizes.hasNodes() && sizes.nodes().min() != sizes.nodes().max();
    if (several || !span.isSingleValue() || jobs != null || report != null) {
      throw usage("sim run removals does not support ranges, --jobs or --report");
    }
    RemovalsRun.Options options;
    try {
      options =
          new RemovalsRun.Options(
              Optional.ofNullable(members).orElse(1_000),
              sizes.hasNodes() ? sizes.nodes().min() : REMOVALS_NODES,
              Optional.ofNullable(removals).orElse(50),
              span.first());
    } catch (IllegalArgumentException e) {
      throw new Failure(Exit.USAGE, e.getMessage(), HELP, e);
    }
    RemovalsAnswer answer = new RemovalsAnswer(options, new RemovalsRun(options).run());
    return AnswerPrinter.print(
        globals, answer.document(), "", (doc, colours, now) -> answer.lines());
  }

  private CellsRun.Options options() {
    NumberRange span = seedRange(Optional.empty());
    if (!span.isSingleValue()) {
      throw usage("sim run cells requires a single seed: --seeds N");
    }
    if (sizes.hasNodes() && sizes.nodes().min() != sizes.nodes().max()) {
      throw usage("sim run cells requires a single node count: --nodes N");
    }
    return new CellsRun.Options(
        sizes.hasNodes() ? sizes.nodes().min() : CELLS_NODES,
        Optional.ofNullable(cellNodes).orElse(50),
        Optional.ofNullable(shape).orElse(CellsRun.Shape.TREE),
        Optional.ofNullable(tasks).orElse(50),
        span.first());
  }

  private static Failure usage(String message) {
    return new Failure(Exit.USAGE, message, HELP);
  }
}
