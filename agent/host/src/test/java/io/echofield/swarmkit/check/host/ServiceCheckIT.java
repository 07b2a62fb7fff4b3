package io.echofield.swarmkit.check.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.fixtures.TestMachine;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a real web server with an init script. */
@Needs.Python
@Needs.Tools
class ServiceCheckIT {
  private static final Reading UP = new Reading("web_up", 1_000, HealthState.OK);
  private static final Reading DOWN = new Reading("web_up", 0, HealthState.CRITICAL);

  private static final long LONG_START_MILLIS = Waits.ampleTimeout().toMillis();
  private static final String NO_ANSWER = "connected, no answer in 1 s";

  private TestMachine machine;

  @BeforeEach
  void make(@TempDir Path root) throws Exception {
    machine = new TestMachine(root);
  }

  @AfterEach
  void end() throws IOException {
    machine.close();
  }

  @Test
  void aKilledServiceIsDownAndAStoppedOneIsNot() throws Exception {
    ServiceCheck check = check(url("/"), LONG_START_MILLIS);
    assertThat(look(check).readings()).extracting(Reading::name).containsExactly("web_stopped");
    machine.runWebScript("start");
    awaitReading(check, UP);
    assertThat(look(check).details())
        .extracting(Reading::text)
        .contains("web_procs 1 ok", "web_starts 1 ok");
    machine.signal("KILL");
    Findings killed = awaitReading(check, DOWN);
    assertThat(killed.reasons()).containsEntry("web_up", "no process");
    assertThat(killed.details()).extracting(Reading::text).contains("web_procs 0 ok");
    machine.runWebScript("start");
    awaitReading(check, UP);
    assertThat(look(check).details()).extracting(Reading::text).contains("web_starts 2 ok");
    machine.runWebScript("stop");
    Findings stopped = look(check);
    assertThat(stopped.readings())
        .containsExactly(new Reading("web_stopped", 1_000, HealthState.DEGRADED));
    assertThat(stopped.reasons().get("web_stopped")).startsWith("apparently stopped");
  }

