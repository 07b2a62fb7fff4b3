package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding and removing accounts while the broker runs. */
@Needs.Time
class AccountChangeIT {
  private static final List<String> TOPICS_OF_VAN_1 =
      List.of(
          "swarm/health/van-1",
          "swarm/beacon/van-1",
          "swarm/ledger/head/van-1",
          "swarm/ledger/tail/van-1/3");

  @TempDir static Path folder;
  private static BrokerClients fleet;
  private static InProcessBroker broker;
  private static BrokerEndpoints endpoints;

  @BeforeAll
  static void start() throws Exception {
    fleet = new BrokerClients(folder);
    broker = new InProcessBroker(fleet.settings(BrokerClients.members("base")));
    endpoints = broker.start(state -> {});
  }

  @AfterAll
  static void stop() {
    broker.stop();
  }

  @BeforeEach
  void forgetTheTestBefore() {
    broker.admit(BrokerClients.members("nobody"));
    broker.admit(BrokerClients.members("base", "van-1", "van-2"));
  }

  @Test
  void aRemovedMemberLeavesNothingBehind() throws Exception {
    try (Client base = member("base", "base");
        Client removed = member("van-1", "van-1", Optional.of("swarm/health/van-1"));
        Client second = member("van-1", "van-1~second")) {
      assertThat(base.subscribe("swarm/#")).isEqualTo(1);
      for (String topic : TOPICS_OF_VAN_1) {
        assertThat(removed.publish(topic, "kept", true)).isZero();
      }
      assertThat(base.publish("swarm/health/base", "kept", true)).isZero();
      // A message that is kept while the broker looks for kept ones arrives twice.
      await().until(() -> Set.copyOf(base.received()).size() == TOPICS_OF_VAN_1.size() + 1);

      broker.admit(BrokerClients.members("base", "van-2"));
      await().until(() -> removed.isLost() && second.isLost());
      assertThat(base.isLost()).isFalse();
      assertThat(retained("van-2")).containsExactly("swarm/health/base=kept");
      assertThat(base.received()).noneMatch(message -> message.endsWith("=gone"));
      refused(() -> member("van-1", "van-1"));
    }
  }

  @Test
  void aTableWithoutMembersAdmitsNobodyAndRemovesNoMessages() throws Exception {
    try (Client base = member("base", "base")) {
      assertThat(base.publish("swarm/health/base", "kept", true)).isZero();
      broker.admit(BrokerClients.members());
      await().until(base::isLost);
      refused(() -> member("base", "base"));
    }
    broker.admit(BrokerClients.members("base", "van-2"));
    assertThat(retained("van-2")).containsExactly("swarm/health/base=kept");
  }

  @Test
  void aMemberWithANewKeyTakesTheNameOver() throws Exception {
    try (Client before = member("van-1", "van-1")) {
      TreeMap<NodeId, Bytes> keys = new TreeMap<>(BrokerClients.members("base", "van-1").members());
      keys.put(new NodeId("van-1"), keys.get(new NodeId("base")));
      broker.admit(
          new BrokerAccess(Swarm.KEY, keys, false, List.of(), List.of(), List.of(), false));
      await().until(before::isLost);
    }
    refused(() -> member("van-1", "van-1"));
    String password = BrokerClients.signedPassword("van-1", "base", fleet.certificate().pin());
    connect("van-1", "van-1", password, Optional.empty()).close();
  }

  @Test
  void membersStayConnectedWhenTheSwarmsKeyChanges() throws Exception {
    try (Client tls = member("van-1", "van-1");
        Client plain = Client.node(endpoints.port(), "base")) {
      Bytes newKey = Bytes.ofHex("77");
      broker.admit(
          new BrokerAccess(
              newKey,
              BrokerClients.members("base", "van-1").members(),
              false,
              List.of(),
              List.of(),
              List.of(),
              false));
      assertThat(tls.publish("swarm/health/van-1", "x", false)).isZero();
      assertThat(plain.publish("swarm/health/base", "x", false)).isZero();
      refused(() -> Client.node(endpoints.port(), "base", "base~2", Optional.empty()));
    }
  }

