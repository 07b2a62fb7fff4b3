package io.echofield.swarmkit.tools.it.alerts;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A machine that a signal ends stays away. */
@Needs.Time
class ShutdownAlertIT extends InLab {
  /** After a link comes up, a sender waits a minute for the records of others. */
  private static final Duration ALERT_MAX = Duration.ofMinutes(3);

  @Test
  @Shows("A-5")
  void itIsReportedOnce() throws Exception {
    Path config = Files.writeString(folder.resolve("base.yaml"), configuration());
    Lab.Node base = start("base", "--config", config.toString());
    Lab.Node van = start("van");
    start("hut");
    await("both are heard", Lab.START_MAX)
        .until(() -> Stream.of("van", "hut").allMatch(name -> isThere(base, name)));

    assertThat(lab.run("agent", "stop", "-n", "hut").exit()).isZero();
    van.stop();

    await("the alert is recorded", ALERT_MAX).until(() -> !incidents(base).isEmpty());
    assertThat(Files.readAllLines(folder.resolve("alerts")))
        .singleElement(as(STRING))
        .matches("van shut down at .* and has not come back #\\w{4}");
    Lab.Result check = lab.run("check", "swarm", "-v", "-n", "base");
    assertThat(check.out()).as("%s", check).contains("WARNING", "van shut down");
    assertThat(lab.run("doctor", "-n", "base").out()).contains("van shut down");
  }

  private String configuration() throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("send"),
            "#!/bin/sh\nprintf '%s\\n' \"$(cat)\" >>" + folder.resolve("alerts") + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    return "notices: {to: [{program: " + program + "}], silent_after: 10s}\n";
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
}
