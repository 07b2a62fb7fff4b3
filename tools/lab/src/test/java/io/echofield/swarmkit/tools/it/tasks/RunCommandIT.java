package io.echofield.swarmkit.tools.it.tasks;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code echofield run} on whole agents. Only {@code shy} does not accept scripts. */
@Needs.Time
class RunCommandIT {
  private static final String ACCEPTS = "accept: {scripts: true}\n";

  @TempDir static Path folder;
  private static OrderedFleet fleet;
  private static String installation;

  @BeforeAll
  static void start() throws Exception {
    // Its folder would be on the PATH. If the user of commands may not enter it, as below a private
    // home, the shell reports each missing program as denied.
    installation = System.clearProperty("echofield.home");
    fleet = new OrderedFleet(folder, 4, "");
    fleet.join("van-1", ACCEPTS);
    fleet.join("van-22", ACCEPTS);
    fleet.join("shy", "");
    fleet.awaitAll();
  }

  @AfterAll
  static void stop() {
    System.setProperty("echofield.home", installation);
    fleet.close();
  }

  /** Returns standard output with one character for each byte. */
  private static Lab.Result run(String options, String... command) {
    return run(InputStream.nullInputStream(), options, command);
  }

  private static Lab.Result run(InputStream in, String options, String... command) {
    return run(in, new ByteArrayOutputStream(), new ByteArrayOutputStream(), options, command);
  }

  private static Lab.Result run(
      InputStream in,
      ByteArrayOutputStream out,
      ByteArrayOutputStream err,
      String options,
      String... command) {
    Terminal pipes =
        new Terminal(
            in,
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false);
    String[] words =
        Stream.concat(Stream.of(("run " + options).split(" ")), Stream.of(command))
            .toArray(String[]::new);
    int exit = CommandLineRun.run(words, new Globals(pipes, false, any -> fleet.agent(BASE).api()));
    Lab.Result result = new Lab.Result(exit, out.toString(ISO_8859_1), err.toString(UTF_8));
    System.out.println(
        List.of(words) + ": exit " + exit + ", " + out.size() + " bytes\n" + result.err());
    return result;
  }

  /** A command that runs beside the test. */
  private static final class Background {
    final ByteArrayOutputStream out = new ByteArrayOutputStream();
    final ByteArrayOutputStream err = new ByteArrayOutputStream();
    final CompletableFuture<Lab.Result> result;

    Background(String options, String line) {
      result =
          CompletableFuture.supplyAsync(
              () -> run(InputStream.nullInputStream(), out, err, options, "sh", "-c", line),
              work -> Daemons.start("run", work));
    }
  }

  private static void awaitText(ByteArrayOutputStream stream, String text) {
    await(TIMEOUT).until(() -> stream.toString(UTF_8), all -> all.contains(text));
  }

  private static InputStream input(String text) {
    return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
  }

  private static String whileExists(Path file) {
    return "while [ -e " + file + " ]; do sleep 0.1; done";
  }

  /** Returns a file that the user of commands can see. */
  private static Path holdFile() throws IOException {
    return Files.createTempFile(Path.of("/tmp"), "echofield-hold-", "");
  }

  private static Lab.Result shell(String line) {
    return run("--on van-1 --", "sh", "-c", line);
  }

  private static int count(String action) {
    return fleet.ask("task.list", Map.of("action", action)).docs("tasks").size();
  }

  private static String status(String id) {
    return fleet.group(id).doc("task").text("status");
  }

  @Test
  void shortPlainOutputNeedsNoTransfer() {
    int before = count("fetch-output");
    assertThat(run("--on van-1 --", "echo", " restart"))
        .isEqualTo(new Lab.Result(0, " restart\n", ""));
    assertThat(run("--on van-1 --", "true")).isEqualTo(new Lab.Result(0, "", ""));
    assertThat(shell("echo no; exit 23")).isEqualTo(new Lab.Result(23, "no\n", ""));
    assertThat(count("fetch-output")).isEqualTo(before);
    assertThat(fleet.ask("status", Map.of()).docs("problems"))
        .as("the user has seen the exit code")
        .noneMatch(problem -> problem.text("what").contains("run-command"));
  }