  @Test
  void aHungServiceIsDownAlthoughItsPortAccepts() throws Exception {
    machine.runWebScript("start");
    ServiceCheck check = check(url("/"), LONG_START_MILLIS);
    awaitReading(check, UP);
    machine.signal("STOP");
    await(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          Findings hung = unanswered(check);
          assertThat(hung.readings()).containsExactly(DOWN);
          assertThat(hung.reasons()).containsEntry("web_up", NO_ANSWER);
        });
    machine.signal("CONT");
    awaitReading(check, UP);
  }

  /** A restart would add to the work, however long that lasts. */
  @Test
  void aSlowServiceIsNotDownWhileItsMachineIsBusy() throws Exception {
    startServer("time.sleep(1000)");
    ServiceCheck check = checkWithLoad();
    await(Duration.ofSeconds(30))
        .until(() -> NO_ANSWER.equals(unanswered(check).reasons().get("web_up")));

    load(10_000);
    Findings busy = unanswered(check);
    assertThat(busy.readings()).isEmpty();
    assertThat(busy.reasons().get("web_slow"))
        .startsWith(NO_ANSWER + ", but this machine is busy: 10000 programs share ");
    for (int i = 0; i < 3; i++) {
      assertThat(unanswered(check).reasons()).containsOnlyKeys("web_slow");
    }
    load(0);
    assertThat(unanswered(check).readings()).containsExactly(DOWN);
  }

  @Test
  void aServerWithAFullQueueIsSlowWhileItsMachineIsBusy() throws Exception {
    // Its own connection fills the queue, so the kernel ignores the next ones.
    startServer("s.listen(0); own = socket.create_connection(s.getsockname()); time.sleep(1000)");
    ServiceCheck check = checkWithLoad();
    await(Duration.ofSeconds(30))
        .until(() -> "no answer in 1 s".equals(lookForASecond(check).reasons().get("web_up")));
    load(10_000);
    assertThat(lookForASecond(check).reasons()).containsOnlyKeys("web_slow");
  }

  /** This may be the last check before a restart, which would then undo the stop. */
  @Test
  void aServiceThatIsStoppedDuringTheRequestIsNotDown() throws Exception {
    startServer("request = s.accept(); os.remove('" + machine.pidFile() + "')");
    ServiceCheck check = check(url("/"), 0);
    Findings interrupted =
        await(Duration.ofSeconds(30))
            .until(() -> look(check), found -> !Files.exists(machine.pidFile()));
    assertThat(interrupted.readings()).extracting(Reading::name).containsExactly("web_stopped");
  }

  @Test
  void aManagerThatHangsLeavesTheServiceTimeToAnswer() throws Exception {
    machine.runWebScript("start");
    ServiceCheck check = check(url("/"), 0);
    awaitReading(check, UP);
    Files.createDirectories(machine.root().resolve("run/systemd/system"));
    machine.writeProgram("usr/bin/systemctl", "exec sleep 1000");
    await(Duration.ofSeconds(30)).until(() -> lookForASecond(check).readings().contains(UP));
  }

  /** Its port is closed, but its process lives, and is so old that a look needs no systemctl. */
  @Test
  void aUnitThatTakesLongToStopIsNotDown() throws Exception {
    oldUnitIs("active");
    ServiceCheck check = check(url("/"), 0);
    assertThat(look(check).readings()).containsExactly(DOWN);
    oldUnitIs("deactivating");
    assertThat(look(check).readings()).extracting(Reading::name).containsExactly("web_stopped");
  }

  @Test
  void aUnitThatTakesLongToStartIsNotUpBeforeSystemdSaysSo() throws Exception {
    oldUnitIs("activating");
    ServiceCheck check = check(new ServiceProbe.Running(), 0);
    for (int i = 0; i < 2; i++) {
      Findings starting = look(check);
      assertThat(starting.readings()).isEmpty();
      assertThat(starting.reasons()).containsOnlyKeys("web_starting");
    }
    oldUnitIs("active");
    assertThat(look(check).readings()).containsExactly(UP);
  }

  /** Its time to start would never be over. */
  @ParameterizedTest
  @ValueSource(strings = {"success", "exit-code"})
  void aServiceThatIsRestartedAgainAndAgainIsUpOnlyIfItAnswers(String result) throws Exception {
    Files.createDirectories(machine.root().resolve("run/systemd/system"));
    Path restarts = machine.root().resolve("restarts");
    machine.writeProgram(
        "usr/bin/systemctl",
        "echo LoadState=loaded; echo ActiveState=activating; echo SubState=auto-restart\n"
            + "echo Result="
            + result
            + "; echo NRestarts=$(cat "
            + restarts
            + ")");
    Files.writeString(restarts, "40");
    ServiceCheck check = check(url("/"), LONG_START_MILLIS);
    assertThat(look(check).reasons()).containsKey("web_starting");
    Files.writeString(restarts, "43");
    Findings loop = look(check);
    assertThat(loop.readings()).containsExactly(DOWN);
    assertThat(loop.reasons().get("web_up"))
        .startsWith("restarted 3 times in ")
        .endsWith("; connection refused");
    machine.runWebScript("start");
    awaitReading(check, UP);
  }

  /** Otherwise, a service that its owner stopped would be started again. */
  @Test
  void aServiceIsNotDownIfAStopAndACrashLookTheSame() throws Exception {
    machine.writePlainInitScript("&", machine.killCommand());
    machine.runWebScript("start");
    awaitReading(check(url("/"), 0), UP);
    machine.runWebScript("stop");
    Reading stopped = new Reading("web_stopped", 1_000, HealthState.DEGRADED);
    assertThat(awaitReading(check(url("/"), 0), stopped).reasons())
        .containsEntry(
            "web_stopped",
            "connection refused; stopped or failed? its script has no status and no pid file:"
                + " let start write /run/ef-web.pid, and stop remove it");
    assertThatThrownBy(() -> look(check(new ServiceProbe.Running(), 0)))
        .isInstanceOf(CheckException.class)
        .hasMessageStartingWith("cannot check: its script has no status and no pid file");
  }

  @Test
  void aServiceThatAnswersIsUpWhateverItsPidFileSays() throws Exception {
    machine.runWebScript("start");
    awaitReading(check(url("/"), 0), UP);
    String right = Files.readString(machine.pidFile());
    Files.delete(machine.pidFile());
    assertThat(look(check(url("/"), 0)).readings()).containsExactly(UP);
    Files.writeString(machine.pidFile(), "999999999");
    Files.deleteIfExists(machine.root().resolve("run/echofield-services/ef-web"));
    Findings answers = look(check(url("/"), 0));
    assertThat(answers.readings()).containsExactly(UP);
    // Something answers, but nobody knows its process.
    assertThat(answers.details()).extracting(Reading::name).containsExactly("web_starts");
    assertThat(look(check(new ServiceProbe.Running(), 0)).readings()).containsExactly(DOWN);
    Files.writeString(machine.pidFile(), right);
  }

  /** The kernel still accepts connections for a halted process. */
  @Test
  void anOpenPortProvesNothingForAHaltedProcess() throws Exception {
    machine.runWebScript("start");
    ServiceCheck check = check(target("tcp://127.0.0.1:" + machine.port()), 0);
    awaitReading(check, UP);
    machine.signal("STOP");
    assertThat(awaitReading(check, DOWN).reasons().get("web_up")).endsWith("is halted by a signal");
  }

  @Test
  void aProcessThatMayBeAnotherIsNotJudged() throws Exception {
    Process other =
        new ProcessBuilder("/usr/bin/python3", "-c", "import time; time.sleep(50)").start();
    Files.writeString(machine.pidFile(), other.pid() + "\n");
    Files.setPosixFilePermissions(machine.pidFile(), PosixFilePermissions.fromString("rw-rw-rw-"));
    assertThatThrownBy(() -> look(check(new ServiceProbe.Running(), 0)))
        .isInstanceOf(CheckException.class)
        .hasMessageStartingWith("cannot check: cannot tell whether process " + other.pid());
    assertThat(look(check(url("/"), 0)).readings()).containsExactly(DOWN);
  }

  @Test
  void aBadAnswerMeansDownExceptDuringTheStartPeriod() throws Exception {
    machine.runWebScript("start");
    awaitReading(check(url("/"), LONG_START_MILLIS), UP);
    Findings early = look(check(url("/missing"), LONG_START_MILLIS));
    assertThat(early.readings()).isEmpty();
    assertThat(early.reasons()).containsEntry("web_starting", "HTTP 404");
    Findings late = look(check(url("/missing"), 0));
    assertThat(late.readings()).containsExactly(DOWN);
    assertThat(late.reasons()).containsEntry("web_up", "HTTP 404");
  }

  @Test
  void onlyALogLineNewerThanTheStartProvesThatAServiceRuns() throws Exception {
    Path log = Files.writeString(machine.root().resolve("web.log"), "old error\n");
    Files.setLastModifiedTime(log, FileTime.fromMillis(System.currentTimeMillis() - 600_000));
    machine.runWebScript("start");
    awaitReading(check(url("/"), 0), UP);
    ServiceCheck check = check(new ServiceProbe.WrittenFile(log, 3_600_000), 0);
    assertThat(look(check).reasons()).containsEntry("web_starting", "web.log silent for 10 min");
    Files.writeString(log, "new line\n");
    assertThat(look(check).readings()).containsExactly(UP);
  }

  @Test
  void anUnmanagedServiceIsJudgedByItsAnswersAlone() throws Exception {
    machine.runWebScript("start");
    awaitReading(check(url("/"), 0), UP);
    Services services = new Services(machine.root());
    LocalService answers = new LocalService("app", url("/"), 0);
    assertThat(look(new ServiceCheck("web", answers, services)).readings()).containsExactly(UP);
    LocalService runs = new LocalService("app", new ServiceProbe.Running(), 0);
    assertThatThrownBy(() -> look(new ServiceCheck("web", runs, services)))
        .isInstanceOf(CheckException.class)
        .hasMessage("cannot check: no service app here: no unit, init script or container");
  }

  /** Starts a server that runs this line of Python with its listening socket {@code s}. */
  private void startServer(String python) throws Exception {
    Path server = machine.writeProgram("usr/sbin/server", "");
    String listen = "s = socket.create_server(('127.0.0.1', " + machine.port() + "))";
    Files.write(server, List.of("#!/usr/bin/python3", "import os, socket, time", listen, python));
    machine.writeInitScript(
        "ef-web", server + " >/dev/null 2>&1 & echo $! >$PIDFILE", machine.killCommand());
    machine.runWebScript("start");
  }

  /** Lets systemctl report a unit in this state, whose process is the oldest of the machine. */
  private void oldUnitIs(String state) throws IOException {
    Files.createDirectories(machine.root().resolve("run/systemd/system"));
    Path group = Files.createDirectories(machine.root().resolve("sys/fs/cgroup/web"));
    Files.writeString(group.resolve("cgroup.procs"), "1\n");
    machine.writeProgram(
        "usr/bin/systemctl",
        "echo ControlGroup=/web; echo Result=success; echo ActiveState=" + state);
  }

  /** Returns a check that sees an idle machine until {@link #load} says otherwise. */
  private ServiceCheck checkWithLoad() throws IOException {
    Path proc = Files.createDirectories(machine.root().resolve("proc"));
    load(0);
    return new ServiceCheck(
        "web",
        new LocalService("ef-web", url("/"), 0),
        new Services(machine.root()),
        new ResourcePressure(proc, Path.of("/sys")));
  }

  private void load(int otherPrograms) throws IOException {
    String line = "0.20 0.18 0.12 " + (otherPrograms + 1) + "/80 11206\n";
    Files.writeString(machine.root().resolve("proc/loadavg"), line);
  }

  private ServiceProbe url(String path) {
    return target("http://127.0.0.1:" + machine.port() + path);
  }

  private static ServiceProbe target(String url) {
    return new ServiceProbe.Answer(
        Target.parse(url)
            .fold(
                target -> target,
                reason -> {
                  throw new IllegalArgumentException(reason);
                }));
  }

  private ServiceCheck check(ServiceProbe proof, long startMillis) {
    LocalService service = new LocalService("ef-web", proof, startMillis);
    return new ServiceCheck("web", service, new Services(machine.root()));
  }

  private static Findings look(ServiceCheck check) throws CheckException {
    return check.look(Waits.ampleDeadlineNanos());
  }

  private static Findings lookForASecond(ServiceCheck check) throws CheckException {
    return check.look(System.nanoTime() + TimeUnit.SECONDS.toNanos(1));
  }

  /** Checks a silent server with a timeout of 1 s; again if that was too short to connect. */
  private static Findings unanswered(ServiceCheck check) {
    return await(Duration.ofSeconds(30))
        .until(
            () -> lookForASecond(check),
            found -> found.reasons().values().stream().anyMatch(why -> why.startsWith(NO_ANSWER)));
  }

  private static Findings awaitReading(ServiceCheck check, Reading reading) {
    return await(Duration.ofSeconds(30))
        .until(() -> look(check), found -> found.readings().contains(reading));
  }
}
