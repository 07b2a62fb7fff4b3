package io.echofield.swarmkit.machine.service;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.fixtures.TestMachine;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.process.Uptime;
import io.echofield.swarmkit.machine.service.Service.Kind;
import io.echofield.swarmkit.machine.service.Service.State;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests real daemons below a folder that represents the machine. Scripts stand in for systemd and
 * Docker.
 */
@Needs.Python
@Needs.Tools
class ServicesIT {
  private TestMachine machine;
  private Services services;

  @BeforeEach
  void make(@TempDir Path root) throws IOException {
    machine = new TestMachine(root);
    services = new Services(root);
  }

  @AfterEach
  void end() throws IOException {
    machine.close();
  }

  @Test
  void aKillIsDistinguishedFromAnIntendedStop() throws Exception {
    assertThat(look("ef-web").state()).isEqualTo(State.STOPPED);
    long beforeMillis = Uptime.millis();
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    Service runs = look("ef-web");
    assertThat(runs.kind()).isEqualTo(Kind.INIT_SCRIPT);
    assertThat(runs.pids()).containsExactly(machine.pid());
    // Its process is there before its program.
    await().until(() -> Services.memoryBytes(runs) > 1_000_000);
    assertThat(Services.memoryBytes(runs)).isLessThan(100_000_000);
    assertThat(runs.ageMillis()).isLessThanOrEqualTo(Uptime.millis() - beforeMillis);
    machine.signal("KILL");
    awaitLife(State.DOWN);
    assertThat(look("ef-web").reason()).isEqualTo("no process");
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    machine.runWebScript("stop");
    awaitLife(State.STOPPED);
  }

  @Test
  void anUnconfiguredPidFileShowsAStopAndLetsAHungServiceBeKilled() throws Exception {
    String file = machine.pidFile().toString();
    machine.writePlainInitScript(
        "&\n echo $! > " + file, "kill $(cat " + file + "); rm -f " + file);
    assertThat(look("ef-web").state()).isEqualTo(State.STOPPED);
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    long old = machine.pid();
    machine.signal("STOP");
    awaitLife(State.DOWN);
    assertThat(services.restart("ef-web", Waits.ampleDeadlineNanos()).service().pids())
        .containsExactly(machine.pid())
        .doesNotContain(old);
    assertThat(ProcessTable.stat(old)).isEmpty();
    machine.runWebScript("stop");
    awaitLife(State.STOPPED);
  }

