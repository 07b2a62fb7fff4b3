package io.echofield.swarmkit.tools.it.tasks;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.ledger.RemoteCommands;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal pipes =
        new Terminal(
            InputStream.nullInputStream(),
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
  void outputBeyondOneMegabyteIsAFailureThatSaysSo() {
    Lab.Result cut = run("--on van-1 --", "head", "-c1000001", "/dev/zero");
    assertThat(cut.exit()).isEqualTo(Exit.FAILED);
    assertThat(cut.err()).contains("the output is incomplete: beyond 1 MB");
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
    assertThat(run("uptime --on van-1").err()).contains("name the machines before the command");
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
    assertThat(all.out()).isEqualTo("van-1:  a\tb?c\nvan-1:  d\nvan-22: a\tb?c\nvan-22: d\n");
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
    await(PATIENCE).until(() -> hung.stream().allMatch(id -> status(id).equals("running")));

    String further = fleet.add("run --on van-22 --no-wait -- true");
    await(PATIENCE)
        .until(
            () ->
                fleet
                    .agent("van-22")
                    .api()
                    .call("why.task", Map.of("id", further))
                    .document()
                    .toString()
                    .contains("16 commands run"));
    assertThat(fleet.type("task cancel --wait " + hung.remove(0)).exit()).isZero();
    await(PATIENCE).until(() -> status(further).equals("done"));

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
