package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.VersionCommand;
import io.echofield.swarmkit.tools.measure.BenchDocument;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.MeasureException;
import io.echofield.swarmkit.tools.measure.Measured;
import io.echofield.swarmkit.tools.measure.MeasuredMachine;
import io.echofield.swarmkit.tools.measure.ResultsFile;
import io.echofield.swarmkit.tools.measure.Rounds;
import io.echofield.swarmkit.tools.measure.Values;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "bench",
    customSynopsis = "echofield bench NAME | --all | --list [--rounds N] [--record FILE]",
    description = {
      "Compares this program with others that do similar work, on this machine.",
      "Each round runs every program in turn. The tables show medians, our ratio to each of"
          + " the others,",
      "and the targets. A missed target is not a failure."
    },
    footerHeading =
        "%nExit code 0 regardless of the results, 1 if a benchmark fails to run.%n%nExamples%n",
    footer = {
      "  echofield bench --list                 all benchmarks",
      "  echofield bench durable-append",
      "  echofield bench ledger-open --entries 100000 --folder /mnt/card",
      "  echofield bench --all -o json"
    })
final class BenchCommand implements Callable<Integer> {
  private static final String LIST_SCHEMA = "echofield.bench.list/1";

  private final Globals globals;
  private final List<Benchmark> benchmarks;
  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "name of the benchmark")
  private String name;

  @Option(names = "--all", description = "run all benchmarks")
  private boolean all;

  @Option(names = "--list", description = "list the benchmarks and their options")
  private boolean list;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "number of rounds (default: ${DEFAULT-VALUE})",
      defaultValue = "" + Rounds.DEFAULT)
  private int rounds;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description = "measure the disk of this folder (default: the temporary folder)")
  private Path folder;

  @Option(
      names = "--record",
      paramLabel = "FILE",
      description = "also write the results to this file, replacing older ones")
  private Path record;

  private BenchCommand(Globals globals, List<Benchmark> benchmarks) {
    this.globals = globals;
    this.benchmarks = benchmarks;
  }

  /** Returns the command with the options of all benchmarks. */
  static CommandSpec of(Globals globals, List<Benchmark> benchmarks) {
    CommandSpec spec = CommandSpec.forAnnotatedObject(new BenchCommand(globals, benchmarks));
    Map<String, List<String>> texts = new LinkedHashMap<>();
    for (Benchmark benchmark : benchmarks) {
      for (BenchParameter parameter : benchmark.parameters()) {
        texts
            .computeIfAbsent(flag(parameter.name()), flag -> new ArrayList<>())
            .add(
                Texts.format(
                    "%s: %s (default: %d)",
                    benchmark.name(), parameter.description(), parameter.defaultValue()));
      }
    }
    texts.forEach((flag, text) ->
        spec.addOption(
            OptionSpec.builder(flag)
                .type(Long.class)
                .paramLabel("N")
                .description(text.toArray(String[]::new))
                .build()));
    return spec;
  }

  private static String flag(String parameter) {
    return "--" + parameter;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (list) {
      return printList();
    }
    List<Benchmark> chosen = selectBenchmarks();
    List<Values> values = chosen.stream().map(this::values).toList();
    if (globals.isDryRun()) {
      return DryRun.print(globals, "run " + Plural.of(rounds, "round") + " of " + names(chosen));
    }
    checkRecordable();
    Path scratch = createScratch();
    StopHook hook = StopHook.of(() -> removeScratch(scratch));
    try {
      ApiAnswer answer = new ApiAnswer(Exit.OK, measure(chosen, values, scratch));
      return AnswerPrinter.print(
          globals, answer, "benchmarks", (doc, colours, now) -> BenchFormatter.lines(doc, colours));
    } catch (MeasureException e) {
      throw new Failure(Exit.FAILED, e.getMessage(), "", e);
    } catch (IOException e) {
      throw new Failure(Exit.CANNOT_CREATE, "cannot write: " + e.getMessage(), "", e);
    } finally {
      removeScratch(scratch);
      hook.close();
    }
  }

  /**
   * Runs the benchmarks. Records each result immediately, because all of them together take hours.
   */
  private Map<String, Object> measure(List<Benchmark> chosen, List<Values> values, Path scratch)
      throws MeasureException, IOException, InterruptedException {
    Rounds runner = new Rounds(scratch, this::progress);
    Instant date = Instant.now();
    List<Measured> measured = new ArrayList<>();
    for (int i = 0; i < chosen.size(); i++) {
      measured.add(runner.run(chosen.get(i), values.get(i), rounds));
      if (record != null) {
        ResultsFile.record(record, new AnswerFields(document(date, scratch, measured)));
      }
    }
    return document(date, scratch, measured);
  }

  private static Map<String, Object> document(Instant date, Path scratch, List<Measured> measured)
      throws IOException {
    return BenchDocument.of(
        date, VersionCommand.version(), MeasuredMachine.document(scratch), measured);
  }

  private List<Benchmark> selectBenchmarks() {
    if (all == (name != null)) {
      throw usage(
          all ? "--all cannot be used with a benchmark name" : "specify a benchmark or --all");
    }
    if (rounds < 1 || rounds > Rounds.MAX) {
      throw usage("--rounds must be between 1 and " + Rounds.MAX + ", but was " + rounds);
    }
    List<Benchmark> chosen =
        benchmarks.stream().filter(one -> all || one.name().equals(name)).toList();
    if (chosen.isEmpty()) {
      throw usage("unknown benchmark " + name);
    }
    return chosen;
  }

  /** Returns the chosen values for a benchmark. If it is the only one, unknown names are errors. */
  private Values values(Benchmark benchmark) {
    List<String> own = benchmark.parameters().stream().map(BenchParameter::name).toList();
    Map<String, Long> typed = new LinkedHashMap<>();
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      String parameter = option.longestName().replaceFirst("^--", "");
      if (isBenchmarkParameter(parameter) && (!all || own.contains(parameter))) {
        typed.put(parameter, option.getValue());
      }
    }
    try {
      return new Values(benchmark.parameters(), typed);
    } catch (IllegalArgumentException e) {
      throw usage(benchmark.name() + ": " + e.getMessage());
    }
  }

  private boolean isBenchmarkParameter(String parameter) {
    return benchmarks.stream()
        .flatMap(benchmark -> benchmark.parameters().stream())
        .anyMatch(p -> p.name().equals(parameter));
  }

  private static Failure usage(String message) {
    return new Failure(Exit.USAGE, message, "see echofield bench --list");
  }

  private int printList() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", LIST_SCHEMA);
    document.put("benchmarks", benchmarks.stream().map(BenchCommand::describe).toList());
    return AnswerPrinter.print(
        globals,
        new ApiAnswer(Exit.OK, document),
        "benchmarks",
        (doc, colours, now) -> BenchListFormatter.lines(doc, colours));
  }

  private static Map<String, Object> describe(Benchmark benchmark) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", benchmark.name());
    document.put("measures", benchmark.description());
    document.put(
        "parameters", benchmark.parameters().stream().map(BenchCommand::describe).toList());
    return document;
  }

  private static Map<String, Object> describe(BenchParameter parameter) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", parameter.name());
    document.put("what", parameter.description());
    document.put("default", parameter.defaultValue());
    document.put("min", parameter.min());
    document.put("max", parameter.max());
    return document;
  }

  private static String names(List<Benchmark> chosen) {
    return String.join(", ", chosen.stream().map(Benchmark::name).toList());
  }

  private void progress(String line) {
    if (!globals.isQuiet()) {
      globals.terminal().err().println(line);
    }
  }

  /**
   * Checks in advance that the results file can be written, so that minutes of measuring are not
   * lost.
   */
  private void checkRecordable() {
    if (record != null && !Files.isWritable(record.toAbsolutePath().getParent())) {
      throw new Failure(
          Exit.CANNOT_CREATE,
          "cannot write " + record + ": its folder does not exist or is read-only",
          "");
    }
  }

  private Path createScratch() {
    try {
      return folder == null
          ? Files.createTempDirectory("echofield-bench-")
          : Files.createTempDirectory(folder, "echofield-bench-");
    } catch (IOException e) {
      throw new Failure(
          Exit.CANNOT_CREATE, "cannot create a folder for the benchmark: " + e.getMessage(), "", e);
    }
  }

  private void removeScratch(Path scratch) {
    try {
      FolderRemoval.remove(scratch);
    } catch (IOException e) {
      globals.terminal().err().println("cannot remove " + scratch + ": " + e.getMessage());
    }
  }
}