  @Test
  @Shows("G-9")
  void outputArrivesByteForByteAndStandardErrorApart() {
    assertThat(shell("printf 'a\\000\\377\\r\\n\\tb '; echo oops >/dev/stderr; exit 3"))
        .isEqualTo(new Lab.Result(3, "a\0\377\r\n\tb ", "oops\n"));
    String numbers =
        IntStream.rangeClosed(1, 50_000).mapToObj(i -> i + "\n").collect(Collectors.joining());
    assertThat(run("--on van-1 --", "seq", "50000")).isEqualTo(new Lab.Result(0, numbers, ""));
    assertThat(
            run("--on van-1 --", "head", "-c1000000", "/dev/zero")
                .out()
                .chars()
                .filter(c -> c == 0)
                .count())
        .isEqualTo(1_000_000);
  }

  @Test
  void taskOutputTakesUpTheWaitAndItsTransferIsNotListed() {
    String id =
        run("--on van-1 --no-wait -- sh -c", "sleep 1; printf 'a\\tb'; echo c >&2; exit 5")
            .out()
            .strip()
            .substring("added ".length());
    assertThat(fleet.type("task output " + id)).isEqualTo(new Lab.Result(5, "a\tb", "c\n"));
    assertThat(fleet.type("task list --status done").out()).doesNotContain("fetch-output");
    assertThat(fleet.type("task list --status done --all").out()).contains("fetch-output");
  }

  @Test
  @Shows("Y-8")
  void inputArrivesByteForByteAtOneMachineOrManyButNotInTheLedger() {
    byte[] bytes = new byte[CommandInput.BYTES_MAX];
    new Random(1).nextBytes(bytes);
    String hash = Bytes.copyOf(SwarmHash.sha256().digest(bytes)).hex();
    assertThat(
            run(new ByteArrayInputStream(bytes), "--on van-* --batch 1 --stdin -- sha256sum").out())
        .isEqualTo("van-1:  " + hash + "  -\nvan-22: " + hash + "  -\n");
    assertThat(run(input("a\0\377"), "--on van-1 --stdin -- cat /dev/stdin").out())
        .isEqualTo("a\0\377");
    assertThat(run(input("exit 3 # secret"), "--any --stdin -- sh").exit()).isEqualTo(3);
    assertThat(run(input(""), "--on van-1 --stdin -- wc -c").out()).isEqualTo("0\n");
    assertThat(fleet.type("task list --all -o json").out()).doesNotContain("secret");
    await(TIMEOUT)
        .until(() -> FolderListing.orEmpty(fleet.file("van-1", "data/transfers")), List::isEmpty);
  }

  @Test
  @Shows("Y-8")
  void aCommandNeverStartsWithoutItsInput() {
    int before = count("run-command");
    Lab.Result large =
        run(input("x".repeat(CommandInput.BYTES_MAX + 1)), "--on van-1 --stdin -- cat");
    assertThat(large.exit()).isEqualTo(Exit.USAGE);
    assertThat(count("run-command")).isEqualTo(before);
    String add = "task add run-command --on van-1 --wait --param command=true --param stdin=";
    assertThat(fleet.type(add + "0".repeat(64) + ":5").err()).contains("its input did not arrive");
    assertThat(fleet.type(add + "hello").err()).contains("must be set by run --stdin");
  }

  @Test
  void inputWaitsForAnAbsentMachineOverARestartOfItsSender() throws Exception {
    fleet.stop("van-22");
    String added = run(input("late\n"), "--on van-22 --stdin --no-wait -- cat").out().strip();
    fleet.stop(BASE);
    fleet.start(BASE);
    fleet.awaitAll();
    assertThat(fleet.type("task output " + added.substring("added ".length())).out())
        .isEqualTo("late\n");
  }

  @Test
  void withoutTheOptionInputStaysUnreadAndGetsOneWarning() {
    InputStream names = input("van-22\n");
    Lab.Result result = run(names, "--on van-1 -- wc -c");
    assertThat(result.out()).isEqualTo("0\n");
    assertThat(result.err()).containsOnlyOnce("--stdin");
    assertThat(names).hasContent("van-22\n");
  }

