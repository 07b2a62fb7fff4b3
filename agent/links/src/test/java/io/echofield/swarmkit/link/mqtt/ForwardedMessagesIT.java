package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.fixtures.LimitingProxy;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An {@link OrderedPublisher} and a {@link DurableSubscriber} at brokers with limits. */
@Needs.Mosquitto
class ForwardedMessagesIT {
  private static final List<String> FILTERS = List.of("a/#");

  @TempDir Path folder;
  private Mosquitto broker;

  @BeforeEach
  void startBroker() {
    broker = Mosquitto.start(folder, "allow_anonymous true", "message_size_limit 2000");
  }

  @AfterEach
  void stopBroker() {
    broker.close();
  }

  private static MqttLinkSettings at(int port) {
    return MqttLinkSettings.of(new LinkName("test"), "127.0.0.1", port, "swarm");
  }

  private static BrokerMessage message(String topic, int bytes, boolean retained) {
    return new BrokerMessage(topic, Bytes.copyOf(new byte[bytes]), retained, List.of());
  }

  private static DurableSubscriber subscribe(int port, List<String> earlier) {
    DurableSubscriber reader =
        DurableSubscriber.start(at(port), "reader", FILTERS, earlier, () -> 0, () -> {});
    await().until(() -> reader.failure().isEmpty());
    return reader;
  }

  private static BrokerMessage next(DurableSubscriber reader) {
    return await().until(reader::poll, Optional::isPresent).orElseThrow().message();
  }

  /** Publishes all messages despite failures, and returns the refused ones. */
  private static List<BrokerMessage> publishAll(
      OrderedPublisher publisher, BrokerMessage... messages) {
    List<BrokerMessage> left = new ArrayList<>(List.of(messages));
    List<BrokerMessage> refused = new ArrayList<>();
    await(Duration.ofSeconds(60))
        .until(() -> {
          OrderedPublisher.Progress progress = publisher.publish(List.copyOf(left));
          refused.addAll(progress.refused());
          left.subList(0, progress.count()).clear();
          return left.isEmpty();
        });
    return refused;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewConnectionGetsUnacknowledgedMessagesButNoRetainedOnes(boolean oldVersion)
      throws Exception {
    try (TcpProxy proxy = TcpProxy.to(broker.port(), OnlyMqtt311.refusing())) {
      int port = oldVersion ? proxy.port() : broker.port();
      try (OrderedPublisher publisher = OrderedPublisher.start(at(port), "writer", 128)) {
        assertThat(publishAll(publisher, message("a/old", 1, true))).isEmpty();
        try (DurableSubscriber reader = subscribe(port, FILTERS)) {
          assertThat(publishAll(publisher, message("a/1", 1, false))).isEmpty();
          assertThat(next(reader).topic()).isEqualTo("a/1");
        }
        try (DurableSubscriber reader = subscribe(port, FILTERS)) {
          assertThat(publishAll(publisher, message("a/2", 1, false))).isEmpty();
          assertThat(List.of(next(reader).topic(), next(reader).topic()))
              .containsExactly("a/1", "a/2");
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStopJustAfterTheFirstSubscriptionRepeatsNoRetainedMessage(boolean oldVersion)
      throws Exception {
    try (TcpProxy proxy = TcpProxy.to(broker.port(), OnlyMqtt311.refusing())) {
      int port = oldVersion ? proxy.port() : broker.port();
      try (OrderedPublisher publisher = OrderedPublisher.start(at(port), "writer", 128)) {
        assertThat(publishAll(publisher, message("a/old", 1, true))).isEmpty();
        subscribe(port, List.of()).close();
        try (DurableSubscriber reader = subscribe(port, List.of())) {
          assertThat(publishAll(publisher, message("a/1", 1, false), message("a/old", 1, true)))
              .isEmpty();
          assertThat(List.of(next(reader).topic(), next(reader).topic(), next(reader).topic()))
              .containsExactly("a/old", "a/1", "a/old");
        }
      }
    }
  }

  @Test
  void aStopDeliversTheLastAcknowledgement() throws Exception {
    try (OrderedPublisher publisher = OrderedPublisher.start(at(broker.port()), "writer", 128)) {
      for (int i = 0; i < 10; i++) {
        try (DurableSubscriber reader = subscribe(broker.port(), FILTERS)) {
          assertThat(publishAll(publisher, message("a/" + i, 1, false))).isEmpty();
          var received = await().until(reader::poll, Optional::isPresent).orElseThrow();
          assertThat(received.message().topic()).isEqualTo("a/" + i);
          received.acknowledge().run();
        }
      }
    }
  }

  @Test
  void aTopicThatPahoCannotReadDoesNotBreakTheConnection() throws Exception {
    try (DurableSubscriber reader = subscribe(broker.port(), FILTERS)) {
      // A shell writes the full-width bracket, whatever the locale is.
      Process sensor =
          new ProcessBuilder(
                  "sh",
                  "-c",
                  "mosquitto_pub -q 1 -m 1 -t \"$(printf 'a/\\357\\274\\210')\" -p "
                      + broker.port())
              .start();
      assertThat(next(reader).topic()).isEqualTo("#####");
      assertThat(Waits.awaitExit(sensor, Duration.ofSeconds(10))).isTrue();
    }
  }

  @Test
  void onlyMessagesThatTheBrokerCannotTakeAreGivenUp() throws Exception {
    try (LimitingProxy proxy = new LimitingProxy(broker.port());
        OrderedPublisher publisher = OrderedPublisher.start(at(proxy.port()), "writer", 128)) {
      BrokerMessage[] bad = {
        message("a/#", 1, false),
        message("a".repeat(129), 1, false),
        message("a/large", 2_001, false)
      };
      assertThat(publishAll(publisher, bad)).containsExactly(bad);

      proxy.onPublish(LimitingProxy.perSecond(2, LimitingProxy.QUOTA_EXCEEDED));
      assertThat(
              publishAll(
                  publisher,
                  message("a/1", 1, false),
                  message("a/2", 1, false),
                  message("a/3", 1, false)))
          .isEmpty();
      assertThat(proxy.forwardedTopics()).endsWith("a/1", "a/2", "a/3");

      proxy.onPublish(topic -> 0x87);
      OrderedPublisher.Progress denied = publisher.publish(List.of(message("a/4", 1, false)));
      assertThat(denied.count()).isZero();
      assertThat(denied.failure()).isPresent();
    }
  }
}
