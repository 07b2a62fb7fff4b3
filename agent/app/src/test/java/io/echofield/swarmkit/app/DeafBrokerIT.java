package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that acknowledges everything and passes nothing on. */
@Needs.Mosquitto
class DeafBrokerIT {
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir Path folder;

  @Test
  @Shows("X-2")
  void nothingLeavesTheOutboxAndAnotherLinkDeliversIt() throws Exception {
    // In MQTT 3.1.1 mosquitto has no word for a refused publish: it acknowledges and drops.
    Path acl = Files.write(folder.resolve("acl"), List.of("topic elsewhere/#"));
    String shared = "file:" + folder.resolve("shared");
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true", "acl_file " + acl);
        TcpProxy door = TcpProxy.to(broker.port(), OnlyMqtt311.refusing());
        Agent a =
            TestAgents.start(
                folder, "a", "mqtt://127.0.0.1:" + door.port() + "?name=deaf", shared);
        Agent b = TestAgents.start(folder, "b", shared)) {
      ok(a, "task.add", Map.of("action", "noop", "labels", Map.of("site", "none")));
      await(SOON).until(() -> ok(b, "task.list", Map.of()).rows("tasks").size() == 1);
      await(SOON).until(() -> pending(a, "drop") == 0);
      assertThat(pending(a, "deaf")).isPositive();

      ApiAnswer outbox = ok(a, "outbox.show", Map.of("link", "deaf"));
      assertThat(outbox.rows("entries").get(0)).containsEntry("kind", "create");
      await(SOON)
          .untilAsserted(() ->
              assertThat(ok(a, "link.show", Map.of("link", "deaf")).document().toString())
                  .contains("state=down")
                  .contains("accepts this node's messages but delivers none to it"));
      assertThat(ok(a, "outbox.show", Map.of("link", "deaf")).text("reason"))
          .startsWith("the link is down: the broker at 127.0.0.1:" + door.port());
      ApiAnswer wrong = a.api().call("outbox.show", Map.of("link", "dear"));
      assertThat(wrong.text("error")).isEqualTo("no link is called \"dear\"; there are deaf, drop");
      assertThat(a.api().call("link.show", Map.of()).text("error"))
          .isEqualTo("this node has several links: specify one of deaf, drop");
    }
  }

  private static long pending(Agent agent, String link) {
    ApiAnswer answer = ok(agent, "outbox.show", Map.of("link", link));
    return ((Number) answer.document().get("pending")).longValue();
  }
}
