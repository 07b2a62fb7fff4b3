package io.echofield.swarmkit.machine.process;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that misbehaving programs end in bounded time with a clear result and leave no process
 * behind.
 */
@Needs.Time
class ProgramIT {
  /** Less than the programs sleep. */
  private static final long LATE_SECONDS_MAX = 32;

  @TempDir Path folder;

  @Test
  void exitCodeAndOutputAreReturned() throws Exception {
    Program.Result ended = run("echo one; echo two >&2; exit 3");
    assertThat(ended).isEqualTo(new Program.Result(3, "one\ntwo\n", false, false, List.of(), ""));
    assertThat(ended.lastLine()).isEqualTo("two");
    assertThat(run("kill -9 $$").exit()).isEqualTo(137);
  }

  @Test
  void theEnvironmentIsEmptyTheInputClosedAndTheFolderItsOwn() throws Exception {
    Program.Result ended = run("cat; pwd; ls -A; env | cut -d= -f1 | sort");
    assertThat(ended.output().lines().toList().subList(1, 5))
        .containsExactly("ECHOFIELD_PROGRAM", "LC_ALL", "PATH", "PWD");
    Path own = Path.of(ended.output().lines().findFirst().orElseThrow());
    assertThat(own).doesNotExist();
    assertThat(own.getFileName().toString()).startsWith("echofield-run-");
  }

  @Test
  void argumentsReachNoShell() throws Exception {
    Path program = program("show", "for a in \"$@\"; do echo \"<$a>\"; done");
    List<String> hostile =
        List.of("; rm -rf /", "$(id)", "`id`", "--flag", "../..", "", "a b", "*");
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(hostile);
    assertThat(Program.run(command, Waits.ampleDeadlineNanos()).output().lines())
        .containsExactlyElementsOf(hostile.stream().map(text -> "<" + text + ">").toList());
  }

  @Test
  void aProcessThatIgnoresSigtermIsKilled() throws Exception {
    Program.Result ended =
        runLate("trap '' TERM; echo $$ >" + pidFile(1) + "; while :; do sleep 1; done");
    assertThat(ended.timedOut()).isTrue();
    assertThat(ended.exit()).isEqualTo(137);
    assertNoneLeft();
  }

  @Test
  void aProcessThatEndsOnSigtermCausesNoWait() throws Exception {
    String script = "trap 'echo bye; exit 4' TERM; sleep 50 & echo $! >" + pidFile(1) + "; wait";
    List<String> command = List.of(program("program", script).toString());
    Program.Result ended =
        late(deadline -> {
          FutureTask<Program.Result> call = new FutureTask<>(() -> Program.run(command, deadline));
          new Thread(call).start();
          Duration halfTheGrace = Duration.ofMillis(Program.GRACE_MILLIS / 2);
          return Waits.resultOf(call, halfTheGrace.plusNanos(deadline - System.nanoTime()));
        });
    assertThat(ended).isEqualTo(new Program.Result(4, "bye\n", true, false, List.of(), ""));
  }

