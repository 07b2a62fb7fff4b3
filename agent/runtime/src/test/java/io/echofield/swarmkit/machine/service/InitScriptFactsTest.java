package io.echofield.swarmkit.machine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.service.PidFile.Holder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitScriptFactsTest {
  @Test
  void debiansScriptsAreUnderstood() {
    InitScriptFacts facts =
        InitScriptFacts.parse(
            "mosquitto",
            """
            #!/bin/sh
            PIDFILE=/run/mosquitto/mosquitto.pid
            DAEMON=/usr/sbin/mosquitto
            test -x ${DAEMON} || exit 0
            start-stop-daemon --start --background --make-pidfile --pidfile ${PIDFILE} \\
              --exec ${DAEMON} -- -c /etc/mosquitto/mosquitto.conf ; then
            """);
    assertThat(facts.pidFiles().get(0)).isEqualTo(Path.of("/run/mosquitto/mosquitto.pid"));
    assertThat(facts.program()).contains("/usr/sbin/mosquitto");
  }

  /** Without care this takes more than a minute. */
  @Test
  void manyBlankLinesTakeNoTime() {
    String blank = "  \n\t\n".repeat(50_000);
    InitScriptFacts facts =
        InitScriptFacts.parse("a", "#!/bin/sh\n" + blank + "PIDFILE=/run/b.pid\n");
    assertThat(facts.pidFiles().get(0)).isEqualTo(Path.of("/run/b.pid"));
  }

  @Test
  void variablesInVariablesAreFollowedAndLoopsEnd() {
    InitScriptFacts facts =
        InitScriptFacts.parse(
            "monit",
            "NAME=monit\nA=$B\nB=$A\nPID=\"/run/$NAME.pid\"\nDAEMON=${BIN:-/usr/bin/monit}\necho $A\n");
    assertThat(facts.pidFiles().get(0)).isEqualTo(Path.of("/run/monit.pid"));
    assertThat(facts.program()).contains("/usr/bin/monit");
  }

  @Test
  void aScriptWithoutPathsGetsTheUsualLocations() {
    InitScriptFacts facts = InitScriptFacts.parse("app", "#!/bin/sh\n/opt/app/server &\n");
    assertThat(facts.namesPidFile()).isFalse();
    assertThat(facts.pidFiles())
        .containsExactly(Path.of("/run/app.pid"), Path.of("/run/app/app.pid"));
    assertThat(facts.program()).isEmpty();
  }

  @Test
  void anInterpretersOtherScriptMayBeAnotherProgram(@TempDir Path folder) throws IOException {
    // Any binary with this name will do.
    String python = Files.copy(Path.of("/bin/sh"), folder.resolve("python3")).toString();
    InitScriptFacts facts =
        InitScriptFacts.parse(
            "web",
            "start-stop-daemon -b -m -p /run/w.pid -x " + python + " -- -m http.server 8080\n");
    assertThat(holder(facts, python, "python3", "-m", "http.server")).isEqualTo(Holder.SERVICE);
    assertThat(holder(facts, python, "python3", "other.py")).isEqualTo(Holder.UNKNOWN);
    assertThat(holder(facts, "/bin/sleep", "sleep", "9")).isEqualTo(Holder.OTHER);
  }

  /** A wrapper, a shell or an unknown program may become any other one. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "/bin/sh -- /opt/run",
        "/usr/bin/env -- run",
        "/usr/sbin/service",
        "/opt/none",
        "/bin/true\nstart-stop-daemon -x /opt/bin/sleep"
      })
  void aLauncherThatMayRunAnyProgramLeavesTheProcessUnknown(String program) {
    InitScriptFacts facts =
        InitScriptFacts.parse("web", "start-stop-daemon -p /run/w.pid -x " + program + "\n");
    assertThat(holder(facts, "/bin/sleep", "sleep", "9")).isEqualTo(Holder.UNKNOWN);
  }

  @Test
  void quotedWordsAreOneArgument() {
    InitScriptFacts facts =
        InitScriptFacts.parse(
            "log",
            "start-stop-daemon -b -m -p /run/l.pid -x /bin/sh -- -c 'while sleep 9; do :'\n");
    assertThat(holder(facts, "/bin/dash", "/bin/sh", "-c", "while sleep 9; do :"))
        .isEqualTo(Holder.SERVICE);
  }

  private static Holder holder(InitScriptFacts facts, String file, String... words) {
    String name = Path.of(file).getFileName().toString();
    ProcessTable.Stat process = new ProcessTable.Stat(7, name, 'S', 1, 7, 7, 0, 0);
    return facts.identify(process, Optional.of(Path.of(file)), List.of(words));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start-stop-daemon --start -bm -p $PIDFILE -x /a/b -- -c x\nstart-stop-daemon -K -p $PIDFILE",
        "start-stop-daemon --start -b --make-pidfile -p $PIDFILE -x /a/b\nrm -f /run/lock/app",
        "/a/b & echo $! > \"$PIDFILE\"\nkill $(cat $PIDFILE)"
      })
  void aPidFileThatOnlyTheScriptMakesStaysIfNothingRemovesIt(String script) {
    assertThat(leavesPidFile(script)).isTrue();
    assertThat(leavesPidFile(script + "\nrm -f ${PIDFILE}")).isFalse();
    assertThat(leavesPidFile(script + " --remove-pidfile")).isFalse();
  }

  @Test
  void aProgramThatWritesItsPidFileRemovesItToo() {
    assertThat(leavesPidFile("start-stop-daemon --start -p $PIDFILE -x /a/b -- -m x")).isFalse();
  }

  @Test
  void aStartThatRemovesThePidFileImpliesThatStopLeavesIt() {
    String stop = "stop) kill $(cat $PIDFILE);;\nesac";
    assertThat(leavesPidFile("start) rm -f $PIDFILE\n/a/b & echo $! >$PIDFILE;;\n" + stop))
        .isTrue();
    assertThat(leavesPidFile("start() {\nrm $PIDFILE\n/a/b & echo $! >$PIDFILE\n}\n" + stop))
        .isTrue();
  }

  /** Forms found in public scripts. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "/a/b >/dev/null 2>&1 &\necho $! > /run/ef-cam.pid",
        "nohup /a/b >>/var/log/b.log 2>&1 & echo $!>/run/ef-cam.pid",
        "/a/b & echo -n \"$!\" >| '/run/ef-cam.pid'",
        "(/a/b & echo ${!} >> \"/run/ef-cam.pid\")",
        "/a/b & printf '%s\\n' \"$!\" >/run/\"$NAME\".pid",
        "/a/b & echo $! | sudo tee -a /run/${NAME}.pid >/dev/null",
        "/a/b & PID=\"$!\"\n  echo \"$PID\" >> /run/$NAME.pid",
        "su pi -c \"/a/b & echo \\$! > /run/ef-cam.pid\"",
        "sh -c 'echo $$ >/run/ef-cam.pid; exec /a/b' &",
        "cd /run\n/a/b & echo $! > ef-cam.pid",
        "/a/b & echo $! > /run/`basename $0`.pid",
        "/a/b & echo $! > /run/${0##*/}.pid",
        "pgrep -f /a/b > /run/ef-cam.pid",
        "/a/b --pid-file=/run/ef-cam.pid",
        "/a/b -d; kill -9 `cat /run/ef-cam.pid`",
        "/a/b -d; read pid < /run/ef-cam.pid; kill $pid",
        "/a/b -d; kill $(< /run/ef-cam.pid)",
        "/a/b -d; pkill -F /run/ef-cam.pid",
        "/a/b -d; [ -f /run/ef-cam.pid ] && xargs kill </run/ef-cam.pid",
      })
  void aPidFileIsKnownByItsUse(String script) {
    String head = "#!/bin/sh\nNAME=ef-cam\nmkdir -p /var/log/cam\n";
    InitScriptFacts facts = InitScriptFacts.parse("ef-cam", head + script + "\n");
    assertThat(facts.namesPidFile()).isTrue();
    assertThat(facts.pidFiles().get(0)).isEqualTo(Path.of("/run/ef-cam.pid"));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "mkdir -p /run/app",
        "kill -HUP $(cat /run/other.pid)",
        "while [ ! -e /run/other.pid ]; do sleep 1; done",
        "/a/b 2>/tmp/pid.errors",
        "echo rapid >/etc/rapid.conf",
        "echo $1 > /run/$1.pid"
      })
  void anotherFileIsNoPidFile(String script) {
    assertThat(InitScriptFacts.parse("app", "#!/bin/sh\n" + script + "\n").namesPidFile())
        .isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiterString = " => ",
      value = {
        "case $1 in start) /a/b & ;; stop) killall b ;; esac => false",
        "case $1 in start) /a/b & ;; *) echo 'Usage: app {start|stop|status}' ;; esac => false",
        "if [ \"$1\" = start ]; then /a/b & fi => false",
        "/a/b & => false",
        "case $1 in start) /a/b & ;; status) pidof b ;; esac => true",
        "case \"$1\" in 'start') /a/b & ;; info|'status') pidof b ;; esac => true",
        "if [ x$1 = xstart ]; then /a/b & elif [ x$1 = xstatus ]; then pidof b; fi => true",
        "case $1 in start) /a/b & ;; status) status_of_proc /a/b b ;; esac => true",
        "case $1 in stop) killall b ;; *) /a/b & ;; esac => false",
        "if [ $1 = stop ]; then killall b; else /a/b & fi => false",
        "case $1 in stop) killall b ;; # status) is missing => false",
        "case $1 in stop) ;; *) /a/b & ;; esac # or [ $1 = status ] => false",
        "case $1 in stop) ;; start|status) /a/b & ;; esac => false",
        "case $1 in stop) ;; status|*) /a/b & ;; esac => false",
        "if [ $1 = start -o $1 = status ]; then /a/b & fi => false",
        "ACTION=status; /a/b & => false",
        "echo 'stop) ends it ;; status) tells it'; /a/b & => false",
        "exec /a/b.sh \"$@\" => false",
        ". /etc/init.d/functions; /a/b & => false",
        "INIT_D_SCRIPT_SOURCED=true . /lib/init/init-d-script => true"
      })
  void aScriptIsAskedForStatusIfItHandlesThatWord(String script, boolean isAsked) {
    assertThat(InitScriptFacts.parse("app", "#!/bin/sh\n" + script + "\n").hasStatus())
        .isEqualTo(isAsked);
  }

  @Test
  void aMessageTextIsNotTakenForACommand() {
    String help = "cat <<EOF\nstop) ;;\nstatus) tells it ;;\nEOF\n";
    assertThat(InitScriptFacts.parse("app", "#!/bin/sh\n" + help + "/a/b &\n").hasStatus())
        .isFalse();
    String script = help + "case \"$1\" in\n  stop)\n  ;;\n  status)\n  pidof b\n  ;;\nesac\n";
    assertThat(InitScriptFacts.parse("app", "#!/bin/sh\n" + script).hasStatus()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "/usr/bin/env /lib/init/init-d-script, true",
    "/sbin/openrc-run, true",
    "/usr/bin/python3, false"
  })
  void theInterpreterOfAScriptMayProvideTheStatusCommand(String program, boolean isAsked) {
    assertThat(InitScriptFacts.parse("app", "#!" + program + "\nDAEMON=/a/b\n").hasStatus())
        .isEqualTo(isAsked);
  }

  @Test
  void aVariableThatIsNotSetHasItsDefault() {
    assertThat(InitScriptFacts.parse("app", "DAEMON=${BIN:-/usr/sbin/app}\n").program())
        .hasValue("/usr/sbin/app");
  }

  private static boolean leavesPidFile(String script) {
    return InitScriptFacts.parse("app", "PIDFILE=/run/app.pid\n" + script).leavesPidFile();
  }
}
