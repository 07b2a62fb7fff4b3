package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.fixtures.ForgetfulNetwork;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests a link on which each byte costs money, with a real Mosquitto. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs.Mosquitto
class MeteredLinkIT {
  private static final Duration SOON = Duration.ofSeconds(10);
  private static final String OPEN = "allow_anonymous true";

  private static final String NO_FEED_AND_NO_BEACONS =
      """
      {"defaultACLAccess": {"publishClientSend": true, "publishClientReceive": true,
          "subscribe": true, "unsubscribe": true},
        "anonymousGroup": "all",
        "groups": [{"groupname": "all", "roles": [{"rolename": "reader"}]}],
        "roles": [{"rolename": "reader", "acls": [
          {"acltype": "subscribeLiteral", "topic": "swarm/feed/+", "allow": false},
          {"acltype": "subscribeLiteral", "topic": "swarm/beacon/+", "allow": false}]}]}
      """;

  // for the last test; they run while the others do
  private static Mosquitto impatient;
  private static MqttLink early;

  @TempDir Path folder;

  private final List<MqttLink> links = new ArrayList<>();

  private final class End {
    final LinkRecorder events = new LinkRecorder();
    final MqttLink link;

    End(String node, MqttLinkSettings settings, IdleLimit idleLimit) {
      link = new MqttLink(settings, new Random(7), idleLimit);
      links.add(link);
      link.start(new LinkHello(new NodeId(node), 17, utf8("{}")), events);
      await(SOON).until(() -> events.upCount() > 0);
    }

    void send(Channel channel, String text) {
      assertThat(link.offer(new Outgoing(channel, 0, utf8(text)))).isTrue();
    }

    List<String> texts() {
      return events.received().stream()
          .map(one -> new String(one.payload().toArray(), StandardCharsets.UTF_8))
          .toList();
    }

    void awaitTexts(String... expected) {
      await(SOON).untilAsserted(() -> assertThat(texts()).containsExactlyInAnyOrder(expected));
      events.clear();
    }
  }

  @BeforeAll
  static void startEarly(@TempDir Path shared) {
    impatient = Mosquitto.start(shared, OPEN, "max_keepalive 10");
    early = new MqttLink(metered(impatient.port()), new Random(7));
    early.start(new LinkHello(new NodeId("early"), 17, utf8("{}")), new LinkRecorder());
  }

  @AfterAll
  static void stopEarly() {
    early.stop(0);
    impatient.close();
  }

  @AfterEach
  void stopLinks() {
    links.forEach(link -> link.stop(0));
  }