  @Test
  void aChildThatLeavesItsSessionIsFoundAfterANormalEnd() throws Exception {
    Program.Result ended =
        run(
            "setsid sh -c 'trap \"\" TERM HUP; echo $$ >"
                + pidFile(1)
                + "; while :; do sleep 1; done' & sleep 60 & echo $! >"
                + pidFile(2)
                + "; env -i /bin/sleep 60 & echo $! >"
                + pidFile(3)
                + "; until [ -s "
                + pidFile(1)
                + " ]; do :; done; echo done");
    assertThat(ended.exit()).isZero();
    assertThat(ended.output()).isEqualTo("done\n");
    assertThat(ended.strays()).hasSizeGreaterThanOrEqualTo(3);
    assertNoneLeft();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env -i setsid -f %s",
        "cd /; env -i setsid -f %s",
        "(env -i setsid sh -c '(%s &)' &)",
        "env -i setsid -f setsid -f env -i %s"
      })
  void aChildThatLeavesItsSessionAndEnvironmentIsFound(String escape) throws Exception {
    Path stray = program("stray", "echo $$ >" + pidFile(1) + "; exec sleep 60");
    String wait = "; until [ -s " + pidFile(1) + " ]; do :; done";
    assertThat(run(escape.formatted(stray) + wait).strays()).isNotEmpty();
    assertNoneLeft();
  }

  @Test
  void aChildThatLeavesItsSessionAndHangsIsFoundAtTheDeadline() throws Exception {
    String loop = "trap \"\" TERM HUP; echo $$ >" + pidFile(1) + "; while :; do sleep 1; done";
    assertThat(runLate("(setsid sh -c '" + loop + "' &) ; sleep 60").timedOut()).isTrue();
    assertNoneLeft();
  }

  @Test
  void aGigabyteOfOutputIsReadAndDropped() throws Exception {
    Program.Result ended = run("head -c 1000000000 /dev/zero | tr '\\0' x; exit 5");
    assertThat(ended.exit()).isEqualTo(5);
    assertThat(ended.output()).hasSize(Program.OUTPUT_BYTES_MAX);
  }

  @Test
  void theBeginningAndTheEndOfALongOutputAreKept() throws Exception {
    String row = "head -c 100000000 /dev/zero | tr '\\0' x; echo";
    String script = "echo 'first line | more=1'; " + row + "; echo last line";
    Program.Result ended = run(script);
    assertThat(ended.output()).startsWith("first line | more=1\n").hasSize(65_536);
    assertThat(ended.lastLine()).isEqualTo("last line");
    String text = "é".repeat(30_000);
    Path file = Files.writeString(folder.resolve("text"), "a" + text);
    assertThat(run("cat " + file).output()).isEqualTo("a" + text);
  }

  @Test
  void aChildThatPrintsForEverEndsWithItsParent() throws Exception {
    // proc(5): wchar counts the bytes that a process has written; six digits are enough.
    String untilFull = "until grep -q 'wchar: ......' /proc/$!/io; do sleep 0.1; done";
    Program.Result ended = run("yes & echo $! >" + pidFile(1) + "; " + untilFull + "; exit 6");
    assertThat(ended.exit()).isEqualTo(6);
    assertThat(ended.output()).hasSize(Program.OUTPUT_BYTES_MAX);
    assertNoneLeft();
  }

  @Test
  void aProcessThatClosesItsOutputAndKeepsRunningIsKilledAtTheDeadline() throws Exception {
    Program.Result ended =
        runLate("echo first; exec >&- 2>&-; echo $$ >" + pidFile(1) + "; sleep 60");
    assertThat(ended.timedOut()).isTrue();
    assertThat(ended.output()).isEqualTo("first\n");
    assertNoneLeft();
  }

  @Test
  void aProgramThatReplacesItsFileFinishesAndIsCheckedAgainNextTime() throws Exception {
    Path program =
        program(
            "changing",
            "printf '#!/bin/sh\\necho new\\n' >\"$0.new\"; chmod 777 \"$0.new\"; mv \"$0.new\" \"$0\"; echo old");
    assertThat(Program.run(List.of(program.toString()), Waits.ampleDeadlineNanos()).output())
        .isEqualTo("old\n");
    assertThatThrownBy(() -> Program.run(List.of(program.toString()), Waits.ampleDeadlineNanos()))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "refused to run " + program + ": others may change it; type: chmod go-w " + program);
  }

  @Test
  void anUnsafeProgramIsNotRun() throws Exception {
    assertThatThrownBy(() -> Program.run(List.of("sh"), Waits.ampleDeadlineNanos()))
        .hasMessage("\"sh\" must be an absolute path");
    assertThatThrownBy(() -> Program.run(List.of("/no/such"), Waits.ampleDeadlineNanos()))
        .hasMessage("there is no program /no/such");
    assertThatThrownBy(() -> Program.run(List.of(folder.toString()), Waits.ampleDeadlineNanos()))
        .hasMessage("there is no program " + folder);
    Path text = Files.writeString(folder.resolve("text"), "x");
    assertThatThrownBy(() -> Program.run(List.of(text.toString()), Waits.ampleDeadlineNanos()))
        .hasMessage(text + " is not executable; type: chmod a+rx " + text);
  }

  @Test
  void aServiceKeepsRunningIfThatIsIntended() throws Exception {
    Path program = program("start", "sleep 50 & echo $! >" + pidFile(1));
    assertThat(Program.launch(List.of(program.toString()), Waits.ampleDeadlineNanos()).exit())
        .isZero();
    ProcessHandle daemon = ProcessHandle.of(pid(1)).orElseThrow();
    assertThat(daemon.isAlive()).isTrue();
    daemon.destroyForcibly();
  }

  @Test
  void aServiceScriptThatHangsLeavesNothing() throws Exception {
    Path program = program("hang", "sleep 50 & echo $! >" + pidFile(1) + "; sleep 60");
    assertThat(late(deadline -> Program.launch(List.of(program.toString()), deadline)).timedOut())
        .isTrue();
    assertNoneLeft();
  }

  @Test
  void anInterruptLeavesNothing() throws Exception {
    Path program = program("long", "echo $$ >" + pidFile(1) + "; sleep 60");
    Thread thread =
        new Thread(() -> {
          try {
            Program.run(List.of(program.toString()), Waits.ampleDeadlineNanos());
          } catch (IOException | InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    thread.start();
    await().until(() -> Files.exists(pidFile(1)) && Files.size(pidFile(1)) > 0);
    thread.interrupt();
    thread.join();
    assertNoneLeft();
  }

  @Test
  void interruptsLetAScriptAndItsChildrenCleanUp() throws Exception {
    Path cleaned = pidFile(1).resolveSibling("cleaned");
    String text =
        """
        #!/bin/sh
        trap 'wait; echo tidy; exit 1' TERM
        echo begun
        (trap 'sleep 0.2; touch %s; exit' TERM; echo $$ >%s; while :; do sleep 0.05; done) &
        wait
        """
            .formatted(cleaned, pidFile(1));
    List<String> command = List.of(program("tidy", text).toString());
    FutureTask<Program.Result> run =
        new FutureTask<>(() -> Program.runScript(command, Waits.ampleDeadlineNanos()));
    Thread thread = new Thread(run);
    thread.start();
    await().until(() -> Files.exists(pidFile(1)) && Files.size(pidFile(1)) > 0);
    while (thread.isAlive()) {
      thread.interrupt();
      thread.join(1);
    }
    assertThatThrownBy(run::get)
        .cause()
        .isInstanceOfSatisfying(
            Program.StoppedException.class,
            stopped -> assertThat(stopped.output()).contains("begun", "tidy"));
    assertThat(cleaned).exists();
    assertNoneLeft();
  }

  @Test
  void processesLeftByAKilledAgentAreEndedAtTheNextStart() throws Exception {
    Process gone = new ProcessBuilder("true").start();
    gone.waitFor();
    Process orphan = sleeper(Program.MARKER, gone.pid());
    Process ours = sleeper(Program.MARKER, ProcessHandle.current().pid());
    Process service = sleeper(Program.LAUNCH_MARKER, gone.pid());
    List<String> words = new LimitMark(gone.pid(), 1).wrap(List.of("/usr/bin/sleep", "60"));
    Process nameless = new ProcessBuilder(words).start();
    // Agents of other tests that start in this moment end such leftovers too.
    await().until(() -> LimitMark.of(nameless.pid()).isPresent() || !nameless.isAlive());
    try {
      assertThat(Program.killLeftovers()).isLessThanOrEqualTo(2);
      assertThat(Waits.awaitExit(orphan, Duration.ofSeconds(5))).isTrue();
      assertThat(Waits.awaitExit(nameless, Duration.ofSeconds(5))).isTrue();
      assertThat(ours.isAlive()).isTrue();
      assertThat(service.isAlive()).isTrue();
    } finally {
      List.of(orphan, ours, service, nameless).forEach(Process::destroyForcibly);
    }
  }

  private static Process sleeper(String marker, long agent) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sleep", "60");
    builder.environment().put(marker, agent + "-1-1");
    return builder.start();
  }

  @Test
  void textReachesTheInput() throws Exception {
    Path mail = folder.resolve("mail");
    Path program = program("sendmail", "cat >" + mail);
    Program.launchScriptWithInput(List.of(program.toString()), "héllo", Waits.ampleDeadlineNanos());
    assertThat(mail).hasContent("héllo");
    assertThat(
            Program.launchScriptWithInput(
                    List.of("/bin/true"), "unread", Waits.ampleDeadlineNanos())
                .exit())
        .isZero();
  }

  private Program.Result run(String script) throws Exception {
    return Program.run(List.of(program("program", script).toString()), Waits.ampleDeadlineNanos());
  }

  private Program.Result runLate(String script) throws Exception {
    List<String> command = List.of(program("program", script).toString());
    return late(deadline -> Program.run(command, deadline));
  }

  /**
   * Runs a program that hangs after it has written the first pid file. Doubles the timeout until
   * the program gets that far.
   */
  private Program.Result late(Attempt attempt) throws Exception {
    for (long seconds = 1; seconds <= LATE_SECONDS_MAX; seconds *= 2) {
      Program.Result ended = attempt.until(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
      if (Files.exists(pidFile(1)) && Files.size(pidFile(1)) > 0) {
        return ended;
      }
    }
    throw new AssertionError("the program never wrote " + pidFile(1));
  }

  private interface Attempt {
    Program.Result until(long deadlineNanos) throws Exception;
  }

  private Path program(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Path pidFile(int number) {
    return folder.resolve("pid" + number);
  }

  private long pid(int number) throws IOException {
    return Long.parseLong(Files.readString(pidFile(number)).strip());
  }

  private void assertNoneLeft() throws IOException {
    for (int number = 1; Files.exists(pidFile(number)); number++) {
      assertThat(ProcessTable.stat(pid(number)).filter(stat -> !stat.isDead())).isEmpty();
    }
  }
}
