package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.fixtures.FakeWebServer;
import io.echofield.swarmkit.fixtures.SmtpServer;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with an incident, three slow destinations and a mistyped dead man's switch. */
@Needs.Python
class SlowDeliveryIT {
  private static final Duration LATE = Duration.ofMinutes(2);

  @TempDir Path folder;

  @Test
  void eachDestinationGetsTheAlertOnce() throws Exception {
    try (SmtpServer mail = SmtpServer.start(folder, "plain", null);
        FakeWebServer hook = FakeWebServer.start();
        FakeWebServer alive = FakeWebServer.start()) {
      CountDownLatch answers = hook.holdResponses();
      alive.answer(404, "");
      try (Agent base = start(mail, hook, alive)) {
        await(LATE).until(() -> !mail.mails().isEmpty() && !hook.requests().isEmpty());
        // The other two answer only after the mail server, which takes 12 s.
        await(LATE).until(() -> waiting(base).equals(List.of(0L, 1L, 1L)));
        answers.countDown();
        Files.createFile(folder.resolve("sms.end"));
        await(LATE).until(() -> waiting(base).equals(List.of(0L, 0L, 0L)));

        assertThat(mail.mails()).hasSize(1);
        assertThat(hook.takeOnlyRequest().body()).contains("pump");
        assertThat(Files.readAllLines(folder.resolve("sms.out"))).hasSize(1);
        await(LATE)
            .untilAsserted(() ->
                assertThat(TestAgents.ok(base, "overview", Map.of()).rows("problems"))
                    .extracting(row -> row.get("code"))
                    .contains("alive-refused"));
      } finally {
        answers.countDown();
      }
    }
  }

  private static List<Long> waiting(Agent base) {
    return TestAgents.ok(base, "notices.list", Map.of()).rows("destinations").stream()
        .map(row -> ((Number) row.get("waiting")).longValue())
        .toList();
  }

  private Path script(String name, String text) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n"),
        PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Agent start(SmtpServer mail, FakeWebServer hook, FakeWebServer alive) throws Exception {
    String config =
        """
        health: {interval: 2s, checks: {plugin: {pump: %s}}}
        notices:
          silent_after: 10s
          alive: http://%s/api/push/typo
          to:
            - smtp://127.0.0.1:%s/?from=base@example.org&to=slow@example.org
            - http://%s/
            - program: %s
        """
            .formatted(
                script("pump", "exit 2"),
                alive.hostPort(),
                mail.port(),
                hook.hostPort(),
                script("sms", "cat >>\"$0.out\"; until [ -e \"$0.end\" ]; do sleep 1; done"));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, Files.writeString(folder.resolve("base.yaml"), config).toString())
            .with(Flag.NODE_ID, "base")
            .with(Flag.DATA_DIR, folder.resolve("base").toString());
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    Settings settings = new SettingsLoader(here).load(flags).orElseThrow();
    return Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }
}
