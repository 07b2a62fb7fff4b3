package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;

/**
 * Connects two links to a Mosquitto in a container through a published port, as if it ran on
 * another machine.
 */
@Needs.Containers
@Needs.Mosquitto
class MosquittoContainerIT {
  private static final int MQTT_PORT = 1883;
  private static final Duration SOON = Duration.ofSeconds(20);

  @Test
  @Gate
  void twoLinksMeetOnABrokerInAContainer() {
    try (GenericContainer<?> broker = new GenericContainer<>(DockerImageName.parse(image()))) {
      // The port opens before the broker is ready, so wait for the broker's log line.
      broker
          .withExposedPorts(MQTT_PORT)
          .waitingFor(Wait.forLogMessage(".*mosquitto.*running.*", 1))
          .withStartupTimeout(Waits.ampleTimeout());
      broker.start();
      MqttLink a = link(broker);
      MqttLink b = link(broker);
      LinkRecorder eventsOfA = start(a, "node-a");
      LinkRecorder eventsOfB = start(b, "node-b");

      Bytes payload = Bytes.ofHex("00ff00");
      await(SOON).until(() -> eventsOfA.upCount() == 1 && eventsOfB.upCount() == 1);
      assertThat(a.offer(new Outgoing(Channel.DELTA, 0, payload))).isTrue();
      await(SOON).until(() -> eventsOfB.payloads(Channel.DELTA).contains(payload));

      // Both links report that the broker is gone, and end cleanly.
      broker.stop();
      await(SOON).until(() -> eventsOfA.states().size() > 1 && eventsOfB.states().size() > 1);
      a.stop(0);
      b.stop(0);
    }
  }

  private static String image() {
    return Optional.ofNullable(System.getenv("ECHOFIELD_IT_IMAGE"))
        .orElseThrow(() ->
            new AssertionError(
                "ECHOFIELD_IT_IMAGE is not set: run tools/check, which builds the image of a broker and starts a container engine"));
  }

  private static MqttLink link(GenericContainer<?> broker) {
    return new MqttLink(
        MqttLinkSettings.of(
            new LinkName("container"), broker.getHost(), broker.getMappedPort(MQTT_PORT), "swarm"),
        new Random(11));
  }

  private static LinkRecorder start(MqttLink link, String node) {
    LinkRecorder events = new LinkRecorder();
    link.start(new LinkHello(new NodeId(node), 1, Bytes.EMPTY), events);
    return events;
  }
}
