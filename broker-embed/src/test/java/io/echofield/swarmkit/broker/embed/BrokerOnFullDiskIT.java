package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.paho.mqttv5.client.IMqttToken;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs.Root
class BrokerOnFullDiskIT {
  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource({"blocks, cat /dev/zero >filler", "inodes, seq -f filler%g 500 | xargs touch"})
  void itPassesMessagesAndAcknowledgesNoneToToolsUntilThereIsRoom(String lacking, String fill)
      throws Exception {
    assertThat(shell("mount -t tmpfs -o size=32m,nr_inodes=500 tmpfs $PWD")).isZero();
    List<BrokerState> states = new CopyOnWriteArrayList<>();
    BrokerAccess access =
        BrokerClients.with(
            BrokerClients.members("n1"),
            List.of(),
            List.of(BrokerClients.tool("sensor", List.of("data/#"), List.of("data/#"))));
    ChildBroker broker = new ChildBroker(new BrokerClients(folder).settings(access));
    try {
      int port = broker.start(states::add).port();
      try (Client sensor = sensor(port)) {
        assertThat(sensor.publish("data", "stored", true)).isZero();
      }
      assertThat(shell(fill)).isNotZero();
      if (lacking.equals("inodes")) { // A running broker has its files.
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
      }
      await(Duration.ofSeconds(60)).until(() -> states.size() == 2);

      try (Client node = Client.node(port, "n1")) {
        assertThat(node.subscribe("swarm/sync/#")).isEqualTo(1);
        assertThat(node.publish("swarm/sync/cell", "order", false)).isZero();
        await().until(() -> node.received().size() == 1);
      }
      Client waiting = sensor(port);
      assertThat(waiting.subscribe("data")).isEqualTo(1);
      IMqttToken unstored = waiting.beginPublish("data", "unstored", true);
      await().until(() -> waiting.received().contains("data=unstored"));
      if (lacking.equals("blocks")) {
        sendMoreThanTheHeap(port);
      }
      assertThat(states).hasSize(2);

      assertThat(shell("rm filler*")).isZero();
      assertThat(waiting.subscribe("data")).isEqualTo(1);
      assertThat(unstored.isComplete()).isFalse();
      waiting.die();
      await(Duration.ofSeconds(60)).until(() -> states.size() == 4);
      try (Client sensor = sensor(port)) {
        assertThat(sensor.subscribe("data")).isEqualTo(1);
        await().until(() -> sensor.received().contains("data=stored"));
        assertThat(sensor.publish("data", "again", true)).isZero();
      }
    } finally {
      broker.stop();
      assertThat(shell("umount -l $PWD")).isZero();
    }
  }

  /** Sends messages that the store in RAM would keep: retained, and for an absent subscriber. */
  private static void sendMoreThanTheHeap(int port) throws IOException {
    try (BareClient absent = new BareClient(port, "sensor", "absent")) {
      assertThat(absent.subscribe("data/+", 1)).isTrue();
    }
    try (BareClient device = new BareClient(port, "sensor", "device")) {
      for (int i = 0; i < 4_000; i++) {
        device.write(device.message("data/" + i, 50_000, 1, true));
      }
      assertThat(device.subscribe("data/none", 0)).isTrue();
    }
  }

  private static Client sensor(int port) throws Exception {
    return Client.connect(
        port, "s", "sensor", BrokerClients.toolPassword("sensor"), Optional.empty());
  }

  private int shell(String line) throws Exception {
    return new ProcessBuilder("sh", "-c", line)
        .directory(folder.toFile())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