  @Test
  void aMeteredLinkReceivesTheChannelsThatTheNodeWants() {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      receivesWhatTheNodeWants(broker, broker.port());
    }
  }

  @Test
  void aMeteredLinkReceivesTheWantedChannelsOverMqtt311() throws IOException {
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy door = TcpProxy.to(broker.port(), OnlyMqtt311.refusing())) {
      receivesWhatTheNodeWants(broker, door.port());
    }
  }

  private void receivesWhatTheNodeWants(Mosquitto broker, int port) {
    End site = new End("site", settings(broker.port()), IdleLimit.defaults());
    site.send(Channel.TAIL, "tail");
    site.send(Channel.HEAD, "head");
    site.send(Channel.BEACON, "beacon");
    site.send(Channel.HEALTH, "{}");
    End van = new End("van", metered(port), IdleLimit.defaults());
    van.send(Channel.BEACON, "own");
    van.awaitTexts("own"); // the broker delivers

    sendLive(site, "1");
    van.awaitTexts("feed 1");
    van.link.listen(Listening.TAILS);
    van.awaitTexts("tail");
    van.link.listen(Listening.ALL);
    van.awaitTexts("head", "beacon", "own");
    sendLive(site, "2");
    van.awaitTexts("feed 2", "delta 2", "sync 2");

    van.link.listen(Listening.FEED);
    van.link.listen(Listening.ALL);
    van.link.listen(Listening.TAILS);
    van.link.listen(Listening.FEED);
    await(SOON).until(() -> broker.log().contains("Received UNSUBSCRIBE"));
    van.send(Channel.BEACON, "own again");
    await(SOON).until(() -> van.link.status().sentFrames() == 2);
    van.events.clear();
    sendLive(site, "3");
    van.awaitTexts("feed 3");

    van.link.listen(Listening.ALL);
    van.awaitTexts("head", "beacon", "tail", "own again");
    van.link.suspend();
    await(SOON).until(() -> van.events.states().size() == 2);
    van.link.resume();
    await(SOON).until(() -> van.events.upCount() == 2);
    van.send(Channel.BEACON, "not returned");
    sendLive(site, "4");
    van.awaitTexts("own again", "feed 4");
    assertThat(van.link.status().state()).isEqualTo(State.UP);
  }

  @Test
  void aNodeThatAwaitsEnrolmentReceivesThatAndNoOtherRequests() {
    Bytes answer = EnrolWire.encode(new EnrolMessage.KeyAnswer(2, List.of(utf8("entry"))));
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End site = new End("site", settings(broker.port()), IdleLimit.defaults());
      End van = new End("van", metered(broker.port()), IdleLimit.defaults());
      van.events.awaitEnrolment();
      await(SOON)
          .until(() -> {
            site.send(Channel.SYNC, "request");
            assertThat(site.link.offer(new Outgoing(Channel.SYNC, 0, answer))).isTrue();
            return van.events.received().size() > 1;
          });
      assertThat(van.events.received()).allMatch(one -> one.payload().equals(answer));
    }
  }

  private static void sendLive(End site, String number) {
    site.send(Channel.DELTA, "delta " + number);
    site.send(Channel.SYNC, "sync " + number);
    site.send(Channel.FEED, "feed " + number);
  }

  @Test
  void refusedSubscriptionsAreMissingAndTheRestWorks() throws IOException {
    Path rights = Files.writeString(folder.resolve("rights"), NO_FEED_AND_NO_BEACONS);
    try (Mosquitto broker =
        Mosquitto.start(
            folder, OPEN, "plugin " + rightsPlugin(), "plugin_opt_config_file " + rights)) {
      End van = new End("van", metered(broker.port()), IdleLimit.defaults());
      van.send(Channel.TAIL, "tail");
      van.send(Channel.HEAD, "head");
      await(SOON).until(() -> van.link.status().sentFrames() == 2);
      van.link.listen(Listening.ALL);
      van.awaitTexts("tail", "head");
      assertThat(van.events.states()).containsExactly("up");
      assertThat(van.link.status().refusedFrames()).as("two subscriptions").isEqualTo(2);
    }
  }

  /** Finds the part of Mosquitto that refuses subscriptions; an access list only hides messages. */
  private static Path rightsPlugin() throws IOException {
    try (Stream<Path> files = Files.find(Path.of("/usr/lib"), 2, (path, any) -> isPlugin(path))) {
      return files.findFirst().orElseThrow();
    }
  }

  private static boolean isPlugin(Path path) {
    return path.endsWith("mosquitto_dynamic_security.so");
  }

  @Test
  void aLineThatForgetsIdleConnectionsGetsMorePings() throws IOException {
    IdleLimit idleLimit = new IdleLimit(List.of(1_500L, 4_000L), 1, 1_500);
    ForgetfulNetwork network = new ForgetfulNetwork(3_500);
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy line = TcpProxy.to(broker.port(), network)) {
      End van = new End("van", metered(line.port()), idleLimit);
      await(SOON).until(() -> van.events.upCount() == 2);
      assertThat(network.forgottenCount()).isEqualTo(1);
      assertThat(idleLimit.millis()).isEqualTo(1_500);
      int pings = pings(broker, "van");
      await(SOON).until(() -> pings(broker, "van") > pings);
      assertThat(van.events.upCount()).isEqualTo(2);
    }
  }

  @Test
  void aDeadConnectionIsFoundWhenSomethingIsSent() throws IOException {
    IdleLimit idleLimit = new IdleLimit(List.of(60_000L), 0, 1_500);
    ForgetfulNetwork network = new ForgetfulNetwork();
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy line = TcpProxy.to(broker.port(), network)) {
      End van = new End("van", metered(line.port()), idleLimit);
      van.send(Channel.BEACON, "1");
      van.awaitTexts("1");
      network.forget();
      van.send(Channel.BEACON, "2");
      await(Duration.ofSeconds(6)).until(() -> van.events.upCount() == 2);
      End site = new End("site", settings(broker.port()), IdleLimit.defaults());
      site.awaitTexts("2");
    }
  }

  /** The last test, because its broker allows no keep-alive below 10 s. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aBrokerWithAShortKeepAliveGetsPingsInTime() {
    await(SOON.plusSeconds(2)).until(() -> pings(impatient, "early") > 0);
    assertThat(early.status().state()).isEqualTo(State.CONNECTING); // it has sent nothing else
  }

  private static int pings(Mosquitto broker, String node) {
    return broker.log().split("Received PINGREQ from " + node, -1).length - 1;
  }

  private static Bytes utf8(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  private static MqttLinkSettings metered(int port) {
    return settings(port).with(Tariff.OPEN);
  }

  private static MqttLinkSettings settings(int port) {
    return withTimes(
        MqttLinkSettings.of(new LinkName("mast"), "127.0.0.1", port, "swarm"),
        MqttLinkSettings.KEEP_ALIVE_MILLIS,
        50,
        400);
  }
}