  @Test
  void aMachineThatJoinsKeepsItsConnectionAndOneThatDoesNotLosesIt() throws Exception {
    BrokerAccess before = BrokerClients.members("base", "van-2");
    broker.admit(BrokerClients.with(before, List.of(BrokerClients.invited("")), List.of()));
    try (Client joins = guest("sta-1");
        Client stays = guest("sta-2")) {
      assertThat(joins.publish("swarm/health/sta-1", "kept", true)).isZero();
      assertThat(stays.publish("swarm/health/sta-2", "kept", true)).isZero();
      broker.admit(BrokerClients.members("base", "van-2", "sta-1"));
      await().until(stays::isLost);
      assertThat(joins.publish("swarm/sync/all", "x", false)).isZero();
      assertThat(retained("van-2")).containsExactly("swarm/health/sta-1=kept");
      refused(() -> guest("sta-1"));
    }
  }

  @Test
  void aToolLosesItsConnectionWithItsAccountOrItsRights() throws Exception {
    BrokerAccess members = BrokerClients.members("base");
    List<String> read = List.of("swarm/#");
    List<String> write = List.of("home/#");
    broker.admit(
        BrokerClients.with(
            members,
            List.of(),
            List.of(
                BrokerClients.tool("home", read, write),
                BrokerClients.tool("sensor", read, List.of("sensors/#")),
                BrokerClients.tool("other", List.of("#"), write))));
    try (Client home = tool("home");
        Client sensor = tool("sensor");
        Client other = tool("other")) {
      assertThat(home.publish("home/x", "kept", true)).isZero();
      assertThat(sensor.publish("sensors/x", "kept", true)).isZero();
      broker.admit(
          BrokerClients.with(
              members,
              List.of(),
              List.of(
                  BrokerClients.tool("home", List.of("swarm/health/#"), write),
                  BrokerClients.tool("other", List.of("#"), write))));
      await().until(() -> home.isLost() && sensor.isLost());
      assertThat(other.subscribe("#")).isEqualTo(1);
      await().until(() -> other.received().contains("home/x=kept"));
      assertThat(other.publish("home/end", "x", false)).isZero();
      await().until(() -> other.received().contains("home/end=x"));
      assertThat(other.received()).doesNotContain("sensors/x=kept");
      refused(() -> tool("sensor"));
    }
  }

  @Test
  void messagesOfAMemberRemovedDuringDowntimeAreClearedAtTheStart() throws Exception {
    try (Client van = member("van-1", "van-1")) {
      assertThat(van.publish("swarm/health/van-1", "kept", true)).isZero();
    }
    broker.stop();
    broker.admit(BrokerClients.members("base", "van-2"));
    endpoints = broker.start(state -> {});
    assertThat(retained("van-2")).isEmpty();
  }

  /** Returns the retained messages that a new subscriber receives below the swarm's root. */
  private List<String> retained(String reader) throws Exception {
    try (Client client = member(reader, reader)) {
      assertThat(client.subscribe("swarm/#")).isEqualTo(1);
      assertThat(client.publish("swarm/sync/end", "x", false)).isZero();
      await().until(() -> client.received().contains("swarm/sync/end=x"));
      return client.received().stream().filter(message -> message.endsWith("=kept")).toList();
    }
  }

  private Client member(String node, String clientId) throws Exception {
    return member(node, clientId, Optional.empty());
  }

  private Client member(String node, String clientId, Optional<String> will) throws Exception {
    return connect(node, clientId, fleet.signedPassword(node), will);
  }

  private Client guest(String node) throws Exception {
    return connect(node, node, BrokerClients.invitedPassword(node, ""), Optional.empty());
  }

  private Client tool(String name) throws Exception {
    return connect(name, "x", BrokerClients.toolPassword(name), Optional.empty());
  }

  private Client connect(String user, String clientId, String password, Optional<String> will)
      throws Exception {
    return Client.connect(
        "ssl://127.0.0.1:" + endpoints.tlsPort().orElseThrow(),
        Optional.of(fleet.socketFactory()),
        clientId,
        user,
        password,
        will);
  }

  private static void refused(ThrowingCallable connect) {
    assertThatThrownBy(connect)
        .isInstanceOfSatisfying(
            MqttException.class, e -> assertThat(e.getReasonCode()).isEqualTo(134));
  }
}
