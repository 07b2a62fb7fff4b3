package io.echofield.swarmkit.machine.service;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.fixtures.TestMachine;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.service.Service.State;
import io.echofield.swarmkit.testing.IdleTimeout;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What real init scripts answer, and what they would do to a process with an old number. */
@Needs.Python
@Needs.Tools
class InitScriptsIT {
  private static final String SERVER =
      "/usr/bin/python3 -m http.server $PORT --bind 127.0.0.1 -d $SERVED";

  /** Each stop ends whatever process has the number, and each status takes it for the service. */
  private static final String BY_HAND =
      """
      case $1 in
      start) $SERVER >/dev/null 2>&1 &
        echo $! >$FILE ;;
      stop) kill -9 $(cat $FILE); rm -f $FILE ;;
      status) if kill -0 $(cat $FILE); then echo ef-web is running; else echo ef-web is off; exit 3; fi ;;
      esac
      """;

  private static final String DEBIAN =
      """
      . /lib/lsb/init-functions
      DAEMON=/usr/bin/python3
      case $1 in
      start) start-stop-daemon --start -b -m -p $FILE --exec $DAEMON -- ${SERVER#* } || exit 1 ;;
      stop) start-stop-daemon --stop -p $FILE --remove-pidfile ;;
      status) status_of_proc -p $FILE $DAEMON ef-web ;;
      esac
      """;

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

  @ParameterizedTest
  @ValueSource(strings = {BY_HAND, DEBIAN})
  void aForeignProcessWithThePidOfADeadServiceIsSpared(String script) throws Exception {
    write(script);
    killed();
    Process other = new ProcessBuilder("/bin/sleep", "600").start();
    Files.writeString(machine.pidFile(), other.pid() + "\n");
    Service service = look();
    assertThat(service.state()).isEqualTo(State.DOWN);
    assertThat(service.reason())
        .matches(
            "no python3? process; its PID "
                + other.pid()
                + " now belongs to sleep, started [0-2][0-9]:[0-5][0-9] UTC");

    Services.RestartResult restarted = services.restart("ef-web", Waits.ampleDeadlineNanos());
    assertThat(restarted.service().state()).isEqualTo(State.RUNS);
    assertThat(restarted.service().pids()).containsExactly(machine.pid());
    Path old = Path.of(machine.pidFile() + ".old");
    assertThat(restarted.remark()).isEqualTo("its old pid file is " + old + " now");
    assertThat(old).hasContent(String.valueOf(other.pid()));
    assertThat(other.isAlive()).isTrue();
    other.destroyForcibly();
  }

  @ParameterizedTest
  @ValueSource(strings = {BY_HAND, DEBIAN})
  void aCrashIsDistinguishedFromAStopByTheScriptsOutput(String script) throws Exception {
    write(script);
    String no = script.equals(DEBIAN) ? "ef-web is not running ... failed!" : "ef-web is off";
    killed();
    assertThat(look().state()).isEqualTo(State.DOWN);
    assertThat(look().reason()).isEqualTo("no process; its script says: " + no);
    machine.runWebScript("start");
    machine.runWebScript("stop");
    await().until(() -> look().state() == State.STOPPED);
    assertThat(look().reason()).isEqualTo("its script says: " + no);
  }