  /** Its state is unknown, but a restart still works. */
  @Test
  void aScriptWithoutStatusGivesNoStateButCanRestartItsService() throws Exception {
    machine.writePlainInitScript("&", machine.killCommand());
    for (String action : List.of("start", "stop")) {
      machine.runWebScript(action);
      awaitLife(State.UNREPORTED);
    }
    services.restart("ef-web", Waits.ampleDeadlineNanos());
    await().until(this::answers);
    machine.runWebScript("stop");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "echo runs, RUNS",
    "echo ef-web is NOT running, STOPPED",
    "exit 1, STOPPED",
    "exit 3, STOPPED",
    "echo ef-web is dead but pid file exists; exit 1, DOWN"
  })
  void aStatusAnswerIsTrustedAsFarAsItIsConclusive(String status, State life) throws Exception {
    machine.writeProgram(
        "etc/init.d/ef-web", "case $1 in start) : ;; status) " + status + "\n;; esac");
    assertThat(look("ef-web").state()).isEqualTo(life);
  }

  /** The service is recognised although its script has neither a status nor a pid file. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"env", "exec"})
  void aServiceWhoseStartDoesNotReturnIsLeftRunning(String how) throws Exception {
    machine.writePlainInitScript("", machine.killCommand());
    Path script = machine.root().resolve("etc/init.d/ef-web");
    Files.writeString(script, Files.readString(script).replace("start) ", "start) " + how + " "));
    Services.RestartResult restarted = services.restart("ef-web", in(5));
    assertThat(restarted.remark()).startsWith("its start does not return: end the line");
    await().until(this::answers);
    List<Long> old = restarted.service().pids();
    assertThat(old).hasSize(how.equals("exec") ? 1 : 2);
    assertThat(look("ef-web").pids()).isEqualTo(old);

    new ProcessBuilder("/bin/kill", "-STOP", String.valueOf(old.get(0))).start().waitFor();
    assertThat(services.restart("ef-web", in(14)).service().pids())
        .doesNotContainAnyElementsOf(old);
    assertThat(ProcessTable.stats(old)).isEmpty();
    machine.runWebScript("stop");
    await().until(() -> look("ef-web").state() == State.UNREPORTED);
  }

  @Test
  void aStartThatOnlyWaitsIsKilled() throws Exception {
    machine.writeProgram("etc/init.d/bad", "case $1 in start) while :; do sleep 0.2; done ;; esac");
    assertThatThrownBy(() -> services.restart("bad", in(3)))
        .hasMessageEndingWith("etc/init.d/bad start timed out and was killed");
  }

  @Test
  void aPidOfAnotherProgramIsNotTheService() throws Exception {
    Process other = new ProcessBuilder("/bin/sleep", "50").start();
    Files.writeString(machine.pidFile(), other.pid() + "\n");
    Files.setLastModifiedTime(machine.pidFile(), FileTime.fromMillis(0));
    Service service = look("ef-web");
    assertThat(service.state()).isEqualTo(State.DOWN);
    assertThat(service.reason())
        .matches(
            "no python3 process; its PID "
                + other.pid()
                + " now belongs to sleep, started [0-2][0-9]:[0-5][0-9] UTC");
    Services.RestartResult after = services.restart("ef-web", Waits.ampleDeadlineNanos());
    assertThat(after.service().state()).isEqualTo(State.RUNS);
    Path old = Path.of(machine.pidFile() + ".old");
    assertThat(after.remark()).isEqualTo("its old pid file is " + old + " now");
    assertThat(old).hasContent(other.pid() + "\n");
    assertThat(other.isAlive()).as("a stranger is not killed").isTrue();
    other.destroyForcibly();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start-stop-daemon --start -b -m -p $PIDFILE -a $WRAPPER",
        "start-stop-daemon --start -b -m -p $PIDFILE -x $WRAPPER",
        "nohup $WRAPPER >/dev/null 2>&1 & echo $! >$PIDFILE"
      })
  void aWrapperThatBecomesTheServerIsTheService(String start) throws Exception {
    String wrapper = machine.writeWrapper().toString();
    String stop = "start-stop-daemon --stop --oknodo -p $PIDFILE -x " + wrapper + "; rm $PIDFILE";
    machine.writeInitScript("ef-web", start.replace("$WRAPPER", wrapper), stop);
    assertItIsRestartedOnce("python3");
  }

  @Test
  void aDaemonThatRenamesItselfIsTheService() throws Exception {
    Path daemon = machine.writeProgram("usr/sbin/renamed", "");
    Files.writeString(daemon, "#!/usr/bin/perl\n$0 = 'renamed - sleeping';\nsleep 1 while 1;\n");
    machine.writeInitScript(
        "ef-web",
        "start-stop-daemon --start -b -m -p $PIDFILE -x " + daemon,
        "start-stop-daemon --stop --oknodo -p $PIDFILE --remove-pidfile");
    assertItIsRestartedOnce("renamed - sleep");
  }

  /** The script's own stop may not find the process. */
  private void assertItIsRestartedOnce(String nameNow) throws Exception {
    machine.runWebScript("start");
    awaitName(nameNow);
    long old = machine.pid();
    assertThat(look("ef-web").pids()).containsExactly(old);
    assertThat(look("ef-web").state()).isEqualTo(State.RUNS);
    Service after = services.restart("ef-web", Waits.ampleDeadlineNanos()).service();
    assertThat(after.pids()).containsExactly(machine.pid()).doesNotContain(old);
    assertThat(ProcessTable.stat(old)).isEmpty();
    awaitName(nameNow);
    assertThat(look("ef-web").state()).isEqualTo(State.RUNS);
  }

  private void awaitName(String name) {
    await()
        .ignoreExceptions()
        .until(() -> ProcessTable.stat(machine.pid()).orElseThrow().name().equals(name));
  }

  /** The second copy finds the port in use and ends, but leaves its number in the pid file. */
  @Test
  void aSecondStartDoesNotHideTheServiceThatRuns() throws Exception {
    String start = "nohup " + machine.writeWrapper() + " >/dev/null 2>&1 & echo $! >$PIDFILE";
    machine.writeInitScript("ef-web", start, "kill $(cat $PIDFILE); rm $PIDFILE");
    machine.runWebScript("start");
    awaitName("python3");
    long first = machine.pid();
    assertThat(look("ef-web").state()).isEqualTo(State.RUNS);
    await().until(this::answers);
    machine.runWebScript("start");
    await().until(() -> ProcessTable.stat(machine.pid()).filter(stat -> !stat.isDead()).isEmpty());
    assertThat(look("ef-web").pids()).containsExactly(first);
    assertThat(services.restart("ef-web", Waits.ampleDeadlineNanos()).service().pids())
        .doesNotContain(first);
    assertThat(ProcessTable.stat(first)).isEmpty();
    await().until(this::answers);
  }

  private boolean answers() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), machine.port())) {
      return socket.isConnected();
    } catch (IOException e) {
      return false; // not yet
    }
  }

  /** Otherwise, anyone who may write the file could have any process killed. */
  @Test
  void aPidFileThatOthersMayWriteIsNotTrusted() throws Exception {
    Process other = otherPython();
    Files.writeString(machine.pidFile(), other.pid() + "\n");
    Files.setPosixFilePermissions(machine.pidFile(), PosixFilePermissions.fromString("rw-rw-rw-"));
    String reason =
        "cannot tell whether process "
            + other.pid()
            + " (python3) is ef-web: others may write "
            + machine.pidFile();
    awaitName("python3");
    assertThat(look("ef-web").state()).isEqualTo(State.UNKNOWN);
    assertThat(look("ef-web").reason()).isEqualTo(reason);
    assertThatThrownBy(() -> services.restart("ef-web", Waits.ampleDeadlineNanos()))
        .hasMessage(reason + "; restart it by hand");
    assertThat(other.isAlive()).isTrue();
    other.destroyForcibly();
  }

  /** It may be the service, or not: only its arguments differ. */
  private static Process otherPython() throws IOException {
    return new ProcessBuilder("/usr/bin/python3", "-c", "import time; time.sleep(50)").start();
  }

  /** Many services write their pid file as a user without rights. */
  @Test
  void anotherProgramInAPidFileThatOthersMayWriteIsNoService() throws Exception {
    Process other = new ProcessBuilder("/bin/sleep", "50").start();
    Files.writeString(machine.pidFile(), other.pid() + "\n");
    Files.setPosixFilePermissions(machine.pidFile(), PosixFilePermissions.fromString("rw-rw-rw-"));
    assertThat(look("ef-web").state()).isEqualTo(State.DOWN);
    assertThat(services.restart("ef-web", Waits.ampleDeadlineNanos()).service().state())
        .isEqualTo(State.RUNS);
    assertThat(other.isAlive()).isTrue();
    other.destroyForcibly();
  }

  /** A mistake in a script must not kill the first process of the machine. */
  @Test
  void theFirstProcessAndTheAgentAreNoServices() throws Exception {
    for (long pid : List.of(1L, ProcessHandle.current().pid())) {
      Files.writeString(machine.pidFile(), pid + "\n");
      assertThat(look("ef-web").state()).isEqualTo(State.UNKNOWN);
    }
    Files.delete(machine.pidFile());
  }

  @Test
  void aHaltedServiceIsKilledAndStartedOnce() throws Exception {
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    long old = machine.pid();
    machine.signal("STOP");
    awaitLife(State.DOWN);
    assertThat(look("ef-web").reason()).isEqualTo("its process " + old + " is halted by a signal");
    Service after = services.restart("ef-web", Waits.ampleDeadlineNanos()).service();
    assertThat(after.state()).isEqualTo(State.RUNS);
    assertThat(after.pids()).doesNotContain(old);
    assertThat(ProcessTable.stat(old).filter(stat -> !stat.isDead())).isEmpty();
  }

  @Test
  void anUnknownServiceIsReported() throws Exception {
    for (String name : List.of("none", "../ef-web", "-x", "a b", "")) {
      assertThat(services.status(name, Waits.ampleDeadlineNanos())).as(name).isEmpty();
    }
    assertThatThrownBy(() -> services.restart("none", Waits.ampleDeadlineNanos()))
        .isInstanceOf(IOException.class)
        .hasMessage("no service none here: no unit, init script or container");
  }

  @Test
  void aScriptThatFailsToStartSaysSo() throws Exception {
    machine.writeProgram(
        "etc/init.d/bad", "PIDFILE=/run/ef-none.pid\n[ $1 = start ] && exit 6; exit 0");
    assertThatThrownBy(() -> services.restart("bad", Waits.ampleDeadlineNanos()))
        .hasMessageEndingWith("etc/init.d/bad start failed with exit code 6");
  }

  /** Otherwise, a rule would stop the service for good. */
  @Test
  void aServiceWhoseRestartFailedIsDownUntilItRunsAgain() throws Exception {
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    Path jammed = Files.createFile(machine.startBlockerFile());
    assertThatThrownBy(() -> services.restart("ef-web", Waits.ampleDeadlineNanos()))
        .hasMessageContaining("code 6");
    assertThat(look("ef-web").state()).isEqualTo(State.DOWN);
    assertThat(look("ef-web").reason()).isEqualTo("its restart failed");

    Files.delete(jammed);
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    machine.runWebScript("stop");
    awaitLife(State.STOPPED);
  }

  /**
   * Simulates an agent that died between stop and start, after the script has forgotten the
   * process.
   */
  @Test
  void processesLeftByAnInterruptedRestartAreKilledByTheNextOne() throws Exception {
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    long old = machine.pid();
    machine.signal("STOP");
    Thread restart =
        new Thread(() ->
            assertThatThrownBy(() -> services.restart("ef-web", Waits.ampleDeadlineNanos()))
                .isNotNull());
    restart.start();
    await().until(() -> !Files.exists(machine.pidFile()));
    restart.interrupt();
    restart.join();
    assertThat(ProcessTable.stat(old)).isPresent();
    assertThat(look("ef-web").state()).isEqualTo(State.DOWN);

    assertThat(services.restart("ef-web", Waits.ampleDeadlineNanos()).service().state())
        .isEqualTo(State.RUNS);
    assertThat(ProcessTable.stat(old)).isEmpty();
  }

  @Test
  void aServiceThatWasRestartedCanBeStopped() throws Exception {
    machine.runWebScript("start");
    awaitLife(State.RUNS);
    services.restart("ef-web", Waits.ampleDeadlineNanos());
    machine.runWebScript("stop");
    awaitLife(State.STOPPED);
  }

  @Test
  void systemdDistinguishesInactiveFromFailed() throws Exception {
    Files.createDirectories(machine.root().resolve("run/systemd/system"));
    Path state = machine.root().resolve("state");
    Path calls = machine.root().resolve("calls");
    machine.writeProgram(
        "usr/bin/systemctl",
        "echo \"$*\" >>"
            + calls
            + "\n[ $1 = restart ] && echo 'ActiveState=active\nSubState=exited' >"
            + state
            + "\n[ $1 = show ] && cat "
            + state
            + "; exit 0");
    Files.writeString(state, "LoadState=not-found\nActiveState=inactive\n");
    assertThat(services.status("ef-none", Waits.ampleDeadlineNanos())).isEmpty();
    Files.writeString(state, "LoadState=loaded\nActiveState=inactive\nSubState=dead\n");
    assertThat(look("app").state()).isEqualTo(State.STOPPED);
    Files.writeString(state, "ActiveState=activating\nSubState=auto-restart\n");
    assertThat(look("app").state()).isEqualTo(State.STARTING);
    Files.writeString(
        state, "ActiveState=failed\nResult=signal\nExecMainCode=2\nExecMainStatus=11\n");
    assertThat(look("app").state()).isEqualTo(State.DOWN);
    assertThat(look("app").reason()).isEqualTo("failed: signal 11");
    Files.delete(calls);
    assertThat(services.restart("app", Waits.ampleDeadlineNanos()).service().reason())
        .isEqualTo("active (exited)");
    assertThat(Files.readAllLines(calls).stream().filter(line -> !line.startsWith("show")))
        .containsExactly("stop --no-block -- app", "reset-failed -- app", "restart -- app");
  }

  @Test
  void aContainerIsAskedOnceWhileItRuns() throws Exception {
    Path state = machine.root().resolve("state");
    Path calls = machine.root().resolve("calls");
    machine.writeProgram("usr/bin/podman", "echo $1 >>" + calls + "; cat " + state);
    Process main = new ProcessBuilder("/bin/sleep", "50").start();
    Files.writeString(state, "abc {\"Status\":\"running\",\"Pid\":" + main.pid() + "}");
    assertThat(look("box").kind()).isEqualTo(Kind.CONTAINER);
    assertThat(look("box").pids()).containsExactly(main.pid());
    assertThat(Files.readAllLines(calls)).hasSize(1);
    main.destroyForcibly().waitFor();
    Files.writeString(state, "abc {\"Status\":\"exited\",\"Pid\":0,\"ExitCode\":137}");
    assertThat(look("box").state()).isEqualTo(State.DOWN);
    Files.writeString(
        state, "abc {\"Status\":\"exited\",\"Pid\":0,\"ExitCode\":137,\"StoppedByUser\":true}");
    assertThat(look("box").state()).isEqualTo(State.STOPPED);
  }

  @Test
  void aContainerKeepsRunningAfterItsRestart() throws Exception {
    Path pid = machine.root().resolve("pid");
    machine.writeProgram(
        "usr/bin/podman",
        """
        PID=%s
        if [ $1 = restart ]; then
          rm $PID
          env -i setsid -f sh -c "echo \\$\\$ >$PID; exec sleep 50"
          until [ -s $PID ]; do :; done
        fi
        echo "abc {\\"Status\\":\\"running\\",\\"Pid\\":$(cat $PID)}"
        """
            .formatted(pid));
    Process old = new ProcessBuilder("/bin/sleep", "50").start();
    Files.writeString(pid, old.pid() + "\n");
    services.restart("box", Waits.ampleDeadlineNanos());
    Service box = look("box");
    assertThat(box.state()).isEqualTo(State.RUNS);
    box.pids()
        .forEach(number -> ProcessHandle.of(number).ifPresent(ProcessHandle::destroyForcibly));
    old.destroyForcibly();
  }

  @Test
  void everyManagerNamesItsServices() throws Exception {
    Files.createDirectories(machine.root().resolve("run/systemd/system"));
    String units = "app.service enabled enabled\\nwg-quick@.service disabled enabled\\n";
    machine.writeProgram("usr/bin/systemctl", "printf '" + units + "'");
    machine.writeProgram("usr/bin/podman", "echo box");
    assertThat(services.names(Waits.ampleDeadlineNanos())).containsExactly("app", "box", "ef-web");
  }

  private Service look(String name) throws IOException, InterruptedException {
    return services.status(name, Waits.ampleDeadlineNanos()).orElseThrow();
  }

  private void awaitLife(State life) {
    await().until(() -> look("ef-web").state() == life);
  }

  private static long in(int seconds) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }
}
