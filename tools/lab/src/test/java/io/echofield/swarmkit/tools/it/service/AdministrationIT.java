package io.echofield.swarmkit.tools.it.service;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An agent with a broker survives signals, reloads and updates of Java. */
@Needs.Time
class AdministrationIT extends InLab {
  private static final String RUN = "\"$ECHOFIELD\" agent run -c base.yaml";
  private static final String BROKER = "broker: {enabled: true}\n";

  private Lab.Node base;

  @Test
  void signalsAndReloadsKeepTheBrokerUntilItsSettingsChange() throws Exception {
    configure(BROKER);
    start("trap '' INT; exec setsid nohup " + RUN);
    signal("HUP", base.process().toHandle()); // while the broker starts
    awaitLog("signal=HUP state=applied");
    ProcessHandle broker = broker();

    configure(BROKER + "labels: {site: north}\n");
    signal("USR1 USR2 PIPE QUIT HUP", base.process().toHandle());
    signal("USR1 USR2 PIPE QUIT HUP INT TERM", broker);
    await("the label applies")
        .until(() -> base.calls().call("config.show", Map.of()).toString().contains("north"));
    assertThat(lab.run("config", "accept", "orders", "-n", "base").exit()).isZero();
    configure("lables: {}\n");
    signal("HUP", base.process().toHandle());
    awaitLog("signal=HUP state=refused");
    assertThat(broker()).isEqualTo(broker);
    runScript("grep -q '^SigIgn:.*0000$' /proc/self/status");

    configure("broker: {enabled: true, anonymous: none}\n");
    base.ask("agent.reload", Map.of());
    ProcessHandle second = broker();
    assertThat(broker.isAlive()).isFalse();
    configure("");
    base.ask("agent.reload", Map.of());
    assertThat(second.isAlive()).isFalse();

    signal("HUP INT", base.process().toHandle());
    assertThat(Waits.awaitExit(base.process(), Lab.START_MAX)).isTrue();
    assertThat(base.process().exitValue()).isZero();
  }

  @Test
  void inATerminalHupReloadsUntilTheTerminalCloses() throws Exception {
    configure("");
    // The tests may run under nohup, which the agent would respect.
    start("SHELL=/bin/sh exec env --default-signal=HUP script -qfc 'exec " + RUN + "' /dev/null");
    ProcessHandle agent = base.process().children().findFirst().orElseThrow();
    signal("HUP", agent);
    awaitLog("signal=HUP state=applied");
    base.kill9();
    await("the agent stops").until(() -> Lab.commandLine(agent).isEmpty());
    assertThat(lab.data("base").resolve("running.json")).doesNotExist();
  }

  @Test
  void scriptsAndTheBrokerStartAfterJavaIsUpdatedOrReplaced() throws Exception {
    // Java finds its folder by the real paths of these files; links do for the others.
    shell(
        """
        mkdir old; ln -s old java
        cp -rsH --no-preserve=mode "$JAVA_HOME"/{bin,conf,lib,release} old
        for file in bin/java lib/libjli.so lib/server/libjvm.so; do
          cp --remove-destination "$JAVA_HOME/$file" "old/$file"
        done
        """);
    configure(BROKER);
    start("JAVA_HOME=$PWD/java ECHOFIELD_CLASS_ARCHIVE=off exec " + RUN);
    ProcessHandle broker = broker();
    assertThat(Lab.commandLine(broker)).contains("/old/bin/java ");

    // The helper of another build refuses to work.
    shell("ln -sf /bin/false old/lib/jspawnhelper");
    runScript("true");

    shell("ln -sfn \"$JAVA_HOME\" java; rm -r old");
    broker.destroyForcibly();
    awaitLog("broker=child state=running");
  }

  private void configure(String yaml) throws Exception {
    Files.writeString(
        folder.resolve("base.yaml"), "node_id: base\ndata_dir: " + lab.data("base") + "\n" + yaml);
  }

  private void start(String line) throws Exception {
    Path log = folder.resolve("base.log");
    List<String> command =
        List.of(
            "env",
            "ECHOFIELD=" + lab.home().resolve("bin/echofield"),
            "bash",
            "-c",
            "exec 2>&1; " + line);
    base = lab.answering("base", lab.data("base"), lab.start(command, log, log), log);
  }

  /** Returns the broker's process once the node is linked to it. */
  private ProcessHandle broker() {
    await("the link to the broker is up", Lab.START_MAX)
        .until(() ->
            base.ask("link.list", Map.of()).docs("links").stream()
                .anyMatch(link -> link.text("state").equals("up")));
    return base.process()
        .children()
        .filter(child -> Lab.commandLine(child).contains("BrokerMain"))
        .findFirst()
        .orElseThrow();
  }

  private void runScript(String line) throws Exception {
    Files.writeString(folder.resolve("probe"), "#!/bin/sh\n" + line + "\n");
    shell("install -D -m 700 probe data/base/actions.d/probe");
    await("the node knows the script")
        .until(() -> !base.calls().call("task.check", Map.of("action", "probe")).isError());
    Lab.Result result = lab.run("task", "add", "probe", "-n", "base", "--wait");
    assertThat(result.exit()).as("%s", result).isZero();
  }

  private void signal(String names, ProcessHandle process) throws Exception {
    shell("for name in " + names + "; do kill -s $name " + process.pid() + "; done");
  }

  private void shell(String lines) throws Exception {
    Lab.Result result = lab.runProgram(List.of("bash", "-ec", lines));
    assertThat(result.exit()).as("%s", result).isZero();
  }

  private void awaitLog(String text) {
    await(text, Lab.START_MAX).untilAsserted(() -> assertThat(base.log()).content().contains(text));
  }
}