  /** Its process is a shell at first, then the server. */
  @Test
  void aServiceThatPreparesItsStartIsNotTakenForAnotherProgram() throws Exception {
    write(BY_HAND.replace("$SERVER >", "sh -c \"sleep 2; exec $SERVER\" >"));
    killed();
    machine.runWebScript("start");
    long pid = machine.pid();
    IdleTimeout timeout = new IdleTimeout(Duration.ofSeconds(20));
    int looksAtServer = 0;
    while (looksAtServer < 20) {
      Service service = look();
      assertThat(service.state()).as(service.reason()).isEqualTo(State.RUNS);
      assertThat(service.pids()).startsWith(pid);
      assertThat(timeout.hasExpired()).as("it is no server yet; %s", timeout).isFalse();
      looksAtServer += ProcessTable.stat(pid).orElseThrow().name().equals("python3") ? 1 : 0;
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** For example, another script started it, or somebody removed the file. */
  @Test
  void aScriptThatFindsItsServiceIsBelieved() throws Exception {
    write(BY_HAND.replace("kill -0 $(cat $FILE)", "pgrep -f \"http.server $PORT\" >/dev/null"));
    machine.runWebScript("start");
    await().until(() -> look().state() == State.RUNS);
    String number = Files.readString(machine.pidFile());
    Files.delete(machine.pidFile());
    assertThat(
            new Services(machine.root())
                .status("ef-web", Waits.ampleDeadlineNanos())
                .orElseThrow()
                .state())
        .isEqualTo(State.RUNS);
    assertThat(look().reason()).isEqualTo("its script says: ef-web is running");
    Files.writeString(machine.pidFile(), number);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {"exit 0", "echo 'Usage: ef-web start|stop'", "echo run me as root; exit 1"})
  void anInconclusiveAnswerChangesNothing(String status) throws Exception {
    write(BY_HAND.replace("status) ", "status) " + status + "\n"));
    killed();
    assertThat(look().state()).isEqualTo(State.DOWN);
    assertThat(look().reason()).isEqualTo("no process");
    Files.delete(machine.pidFile());
    assertThat(look().reason()).isEqualTo("it was stopped, no pid file");
  }

  /** Many scripts by hand take every word that they do not know for start. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "case $1 in stop) rm -f $0.on ;; *) touch $0.on ;; esac",
        "[ \"$1\" != stop ] || { rm -f $0.on; exit; }\ntouch $0.on",
        "exec $0.sh \"$@\""
      })
  void aStatusCheckStartsNothing(String script) throws Exception {
    write(script);
    machine.writeProgram("etc/init.d/ef-web.sh", "[ $1 = stop ] || touch ${0%.sh}.on");
    assertThat(look().state()).isNotEqualTo(State.RUNS);
    assertThat(machine.root().resolve("etc/init.d/ef-web.on")).doesNotExist();
  }

  @Test
  void theOutputOfAFailedStartIsQuoted() throws Exception {
    machine.writeProgram(
        "etc/init.d/bad",
        "PIDFILE=/run/ef-none.pid\n[ $1 = start ] || exit 0\necho bad is already running\nexit 1");
    assertThatThrownBy(() -> services.restart("bad", Waits.ampleDeadlineNanos()))
        .hasMessageEndingWith(
            "etc/init.d/bad start failed with exit code 1: bad is already running");
  }

  /** Its port may be free a moment after its end. */
  @Test
  void aStartThatFailsOnceIsRepeated() throws Exception {
    Path tried = machine.root().resolve("tried");
    write("[ $1 != start ] || [ -e " + tried + " ] || { touch " + tried + "; exit 1; }\n" + DEBIAN);
    machine.runWebScript("start");
    killed();
    Files.delete(tried);
    Service service = services.restart("ef-web", Waits.ampleDeadlineNanos()).service();
    assertThat(service.pids()).containsExactly(machine.pid());
    assertThat(look().state()).isEqualTo(State.RUNS);
  }

  private void write(String script) throws IOException {
    machine.writeProgram(
        "etc/init.d/ef-web",
        Texts.format(
            "FILE=%s\nPORT=%d\nSERVED=%s\nSERVER=\"%s\"\n%s",
            machine.pidFile(), machine.port(), machine.root().resolve("served"), SERVER, script));
  }

  /** Starts the service, sees it run, and kills it. */
  private void killed() throws IOException, InterruptedException {
    machine.runWebScript("start");
    await().until(() -> look().state() == State.RUNS);
    long pid = machine.pid();
    // Before that the number belongs to the shell that starts it.
    await().until(() -> ProcessTable.stat(pid).orElseThrow().name().equals("python3"));
    assertThat(look().pids()).containsExactly(pid);
    machine.signal("KILL");
    await().until(() -> ProcessTable.stat(pid).isEmpty());
  }

  private Service look() throws IOException, InterruptedException {
    return services.status("ef-web", Waits.ampleDeadlineNanos()).orElseThrow();
  }
}
