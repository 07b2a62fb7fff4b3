package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.mqtt.DurableSubscriber;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the broker drops of a device's messages is counted for the agent, or shown. */
@Needs.Time
class MissedMessagesIT {
  @TempDir static Path folder;
  private static ChildBroker broker;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    broker =
        new ChildBroker(
            new BrokerClients(folder)
                .settings(
                    BrokerClients.with(
                        BrokerClients.members("n1"),
                        List.of(),
                        List.of(
                            BrokerClients.tool("device", List.of(), List.of("+/allowed/#")),
                            BrokerClients.tool(
                                BrokerAccess.AGENT_ACCOUNT, List.of("#"), List.of())))));
    port = broker.start(state -> {}).port();
  }

  @AfterAll
  static void stop() {
    broker.stop();
  }

  @Test
  void eachMessageForAStalledAgentIsDeliveredOrCounted() throws Exception {
    AtomicLong missed = new AtomicLong();
    try (BareClient agent = agent("stalled");
        BareClient device = device()) {
      for (int i = 0; i < 1_000; i++) {
        device.publish("stalled/allowed", 30_000, 0, false);
      }
      AtomicLong received = agent.countReceived();
      await()
          .untilAsserted(() -> {
            broker.takeMissed("stalled").ifPresent(more -> missed.addAndGet(more.other()));
            assertThat(received.get() + missed.get()).isEqualTo(1_000);
          });
    }
    assertThat(missed).hasPositiveValue();
  }

  @Test
  void aMessageAtQos0WaitsAWhileForAnAbsentAgentAndIsThenCounted() throws Exception {
    leave(agent("absent"));
    try (BareClient device = device()) {
      device.publish("absent/allowed", 1, 0, false);
      // The answer shows that the broker has read the message.
      device.write(BareClient.packet(0xc0));
      device.read(0xd0);
      BareClient agent = new BareClient(port, BrokerAccess.AGENT_ACCOUNT, "absent");
      assertThat(agent.receive().bytes()).isEqualTo(1);

      leave(agent);
      await(Duration.ofSeconds(30))
          .until(() -> {
            device.publish("absent/allowed", 1, 0, false);
            return broker.takeMissed("absent").isPresent();
          });
    }
  }

  /** HiveMQ registers a connection before it marks its session as connected. */
  @Test
  void aWaitingMessageAtQos0SurvivesEachLoginOfTheAgent() throws Exception {
    leave(agent("returning"));
    try (BareClient device = device()) {
      for (int login = 1; login <= 100; login++) {
        device.publish("returning/allowed", login, 0, false);
        BareClient agent = new BareClient(port, BrokerAccess.AGENT_ACCOUNT, "returning");
        device.publish("returning/allowed", 0, 0, false);
        assertThat(agent.receive().bytes()).isEqualTo(login);
        assertThat(agent.receive().bytes()).isZero();
        leave(agent);
      }
    }
  }

  @Test
  void aLeavingAgentLearnsWhatIsUnderWayAndGetsTheRestAfterItsReturn() throws Exception {
    BareClient agent = agent("leaving");
    try (BareClient device = device()) {
      for (int i = 0; i < 1_000; i++) {
        device.publish("leaving/allowed", i, 0, false);
      }
      long underWay = broker.beginLeave("leaving");
      for (int i = 0; i < 1_000; i++) {
        if (i == underWay) {
          leave(agent);
          agent = new BareClient(port, BrokerAccess.AGENT_ACCOUNT, "leaving");
        }
        assertThat(agent.receive().bytes()).isEqualTo(i);
      }
    } finally {
      agent.close();
    }
    assertThat(broker.takeMissed("leaving")).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"silent", "unread"})
  void eachMessageOfABrokenConnectionIsDeliveredOrCountedOnce(String source) throws Exception {
    String topic = source + "/allowed";
    try (TcpProxy proxy = TcpProxy.to(port);
        DurableSubscriber agent = subscriber(proxy.port(), source);
        Client node = Client.node(port, "n1");
        BareClient device = device()) {
      if (source.equals("silent")) {
        proxy.blackhole();
      }
      node.send("swarm/health/n1", "is never collected");
      for (int i = 0; i < 100; i++) {
        device.publish(topic, 10_000, 0, false);
      }
      // The broker answers after it has passed on the earlier messages.
      device.publish("other/allowed", 0, 1, false);
      proxy.cut();
      List<String> topics = new ArrayList<>();
      readUntil(agent, topics, () -> agent.failure().isPresent());
      proxy.heal();
      readUntil(agent, topics, () -> agent.failure().isEmpty());
      device.publish(topic + "/last", 0, 0, false);
      readUntil(agent, topics, () -> topics.contains(topic + "/last"));

      assertThat(agent.takeQos0Lost()).isEqualTo(100L - Collections.frequency(topics, topic));
    }
    assertThat(broker.takeMissed(source)).isEmpty();
  }

  private static void readUntil(
      DurableSubscriber agent, List<String> topics, BooleanSupplier condition) {
    await()
        .until(() -> {
          agent.poll().ifPresent(next -> topics.add(next.message().topic()));
          return condition.getAsBoolean();
        });
  }

  private static DurableSubscriber subscriber(int atPort, String source) {
    String user = BrokerAccess.AGENT_ACCOUNT;
    DurableSubscriber agent =
        DurableSubscriber.start(
            MqttLinkSettings.of(new LinkName("collect"), "127.0.0.1", atPort, "swarm")
                .withUser(user, BrokerClients.toolPassword(user)::toCharArray),
            source,
            List.of(source + "/#", "swarm/#"),
            List.of(),
            () -> broker.beginLeave(source),
            () -> {});
    await().until(() -> agent.failure().isEmpty());
    return agent;
  }

  @Test
  void aLongTopicIsCountedButNotADeniedOne() throws Exception {
    String topic = "long/allowed/" + "x".repeat(128);
    agent("long").close();
    try (BareClient device = device()) {
      device.publish("long/denied", 1, 1, false);
      device.publish(topic, 1, 1, false);
    }
    assertThat(await().until(() -> broker.takeMissed("long"), Optional::isPresent))
        .contains(new MissedMessages(1, 0, topic));
  }

  @Test
  void aToolIsToldItsPacketLimit() throws Exception {
    try (Client tool =
        Client.connect(
            port, "v5", "device", BrokerClients.toolPassword("device"), Optional.empty())) {
      assertThat(tool.told().getMaximumPacketSize()).isEqualTo(BrokerLimits.TOOL_PACKET_BYTES_MAX);
    }
  }

  @ParameterizedTest(name = "protocol level {0}, QoS {1}")
  @CsvSource({"4,0,0", "4,1,0", "4,2,0", "5,1,151", "5,2,151"})
  void aMessageAboveTheLimitIsCountedAndShownAndTheNextOneArrives(int level, int qos, int code)
      throws Exception {
    String source = "huge" + level + qos;
    String topic = source + "/allowed";
    try (BareClient agent = agent(source);
        BareClient device = new BareClient(port, level, "device", source, "")) {
      assertThat(device.publish(topic, 3 << 20, qos, true)).isEqualTo(code);
      assertThat(device.publish(topic, 0, qos, false)).isZero();
      assertThat(agent.receive().bytes()).isZero();
    }
    assertThat(await().until(() -> broker.takeMissed(source), Optional::isPresent))
        .contains(new MissedMessages(0, 1, topic));
    assertThat(broker.droppedTopics("device")).contains(topic);
  }

  private static BareClient agent(String source) throws IOException {
    BareClient agent = new BareClient(port, BrokerAccess.AGENT_ACCOUNT, source);
    assertThat(agent.subscribe(source + "/#", 1)).isTrue();
    return agent;
  }

  private static void leave(BareClient client) throws IOException {
    try (client) {
      client.write(BareClient.packet(0xe0));
      assertThatIOException().isThrownBy(client::receive);
    }
  }

  private static BareClient device() throws IOException {
    return new BareClient(port, "device", "device");
  }
}
