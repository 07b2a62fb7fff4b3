package io.echofield.swarmkit.tools.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Parsing, output and exit codes of commands, with a scripted agent. */
class CommandParsingTest {
  /** Aliases and variants of other commands. They work, but the overview leaves them out. */
  private static final Set<String> UNLISTED = Set.of("keys init", "why peer", "ledger heads");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final List<String> asked = new ArrayList<>();
  private Map<String, Object> document = Map.of("schema", "echofield.x/1");
  private int exit = Exit.OK;

  /** Rows of a list that the agent returns in pages; 0: it returns its document. */
  private int rows;

  /** Number of different IDs in that list. Later rows repeat the IDs from the start. */
  private int ids = Integer.MAX_VALUE;

  private boolean onTerminal;

  @Test
  void withoutACommandTheOverviewIsPrinted() {
    assertThat(run()).isZero();
    assertThat(out()).contains("Start here").contains("echofield demo");
    assertThat(out().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandIsInTheOverviewAndHasHelp(String command) {
    assertThat(run((command + " --help").split(" "))).isZero();
    assertThat(out()).startsWith("Usage: echofield " + command);
    assertThat(out()).doesNotContain("--no-color").contains("echofield help");
    assertThat(out().split("\n\n")[1].lines().findFirst().orElseThrow())
        .as("the first sentence fits on one line")
        .endsWith(".");
    assertThat(out().lines()).as("a small terminal").allMatch(line -> line.length() <= 80);
    assertThat(out().replaceFirst("(?s)^.*\nExamples\n|^.*", "").split("\n\n")[0].lines())
        .as("examples are not broken")
        .allMatch(line -> line.startsWith("  "));
    assertThat(out()).containsPattern("\nExamples\n  .*echofield |Not installed here");
    assertThat(run("help", "all")).isZero();
    assertThat(out().lines()).allMatch(line -> line.length() <= 80);
    String row = "(?m)^ +" + command.replace(" ", "[^\\n]* ") + "\\b";
    if (UNLISTED.contains(command)) {
      assertThat(out()).doesNotContainPattern(row);
    } else {
      assertThat(out()).containsPattern(row);
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aRepeatedOptionAddsUpOrIsRefused(String command) {
    assertRefusedAsRepeated("-n a " + command + " --node-id b");
    Globals globals = Globals.ofProcess();
    CommandLine root = new CommandLine(globals);
    List<String> words = List.of(command.split(" ", -1));
    CommandTree.register(root, globals, words);
    CommandLine line = root;
    for (String word : words) {
      line = line.getSubcommands().get(word);
    }
    for (OptionSpec option : line.getCommandSpec().options()) {
      String name = " " + option.longestName() + "=";
      if (option.typeInfo().isMap() || option.paramLabel().contains("=")) {
        assertRefusedAsRepeated(command + name + "k=1" + name + "k=2");
        assertThat(run((command + name + "k=1" + name + "l=2 --help").split(" ", -1))).isZero();
      } else if (option.isMultiValue()) {
        root.parseArgs((command + name + "a" + name + "b --help").split(" ", -1));
        assertThat(option.<List<String>>getValue()).containsExactly("a", "b");
      } else if (!option.inherited() && option.typeInfo().isEnum()) {
        List<String> legal = option.typeInfo().getEnumConstantNames();
        assertRefusedAsRepeated(command + name + legal.get(0) + name + legal.get(1));
      } else if (!option.inherited() && !option.typeInfo().isBoolean()) {
        String unit =
            option.type() == Duration.class ? "s" : option.paramLabel().equals("SIZE") ? "MB" : "";
        assertRefusedAsRepeated(command + name + 1 + unit + name + 2 + unit);
      }
    }
  }

  @Test
  void aRepetitionThatDropsNothingStaysLegal() {
    assertThat(run("-n", "a", "task", "add", "x", "-n", "a", "--param=k=1", "--param=k=1", "-h"))
        .isZero();
    assertRefusedAsRepeated("swarm create x --encrypt --no-encrypt");
  }

  /** With {@code --help}, so that a command that is not refused does not run. */
  private void assertRefusedAsRepeated(String typed) {
    out.reset();
    err.reset();
    assertThat(run((typed + " --help").split(" ", -1)))
        .as(typed)
        .isEqualTo(typed.matches("(-n a )?check .*") ? 3 : Exit.USAGE);
    assertThat(out() + err()).as(typed).contains("is given twice");
  }

  static List<String> commands() {
    return CommandTree.all().stream().flatMap(CommandParsingTest::names).toList();
  }

  /** Returns the full name of each command below a word: {@code task add}. */
  static Stream<String> names(CommandEntry command) {
    return command.subcommands().isEmpty()
        ? Stream.of(command.name())
        : command.subcommands().stream()
            .flatMap(CommandParsingTest::names)
            .map(rest -> command.name() + " " + rest);
  }

  /**
   * Omits {@code check}, which follows the rules of monitoring systems: {@code CheckCommandTest}.
   */
  static List<String> verbsForPeople() {
    return commands().stream().filter(command -> !command.equals(CheckCommand.NAME)).toList();
  }

  @ParameterizedTest
  @MethodSource("verbsForPeople")
  void everyCommandRefusesAnUnknownOptionInOneLine(String command) {
    int refused = run((command + " --no-such-option").split(" "));
    assertThat(err()).startsWith("echofield: ");
    assertThat(err().strip().lines()).hasSize(1);
    assertThat(out()).isEmpty();
    assertThat(asked).isEmpty();
    boolean absent = err().contains("is not installed here");
    assertThat(refused).isEqualTo(absent ? Exit.UNAVAILABLE : Exit.USAGE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "version", "-q --version", "--version -o json"})
  void versionIsACommandAndAnOption(String words) {
    assertThat(run(words.split(" "))).isZero();
    assertThat(out()).startsWith(words.endsWith("json") ? "{\"schema\"" : "echofield ");
  }

  @ParameterizedTest
  @CsvSource({
    "settings, sync.lease",
    "sync.lease, claim",
    "accept, accept.orders",
    "health.checks.service.web, systemd unit",
    "notices, Usage: echofield notices"
  })
  void helpExplainsSettings(String word, String said) {
    assertThat(run("help", word)).isZero();
    assertThat(out()).contains(said);
  }

  @Test
  void helpBeforeACommandPrintsItsHelp() {
    assertThat(run("help", "task", "add")).isZero();
    assertThat(out()).contains("echofield task add ACTION").contains("--expires");
  }

  @ParameterizedTest
  @CsvSource({
    "demoo, did you mean \"demo\"?",
    "task lst, did you mean \"list\"?",
    "task add x --prio 3, did you mean \"--priority\"?",
    "status --node-di x, did you mean \"--node-id\"?",
    "task add x --any --on node-b, cannot be used with --any or --label",
    "task add x --idempotent --exclusive, are mutually exclusive",
    "--node-id a --sync-path /srv/sync, echofield agent run",
    "--link=mqtt://192.0.2.7, echofield agent run",
    "agent -n a --broker, echofield agent run",
    "status --sync-path /srv/sync, unknown option",
    "--insecure status, unknown option",
    "task retry, task retry needs ID",
    "status extra, unexpected argument \"extra\"",
    "task add, task add needs ACTION",
    "task add x --expires soon, is not a duration; use a value like 500ms",
    "status -o xml, xml",
    "demo --nodes 1, nodes must be 2 to 9"
  })
  void anUnknownCommandSuggestsASimilarOne(String words, String expected) {
    assertThat(run(words.split(" "))).isEqualTo(Exit.USAGE);
    assertThat(err()).startsWith("echofield: ").contains(expected);
    assertThat(err().strip().lines()).hasSize(1);
    assertThat(out()).isEmpty();
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sim", "sim run --random --seeds 1..3", "bench --list", "crash-test"})
  void aCommandOfAMissingPackageNamesThePackage(String words) {
    assertThat(run(words.split(" "))).isEqualTo(Exit.UNAVAILABLE);
    assertThat(err()).contains("install the package echofield-lab").contains("tools/echofield ");
    assertThat(err().strip().lines()).hasSize(1);
  }

  @Test
  void aGroupAlonePrintsItsSubcommands() {
    assertThat(run("task")).isEqualTo(Exit.USAGE);
    assertThat(err()).contains("add").contains("history");
  }

  @Test
  void globalOptionsMayPrecedeOrFollowTheCommand() {
    document = Map.of("schema", "echofield.ledger.hash/1", "ledger", "abc");
    assertThat(run("-o", "json", "ledger", "hash")).isZero();
    assertThat(out()).contains("\"ledger\":\"abc\"");
    assertThat(run("ledger", "hash", "-o", "json")).isZero();
    assertThat(out()).contains("\"ledger\":\"abc\"");
    assertThat(asked).containsExactly("ledger.hash {}", "ledger.hash {}");
  }

  @Test
  void taskOptionsReachTheAgent() {
    document = Map.of("schema", "echofield.task.add/1", "id", "0123");
    assertThat(
            run(
                ("task add notify --on node-b --param text=a=b --param k=v --priority 7"
                        + " --expires 2h --exclusive")
                    .split(" ")))
        .isZero();
    assertThat(asked)
        .containsExactly(
            "task.add {action=notify, on=node-b, params={text=a=b, k=v}, priority=7,"
                + " expires_s=7200, exclusive=true, check=true}");
    assertThat(out()).isEqualTo("added 0123\n");
  }

  @Test
  void labelsAndDependenciesReachTheAgent() {
    document = Map.of("schema", "echofield.task.add/1", "id", "0123");
    assertThat(run("task", "add", "notify", "--any", "--after", "3f2a", "--idempotent")).isZero();
    assertThat(
            run(
                "task",
                "add",
                "notify",
                "--label",
                "site=north",
                "--label",
                "role=a",
                "--exclusive"))
        .isZero();
    assertThat(run("task", "add", "notify", "--any", "--exclusive", "--yes", "--unchecked"))
        .isZero();
    assertThat(asked)
        .containsExactly(
            "task.add {action=notify, any=true, params={}, after=3f2a, check=true}",
            "task.add {action=notify, labels={site=north, role=a}, params={}, exclusive=true,"
                + " check=true}",
            "task.add {action=notify, any=true, params={}, exclusive=true, risked=true,"
                + " unchecked=true}");
  }

  @Test
  void retryAndReopenReachTheAgent() {
    document = Map.of("schema", "echofield.task.retry/1", "id", "0123");
    assertThat(run("task", "retry", "3f2a")).isZero();
    assertThat(out()).isEqualTo("one more attempt for 0123\n");
    assertThat(run("task", "reopen", "3f2a")).isZero();
    assertThat(out()).isEqualTo("reopened 0123\n");
    assertThat(asked).containsExactly("task.retry {id=3f2a}", "task.reopen {id=3f2a}");
    assertThat(run("task", "reopen", "3f2a", "--dry-run")).isZero();
    assertThat(asked).hasSize(2);
  }

  @Test
  void aDryRunChecksTheTaskButDoesNotAddIt() throws IOException {
    document = Map.of("schema", "echofield.task.check/1", "notice", "it waits");
    assertThat(run("task", "add", "notify", "--dry-run", "-o", "json")).isZero();
    assertThat(JSON.std.mapFrom(out())).containsKey("would");
    assertThat(err()).isEqualTo("echofield: it waits\n");
    document = ApiAnswer.error(Exit.DENIED, "it will refuse it", "").document();
    exit = Exit.DENIED;
    assertThat(run("task", "add", "notify", "--dry-run")).isEqualTo(Exit.DENIED);
    assertThat(asked).hasSize(2).containsOnly("task.check {action=notify, params={}, check=true}");
  }

  @Test
  void theExitCodeComesFromTheAgent() {
    exit = Exit.DEGRADED;
    assertThat(run("status")).isEqualTo(Exit.DEGRADED);
  }

  @Test
  void anErrorIsOneLineAndADocumentIfRequested() throws IOException {
    document = ApiAnswer.error(Exit.DENIED, "not\nallowed", "ask the operator").document();
    exit = Exit.DENIED;
    assertThat(run("task", "list")).isEqualTo(Exit.DENIED);
    assertThat(err()).isEqualTo("echofield: not allowed; ask the operator\n");
    assertThat(out()).isEmpty();
    assertThat(run("task", "list", "-o", "json")).isEqualTo(Exit.DENIED);
    assertThat(JSON.std.mapFrom(out())).containsEntry("schema", "echofield.error/1");
  }

  @Test
  void anInternalErrorIsOneLineWithoutVerbose() {
    document = null;
    assertThat(run("status")).isEqualTo(Exit.FAILED);
    assertThat(err().strip().lines()).hasSize(1);
    assertThat(run("status", "-v")).isEqualTo(Exit.FAILED);
    assertThat(err()).contains("at io.echofield");
  }

  @Test
  void jsonlPrintsOneElementPerLine() {
    document = Map.of("schema", "x", "tasks", List.of(Map.of("id", "1"), Map.of("id", "2")));
    assertThat(run("task", "list", "-o", "jsonl")).isZero();
    assertThat(out()).isEqualTo("{\"id\":\"1\"}\n{\"id\":\"2\"}\n");
  }

  @ParameterizedTest
  @CsvSource({"task list, tasks", "task history 3f2a, entries"})
  void aProgramGetsTheWholeList(String command, String field) throws IOException {
    rows = 2_600;
    assertThat(run((command + " -o jsonl").split(" "))).isZero();
    assertThat(out().lines()).hasSize(rows).doesNotHaveDuplicates();
    assertThat(run((command + " -o json").split(" "))).isZero();
    assertThat(JSON.std.mapFrom(out())).containsOnlyKeys("schema", field);
    assertThat((List<?>) JSON.std.mapFrom(out()).get(field)).hasSize(rows);
    assertThat(run(command.split(" "))).isZero();
    assertThat(out().lines()).as("with one heading").hasSize(1 + rows);
  }

  @Test
  void aTerminalGetsTheFirstPageAndAHint() {
    rows = 2_600;
    onTerminal = true;
    assertThat(run("task", "list", "--no-color")).isZero();
    assertThat(out().lines()).hasSize(1 + 100 + 1);
    assertThat(out()).endsWith("more: repeat the command with --after 100; all: -o jsonl\n");
    assertThat(run("task", "history", "3f2a", "--after", "2500", "--no-color")).isZero();
    assertThat(out().lines()).hasSize(1 + 100);
  }

  @Test
  void aLimitEndsTheListAndShowsWhereToContinue() throws IOException {
    rows = 2_600;
    assertThat(run("task", "list", "--limit", "300", "-o", "json")).isZero();
    assertThat((List<?>) JSON.std.mapFrom(out()).get("tasks")).hasSize(300);
    assertThat(JSON.std.mapFrom(out())).containsEntry("next", 300);
    assertThat(asked).containsExactly("task.list {limit=250}", "task.list {limit=50, after=250}");
  }

  @Test
  void aTaskOnTwoPagesIsPrintedOnce() {
    rows = 600;
    ids = 400;
    assertThat(run("task", "list", "-o", "jsonl")).isZero();
    assertThat(out().lines()).hasSize(400).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {"task list", "task list -o json", "version", "help all"})
  void lostOutputIsAFailure(String command) throws IOException {
    rows = 3;
    try (PrintStream full = new PrintStream("/dev/full", StandardCharsets.UTF_8)) {
      Terminal terminal =
          new Terminal(InputStream.nullInputStream(), full, print(err), false, false, false);
      Globals globals = new Globals(terminal, false, any -> new FakeAgent());
      assertThat(CommandLineRun.run(command.split(" "), globals)).isEqualTo(Exit.FAILED);
    }
    assertThat(err()).containsOnlyOnce("cannot write its output");
  }

  private int run(String... arguments) {
    out.reset();
    err.reset();
    Terminal terminal =
        new Terminal(
            InputStream.nullInputStream(), print(out), print(err), false, onTerminal, false);
    return CommandLineRun.run(arguments, new Globals(terminal, true, globals -> new FakeAgent()));
  }

  private static PrintStream print(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  private String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  private final class FakeAgent implements AgentCalls {
    @Override
    public ApiAnswer call(String command, Map<String, Object> arguments) {
      asked.add(command + " " + arguments);
      return new ApiAnswer(exit, rows == 0 ? document : page(command, arguments));
    }

    private Map<String, Object> page(String command, Map<String, Object> arguments) {
      int from = Integer.parseInt(arguments.getOrDefault("after", 0).toString());
      int to = (int) Math.min(rows, from + (Long) arguments.get("limit"));
      Map<String, Object> page = new LinkedHashMap<>();
      page.put("schema", "echofield.x/1");
      List<Object> list = new ArrayList<>();
      IntStream.range(from, to).forEach(i -> list.add(Map.of("id", "" + i % ids, "entry", "" + i)));
      page.put(command.equals("task.list") ? "tasks" : "entries", list);
      if (to < rows) {
        page.put("next", to);
      }
      return page;
    }

    @Override
    public void close() {
      // nothing to close
    }
  }

  @Test
  void aNodeWithoutACommandGetsTheOverviewAndTheCommandThatStartsIt() {
    assertThat(run("--node-id", "a")).isZero();
    assertThat(err()).contains("echofield agent run");
  }
}