  @Test
  @Shows("Y-9")
  void outputAppearsWhileTheCommandRunsAndIsNotRepeated() throws Exception {
    Path hold = holdFile();
    String line = "printf 'a\\nb'; echo oops >&2; " + whileExists(hold) + "; echo c; exit 3";
    Background one = new Background("--on van-1", line);
    Background many = new Background("--on van-*", line);
    try {
      awaitText(one.out, "a\nb");
      awaitText(one.err, "oops\n");
      awaitText(many.out, "van-1:  a\n");
      awaitText(many.err, "van-22: oops\n");
    } finally {
      Files.delete(hold);
    }
    assertThat(one.result.get()).isEqualTo(new Lab.Result(3, "a\nbc\n", "oops\n"));
    assertThat(many.result.get().out().lines())
        .containsExactlyInAnyOrder("van-1:  a", "van-1:  bc", "van-22: a", "van-22: bc");
  }

  @Test
  void aWaitSaysWhenItsMachineFallsSilentAndWhenItIsBack() throws Exception {
    Path hold = holdFile();
    String line = "echo begun; " + whileExists(hold);
    List<Background> waits =
        new ArrayList<>(
            List.of(new Background("--on van-22", line), new Background("--on van-2*", line)));
    try {
      waits.forEach(one -> awaitText(one.out, "begun"));
      fleet.stop("van-22");
      waits.add(new Background("--on van-22 -o json", "true"));
      waits.forEach(one -> awaitText(one.err, "van-22 is silent"));
    } finally {
      Files.delete(hold);
      fleet.awaitAll();
    }
    for (Background one : waits) {
      assertThat(one.result.get().err())
          .containsOnlyOnce("van-22 is silent")
          .containsOnlyOnce("van-22 is back");
    }
  }

  @Test
  void outputBeyondOneMegabyteIsAFailureThatSaysSo() {
    Lab.Result cut = run("--on van-1 --", "head", "-c1000001", "/dev/zero");
    assertThat(cut.exit()).isEqualTo(Exit.FAILED);
    assertThat(cut.err()).contains("the output is incomplete: it exceeds 1 MB");
  }

  @Test
  void argumentsArriveAsTypedAlsoWithoutTheDashes() {
    List<String> typed =
        List.of(
            "-h",
            "--dry-run",
            "--",
            "",
            "a b",
            "it's",
            "\"q\"",
            "$HOME",
            "${HOME}",
            "*",
            "; id",
            "1\n2\r",
            "@f",
            "\\");
    String[] command =
        Stream.concat(Stream.of("printf", "<%s>"), typed.stream()).toArray(String[]::new);
    String printed = typed.stream().map(word -> "<" + word + ">").collect(Collectors.joining());
    assertThat(run("--on van-1 --", command)).isEqualTo(new Lab.Result(0, printed, ""));
    assertThat(run("--on van-1", command).out()).isEqualTo(printed);
    assertThat(run("--on van-1 --", "no-such-program").exit()).isEqualTo(127);
    assertThat(run("--on van-1 --", "id", "-u").out()).matches("[1-9][0-9]*\n");
  }

  @Test
  void mistakesAreRefusedBeforeATaskIsAdded() {
    int before = count("run-command");
    assertThat(run("uptime --on van-1").err()).contains("specify the machines before the command");
    assertThat(run("--on van-1 --", "echo", "x".repeat(508)).err()).contains("at most 512 bytes");
    assertThat(run("--on van-1 --", "df | tail").err()).contains("sh -c 'df | tail'");
    assertThat(run("--on van-1 --max-time 13h -- true").exit()).isEqualTo(Exit.USAGE);
    assertThat(run("--on shy -- true").err())
        .contains("shy does not accept commands", "config accept scripts");
    assertThat(run("--on van-1,shy --batch 1 -- true").exit()).isEqualTo(Exit.USAGE);
    assertThat(run("--all --dry-run -- df -h").out()).contains("df -h", "expires in 1 h", "van-22");
    assertThat(count("run-command")).isEqualTo(before);
  }

