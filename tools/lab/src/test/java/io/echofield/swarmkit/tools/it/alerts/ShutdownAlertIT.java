package io.echofield.swarmkit.tools.it.alerts;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.ReleasedAgent;
import io.echofield.swarmkit.tools.it.harness.ReleasedClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A machine that a signal ends stays away, first with a sender of today, then with a released one.
 */
@Needs.Releases
class ShutdownAlertIT extends InLab {
  /** After a link comes up, a sender waits a minute for the records of others. */
  private static final Duration ALERT_MAX = Duration.ofMinutes(3);

  @Test
  @Shows("A-5")
  void itIsReportedOnceAndAReleasedSenderLeavesTheIncidentAlone() throws Exception {
    Path config = Files.writeString(folder.resolve("base.yaml"), configuration("base", ""));
    Lab.Node base = start("base", "--config", config.toString());
    Lab.Node van = start("van");
    start("hut");
    await("both are heard", Lab.START_MAX)
        .until(() -> Stream.of("van", "hut").allMatch(name -> isThere(base, name)));

    assertThat(lab.run("agent", "stop", "-n", "hut").exit()).isZero();
    van.stop();

    await("the alert is recorded", ALERT_MAX).until(() -> !incidents(base).isEmpty());
    assertThat(alerts("base"))
        .singleElement(as(STRING))
        .matches("van shut down at .* and has not come back #\\w{4}");
    Lab.Result check = lab.run("check", "swarm", "-v", "-n", "base");
    assertThat(check.out()).as("%s", check).contains("WARNING", "van shut down");
    assertThat(lab.run("doctor", "-n", "base").out()).contains("van shut down");
    String incident = incidents(base).get(0);
    int entries = base.ask("task.history", Map.of("id", incident)).docs("entries").size();

    // Its own alert shows that it has looked at the swarm for a minute.
    Path failing = script("pump", "exit 2");
    assertThat(lab.run("agent", "stop", "-n", "base").exit()).isZero();
    Lab.Node then = released(configuration("then", ", plugin: {pump: " + failing + "}"));
    await("it has the incident", Lab.START_MAX).until(() -> incidents(then).contains(incident));
    await("its own alert", ALERT_MAX).until(() -> !alerts("then").isEmpty());

    assertThat(alerts("then")).singleElement(as(STRING)).contains("pump").doesNotContain("van");
    assertThat(then.ask("task.history", Map.of("id", incident)).docs("entries")).hasSize(entries);
  }

  private String configuration(String name, String checks) throws IOException {
    Path program =
        script(name + "-send", "printf '%s\\n' \"$(cat)\" >>" + folder.resolve(name + ".alerts"));
    return "health: {checks: {load: {degraded: 900, critical: 1000}"
        + checks
        + "}}\nnotices: {to: [{program: "
        + program
        + "}], silent_after: 10s}\n";
  }

  private Path script(String name, String line) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + line + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private List<String> alerts(String name) throws IOException {
    Path file = folder.resolve(name + ".alerts");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private static List<String> incidents(Lab.Node node) {
    return node.ask("task.list", Map.of("action", "swarm-alarm")).docs("tasks").stream()
        .map(task -> task.text("id"))
        .toList();
  }

  private static boolean isThere(Lab.Node node, String peer) {
    return List.of("ok", "degraded").contains(node.sees(peer));
  }

  private Lab.Node start(String name, String... more) throws IOException {
    Stream<String> flags =
        Stream.of("--sync-path", folder.resolve("shared").toString(), "--sync-interval", "1");
    return lab.agent(name, Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
  }

  private Lab.Node released(String configuration) throws Exception {
    Path data = lab.data("then");
    List<String> arguments =
        List.of("then", data.toString(), folder.resolve("shared").toString(), configuration);
    List<String> command =
        ReleasedClasses.unpack(lab, "05d015c2").command(ReleasedAgent.class, arguments);
    Path log = folder.resolve("released.log");
    return lab.answering("then", data, lab.start(command, log, log), log);
  }
}
