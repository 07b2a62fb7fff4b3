package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which messages the broker writes to disk, and which it has again after a restart. */
@Needs.Time
class StoredMessagesIT {
  private static final String HEALTH = "swarm/health/n1";
  private static final String DELTA = "swarm/ledger/delta/n1";
  private static final List<String> VERSIONS = List.of("311", "5");

  @TempDir Path folder;

  @Test
  @Needs.Mosquitto
  void retainedAndQueuedMessagesSurviveAKillAndAStopAndOthersAreNotWritten() throws Exception {
    List<BrokerState> states = new CopyOnWriteArrayList<>();
    int port = FreePort.find();
    ChildBroker broker = new ChildBroker(Swarm.settings(folder, port));
    try {
      BrokerEndpoints endpoints = broker.start(states::add);
      publish(port, "before the kill");
      ProcessHandle.of(endpoints.pid()).orElseThrow().destroyForcibly();
      await(Duration.ofSeconds(30)).until(() -> states.contains(BrokerState.RUNNING));
      assertKept(port, "before the kill");

      publish(port, "before the stop");
      broker.stop();
      broker.start(states::add);
      assertKept(port, "before the stop");
    } finally {
      broker.stop();
    }
    assertThat(isOnDisk("queued before the stop")).isTrue();
    assertThat(isOnDisk("passing")).isFalse();
  }

  /** Publishes while a node reads at QoS 0, and the clients with lasting sessions are away. */
  private static void publish(int port, String when) throws Exception {
    for (String version : VERSIONS) {
      assertThat(resume(port, version, when, "-E")).isEqualTo(new Tool(0, ""));
    }
    try (Client writer = Client.node(port, "n1");
        Client reader = Client.node(port, "n2")) {
      assertThat(reader.subscribe("swarm/#", 0)).isZero();
      assertThat(writer.publish("swarm/beacon/n1", "retained " + when, true)).isZero();
      List<String> sent = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        assertThat(writer.publish(DELTA, "passing " + i, false)).isZero();
        sent.add(DELTA + "=passing " + i);
      }
      assertThat(writer.publish(HEALTH, "queued " + when, false)).isZero();
      sent.add(HEALTH + "=queued " + when);
      await().untilAsserted(() -> assertThat(reader.received()).containsSequence(sent));
    }
  }

  private static void assertKept(int port, String when) throws Exception {
    for (String version : VERSIONS) {
      assertThat(resume(port, version, when, "-C", "1")).isEqualTo(new Tool(0, "queued " + when));
    }
    try (Client reader = Client.node(port, "n2")) {
      assertThat(reader.subscribe("swarm/beacon/n1", 0)).isZero();
      await().until(() -> reader.received().contains("swarm/beacon/n1=retained " + when));
    }
  }

  private static Tool resume(int port, String version, String when, String... end)
      throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of("-V", version, "-c", "-i", when + version, "-q", "1", "-t", HEALTH));
    arguments.addAll(List.of(end));
    return Tool.run("mosquitto_sub", port, arguments.toArray(String[]::new));
  }

  private boolean isOnDisk(String text) throws IOException {
    StringBuilder content = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        content.append(Files.readString(file, ISO_8859_1));
      }
    }
    return content.indexOf(text) >= 0;
  }
}