  @Test
  void eachLineOfSeveralMachinesBeginsWithItsName() {
    Lab.Result all = run("--on van-* --batch 1 --", "printf", "a\\tb\\033c\\nd");
    assertThat(all.out()).isEqualTo("van-1:  a\tb\033c\nvan-1:  d\nvan-22: a\tb\033c\nvan-22: d\n");
    assertThat(all.exit()).isZero();

    Lab.Result some = run("--all -- sh -c", "echo bad >&2; exit 4");
    assertThat(some.exit()).isEqualTo(Exit.FAILED);
    assertThat(some.out()).isEmpty();
    assertThat(some.err())
        .contains("van-1:  bad\nvan-1:  (exit code 4)\n")
        .containsPattern("shy: +\\(.*does not accept commands");

    assertThat(run("--on van-* -o json --", "printf", "\\377").out())
        .contains(
            "\"node\":\"van-22\"",
            "\"exit_code\":0",
            "\"stdout_base64\":\"/w==\"",
            "\"complete\":true");
  }

  @Test
  void aCommandWaitsNeitherForAJobNorForAnotherCommandAndCanBeCancelled() throws Exception {
    Path hold = Files.createFile(fleet.file("van-22", "hold"));
    String job = fleet.add("task add update-maps --on van-22");
    List<String> hung = new ArrayList<>();
    for (int i = 1; i < RemoteCommands.RUNNING_MAX; i++) {
      hung.add(fleet.add("run --on van-22 --no-wait -- sleep 1000"));
    }
    assertThat(run("--on van-22 -- echo free").out()).isEqualTo("free\n");
    hung.add(fleet.add("run --on van-22 --no-wait -- sleep 1000"));
    await(TIMEOUT).until(() -> hung.stream().allMatch(id -> status(id).equals("running")));

    String further = fleet.add("run --on van-22 --no-wait -- true");
    await(TIMEOUT)
        .until(() ->
            fleet
                .agent("van-22")
                .api()
                .call("why.task", Map.of("id", further))
                .document()
                .toString()
                .contains("16 commands are already running"));
    assertThat(fleet.type("task cancel --wait " + hung.remove(0)).exit()).isZero();
    await(TIMEOUT).until(() -> status(further).equals("done"));

    assertThat(status(job)).isEqualTo("running");
    Files.delete(hold);
    assertThat(fleet.type("task add update-maps --on van-22 --wait").exit())
        .as("commands hold up no order")
        .isZero();
    hung.forEach(id -> fleet.ask("task.cancel", Map.of("id", id)));
  }

  @Test
  void aCommandThatTakesTooLongIsEndedAndKeepsItsOutput() {
    Lab.Result late = run("--on van-1 --max-time 2s -- sh -c", "echo begun; exec sleep 1000");
    assertThat(late.exit()).isEqualTo(Exit.FAILED);
    assertThat(late.out()).isEqualTo("begun\n");
    assertThat(late.err()).contains("--max-time");
  }

  @Test
  void anAbsentMachineHoldsUpNoOtherAndItsCommandExpires() throws Exception {
    fleet.stop("van-22");
    try {
      fleet.awaitReachable("van-22", false);
      Lab.Result some = run("--on van-* -- echo here");
      assertThat(some.exit()).isEqualTo(Exit.DEGRADED);
      assertThat(some.out()).isEqualTo("van-1:  here\n");
      assertThat(some.err()).contains("van-22: (away since");

      Lab.Result expired = run("--on van-22 --expires 2s -- true");
      assertThat(expired.exit()).isEqualTo(Exit.FAILED);
      assertThat(expired.err()).containsIgnoringCase("expired");
    } finally {
      fleet.awaitAll();
    }
  }

  @Test
  void overASharedFolderOnlyShortPlainOutputIsComplete() throws Exception {
    Path drop = Files.createDirectory(folder.resolve("drop"));
    String link = "{name: nas, files: \"" + drop + "\"}";
    try (OrderedFleet far = new OrderedFleet(folder.resolve("far"), 1, "links: [" + link + "]\n")) {
      far.join("buoy", ACCEPTS, link);
      far.awaitAll();
      assertThat(far.type("run --on buoy -- echo fine").out()).isEqualTo("fine\n");
      Lab.Result end = far.type("run --on buoy -- seq 1000");
      assertThat(end.exit()).isEqualTo(Exit.FAILED);
      assertThat(end.out()).startsWith("[...] ").endsWith("\n1000\n");
      assertThat(end.err()).contains("the output is incomplete: a radio, folder or USB drive");
    }
  }
}
