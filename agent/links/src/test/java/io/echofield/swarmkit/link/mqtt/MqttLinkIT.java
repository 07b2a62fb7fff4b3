package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.wire.HealthJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the link with a real Mosquitto, in both versions of MQTT. */
@Needs.Mosquitto
class MqttLinkIT {
  private static final NodeId NODE_A = new NodeId("node-a");
  private static final NodeId NODE_B = new NodeId("node-b");
  private static final Duration SOON = Duration.ofSeconds(10);

  /** Idle time for what must not wait for a timer of the link; the shortest one is 2.5 s. */
  private static final Duration IMMEDIATELY = Duration.ofMillis(1_500);

  private static final long GRACE_MILLIS = Waits.ampleTimeout().toMillis();

  @TempDir Path folder;

  private final List<MqttLink> links = new ArrayList<>();

  /** A node's end of a link. */
  private final class End {
    final LinkRecorder events = new LinkRecorder();
    final MqttLink link;

    End(NodeId node, MqttLinkSettings settings) {
      this(node, settings, List.of(TailFilter.ALL));
    }

    End(NodeId node, MqttLinkSettings settings, List<TailFilter> tails) {
      link = new MqttLink(settings, new Random(7));
      links.add(link);
      link.readTails(tails);
      link.start(new LinkHello(node, 17, will(node, 17)), events);
    }

    End awaitUp() {
      await(SOON).until(() -> events.upCount() > 0);
      return this;
    }

    void send(Channel channel, int slot, String text) {
      Outgoing outgoing = new Outgoing(channel, slot, bytes(text));
      if (!link.offer(outgoing)) {
        await(SOON).until(() -> link.offer(outgoing));
      }
    }

    List<String> texts(Channel channel) {
      return events.payloads(channel).stream().map(MqttLinkIT::text).toList();
    }
  }

  @AfterEach
  void stopLinks() {
    links.forEach(link -> link.stop(0));
  }

  @Test
  void twoLinksExchangeAllChannels() {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      exchangeAll(broker.port());
    }
  }

  @Test
  @Shows("T-3")
  void twoLinksExchangeAllChannelsOverMqtt311() throws IOException {
    OnlyMqtt311 old = OnlyMqtt311.refusing();
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy door = TcpProxy.to(broker.port(), old)) {
      exchangeAll(door.port());
      assertThat(old.refusedCount()).as("each link tries version 5 once").isEqualTo(2);
    }
  }

  @Test
  void aBrokerThatSilentlyClosesOnVersion5StillWorks() throws IOException {
    OnlyMqtt311 old = OnlyMqtt311.closing();
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy door = TcpProxy.to(broker.port(), old)) {
      exchangeAll(door.port());
      assertThat(old.refusedCount()).as("each link checks its guess once").isEqualTo(6);
    }
  }

  @Test
  void retainedMessagesOfADepartedNodeAreCleared() {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End gone = new End(NODE_A, settings(broker.port())).awaitUp();
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      gone.send(Channel.HEAD, 0, "head of a");
      gone.send(Channel.TAIL, 15, "tail of a");
      await(SOON).until(() -> b.texts(Channel.TAIL).size() == 1);
      gone.link.stop(GRACE_MILLIS);

      b.link.clear(NODE_A);
      b.send(Channel.BEACON, 0, "beacon of b");
      await(SOON).until(() -> b.texts(Channel.BEACON).size() == 1);
      End later = new End(new NodeId("node-c"), settings(broker.port())).awaitUp();
      await(SOON).until(() -> later.texts(Channel.BEACON).size() == 1);
      assertThat(later.texts(Channel.HEAD)).isEmpty();
      assertThat(later.texts(Channel.TAIL)).isEmpty();
    }
  }

  @Test
  @Shows("X-51")
  void onlyTheTailsThatTheNodeAsksForArrive() throws IOException {
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy mqtt311 = TcpProxy.to(broker.port(), OnlyMqtt311.refusing())) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      a.send(Channel.TAIL, 0, "old");
      a.send(Channel.TAIL, 15, "new");
      await(SOON).until(() -> a.link.status().sentFrames() == 2);
      readTailStepByStep(new End(NODE_B, settings(broker.port()), List.of()).awaitUp());
      readTailStepByStep(new End(new NodeId("c"), settings(mqtt311.port()), List.of()).awaitUp());
    }
  }

  private static void readTailStepByStep(End reader) {
    reader.link.readTails(List.of(new TailFilter(Optional.of(NODE_A), OptionalInt.of(15))));
    await(SOON).until(() -> !reader.texts(Channel.TAIL).isEmpty());
    reader.link.readTails(List.of(new TailFilter(Optional.of(NODE_A), OptionalInt.empty())));
    await(SOON)
        .untilAsserted(() ->
            assertThat(reader.texts(Channel.TAIL))
                .startsWith("new")
                .containsExactlyInAnyOrder("new", "new", "old"));
    assertThat(reader.events.received(Channel.TAIL)).allMatch(Incoming::retained);
  }

  private void exchangeAll(int port) {
    End a = new End(NODE_A, settings(port)).awaitUp();
    End b = new End(NODE_B, settings(port)).awaitUp();

    a.send(Channel.BEACON, 0, "beacon");
    a.send(Channel.HEAD, 0, "head");
    a.send(Channel.TAIL, 3, "tail 3");
    a.send(Channel.TAIL, 15, "tail 15");
    a.send(Channel.DELTA, 0, "delta \0 with a zero byte");
    a.send(Channel.SYNC, 0, "ranges");
    b.send(Channel.DELTA, 0, "delta of b");

    await(SOON).until(() -> b.events.received().size() >= 6);
    assertThat(b.texts(Channel.BEACON)).containsExactly("beacon");
    assertThat(b.texts(Channel.HEAD)).containsExactly("head");
    assertThat(b.texts(Channel.TAIL)).containsExactly("tail 3", "tail 15");
    assertThat(b.texts(Channel.DELTA)).containsExactly("delta \0 with a zero byte");
    assertThat(b.texts(Channel.SYNC)).containsExactly("ranges");
    assertThat(b.events.received(Channel.BEACON).get(0).writer()).contains(NODE_A);
    assertThat(b.events.received(Channel.SYNC).get(0).writer()).isEmpty();
    assertThat(b.events.received()).noneMatch(Incoming::retained);
    await(SOON).until(() -> a.texts(Channel.DELTA).contains("delta of b"));
    // A beacon with its own name may come from another node with that name, so the node gets it.
    await(SOON).until(() -> a.texts(Channel.BEACON).contains("beacon"));
    assertThat(a.texts(Channel.HEAD)).isEmpty();
    assertThat(a.texts(Channel.TAIL)).isEmpty();
    assertThat(a.texts(Channel.DELTA)).containsExactly("delta of b");

    LinkStatus status = b.link.status();
    assertThat(status.state()).isEqualTo(State.UP);
    assertThat(status.reason()).isEmpty();
    assertThat(status.receivedFrames()).isEqualTo(6);
    await(SOON).until(() -> a.link.status().sentFrames() == 6);
  }

  @Test
  void aLateJoinerAndTheWriterItselfReceiveRetainedMessages() {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      for (int slot = 0; slot < 16; slot++) {
        a.send(Channel.TAIL, slot, "segment " + slot);
      }
      a.send(Channel.HEAD, 0, "head of a");
      a.send(Channel.BEACON, 0, "beacon of a");
      a.send(Channel.DELTA, 0, "gone");
      a.link.stop(GRACE_MILLIS);

      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      await(SOON).until(() -> b.events.received().size() >= 18);
      assertThat(b.events.received()).hasSize(18).allMatch(Incoming::retained);
      assertThat(b.texts(Channel.TAIL)).hasSize(16).doesNotHaveDuplicates();

      End again = new End(NODE_A, settings(broker.port())).awaitUp();
      await(SOON)
          .untilAsserted(() -> {
            assertThat(again.texts(Channel.BEACON)).contains("beacon of a");
            assertThat(again.texts(Channel.HEAD)).contains("head of a");
          });
    }
  }

  @Test
  void bothLinksComeBackAfterTheBrokerWasKilled() {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      broker.kill();
      await("a closed connection is noticed", IMMEDIATELY)
          .until(() -> a.events.states().size() + b.events.states().size() == 4);
      await(SOON)
          .untilAsserted(() ->
              assertThat(a.link.status().reason())
                  .isEqualTo("nothing listens on 127.0.0.1:" + broker.port()));
      assertThat(a.link.status().state()).isEqualTo(State.DOWN);
      assertThat(a.link.status().next()).contains("start the broker");
      // The newest retained payload waits for the broker; others are refused.
      assertThat(a.link.offer(new Outgoing(Channel.BEACON, 0, bytes("1")))).isTrue();
      assertThat(a.link.offer(new Outgoing(Channel.BEACON, 0, bytes("2")))).isTrue();
      assertThat(a.link.offer(new Outgoing(Channel.DELTA, 0, bytes("1")))).isFalse();

      broker.restart();

      await(SOON).until(() -> a.events.upCount() == 2 && b.events.upCount() == 2);
      await(SOON).until(() -> b.texts(Channel.BEACON).contains("2"));
      assertThat(b.texts(Channel.BEACON)).containsExactly("2");
      assertThat(a.events.states().get(1)).startsWith("down: connection to 127.0.0.1");
      b.send(Channel.DELTA, 0, "after");
      await(SOON).until(() -> a.texts(Channel.DELTA).contains("after"));
    }
  }

  @Test
  void fiveThousandMessagesArriveInOrderAndNoneOnAWrongTopic() {
    int count = 5_000;
    try (Mosquitto broker =
        Mosquitto.start(folder, "allow_anonymous true", "max_queued_messages 0")) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      List<Channel> channels = List.of(Channel.DELTA, Channel.SYNC);
      for (int i = 0; i < count; i++) {
        Channel channel = channels.get(i % channels.size());
        a.send(channel, 0, channel + " " + i);
      }
      await(Duration.ofSeconds(30)).until(() -> b.events.received().size() == count);
      for (int c = 0; c < channels.size(); c++) {
        Channel channel = channels.get(c);
        int first = c;
        assertThat(b.texts(channel))
            .isEqualTo(
                IntStream.range(0, count)
                    .filter(i -> i % channels.size() == first)
                    .mapToObj(i -> channel + " " + i)
                    .toList());
      }
      assertThat(a.events.states()).as("no refusal by Paho, no reconnect").containsExactly("up");
    }
  }

  @Test
  void theBrokerPublishesTheWillOfAVanishedNode() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      Process watcher = broker.client("mosquitto_sub", "-t", "swarm/health/node-a", "-C", "1");
      try (TcpProxy door = TcpProxy.to(broker.port())) {
        new End(NODE_A, settings(door.port())).awaitUp();
      } // closed without a DISCONNECT, as if the node's machine had vanished

      await(SOON).until(() -> !b.events.vanished().isEmpty());
      assertThat(b.events.vanished().get(0)).isEqualTo(new LinkRecorder.Vanished(NODE_A, 17));
      assertThat(output(watcher)).isEqualTo(text(will(NODE_A, 17)) + "\n");
      assertThat(b.events.received()).isEmpty();
    }
  }

  @Test
  void theBrokerPublishesTheWillOfANodeThatEndsByAFault() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      new End(NODE_A, settings(broker.port())).awaitUp().link.abandon();
      await(SOON).until(() -> !b.events.vanished().isEmpty());
      assertThat(b.events.vanished().get(0)).isEqualTo(new LinkRecorder.Vanished(NODE_A, 17));
    }
  }

  @Test
  void theBrokerPublishesTheWillOfAHungNodeUntilItResumes() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      a.link.suspend();
      await(SOON).until(() -> !b.events.vanished().isEmpty());
      assertThat(a.link.status().reason()).isEqualTo("this node hangs");
      a.link.resume();
      await(SOON).until(() -> a.events.upCount() == 2);
    }
  }

  @Test
  void stopSendsQueuedFramesAndLeavesNoWill() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      for (int i = 0; i < 200; i++) {
        a.send(Channel.DELTA, 0, "delta " + i);
      }
      a.send(Channel.HEALTH, 0, "goodbye of node-a");
      a.link.stop(GRACE_MILLIS);

      assertThat(a.link.offer(new Outgoing(Channel.BEACON, 0, bytes("late")))).isFalse();
      assertThat(a.link.status().state()).isEqualTo(State.DOWN);
      assertThat(a.link.status().reason()).isEqualTo("stopped");
      await(SOON).until(() -> b.texts(Channel.DELTA).size() == 200);
      Process reader = broker.client("mosquitto_sub", "-t", "swarm/health/node-a", "-C", "1");
      assertThat(output(reader)).isEqualTo("goodbye of node-a\n");
      assertThat(b.events.vanished()).isEmpty();
      assertThat(a.events.states()).as("a stop is no fault").containsExactly("up");
    }
  }

  @Test
  @Shows("T-3")
  void healthIsJsonForStandardTools() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      a.send(Channel.HEALTH, 0, "{\"v\":1}");
      a.link.stop(GRACE_MILLIS);
      Process reader =
          broker.client(
              "mosquitto_sub",
              "-V",
              "5",
              "-t",
              "swarm/health/#",
              "-C",
              "1",
              "-F",
              "%r %q %C %F %E %p");
      assertThat(output(reader)).startsWith("1 0 application/json 1 86").endsWith(" {\"v\":1}\n");
    }
  }

  @Test
  void payloadsAboveTheFrameLimitAreRefusedAndTheLinkStaysUp() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      Path large = Files.write(folder.resolve("large"), new byte[3 * 1024 * 1024]);
      Path slightly = Files.write(folder.resolve("slightly"), new byte[64 * 1024 + 1]);
      Path legal = Files.write(folder.resolve("legal"), new byte[64 * 1024]);
      for (Path file : List.of(large, slightly, legal)) {
        publish(broker, "swarm/ledger/delta/x-" + file.getFileName(), "-r", "-f", file.toString());
      }
      publish(broker, "swarm/ledger/tail/x/99", "-r", "-m", "no such slot");
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      publish(broker, "swarm/ledger/delta/x", "-m", "small");

      await(SOON).until(() -> a.events.received().size() == 2);
      assertThat(a.events.payloads(Channel.DELTA))
          .extracting(Bytes::size)
          .containsExactly(65_536, 5);
      assertThat(a.link.status().refusedFrames()).isEqualTo(3);
      assertThat(a.events.states()).containsExactly("up");
    }
  }

  @Test
  void aDeniedPublishIsShownAndDoesNotStopTheRest() throws Exception {
    Path acl =
        Files.write(
            folder.resolve("acl"),
            List.of(
                "topic read swarm/#", "topic write swarm/ledger/#", "topic write swarm/health/#"));
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true", "acl_file " + acl)) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      End b = new End(NODE_B, settings(broker.port())).awaitUp();
      for (int i = 0; i < 10; i++) {
        a.send(Channel.BEACON, 0, "beacon " + i);
        a.send(Channel.DELTA, 0, "delta " + i);
      }
      await(SOON).until(() -> b.texts(Channel.DELTA).size() == 10);
      await(SOON)
          .untilAsserted(() -> {
            LinkStatus status = a.link.status();
            assertThat(status.state()).isEqualTo(State.UP);
            assertThat(status.refusedFrames()).isPositive();
            assertThat(status.reason())
                .isEqualTo(
                    "the broker does not let a client without a user name publish swarm/beacon/node-a");
            assertThat(status.next()).contains("swarm=true");
          });
      assertThat(a.events.states()).containsExactly("up");
    }
  }

  @Test
  void aNoticeIsAnsweredByTheBrokerInBothVersions() throws Exception {
    Path acl = Files.write(folder.resolve("acl"), List.of("topic swarm/#", "topic alarms/#"));
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true", "acl_file " + acl);
        TcpProxy door = TcpProxy.to(broker.port(), OnlyMqtt311.refusing())) {
      End now = new End(NODE_A, settings(broker.port())).awaitUp();
      End old = new End(NODE_B, settings(door.port())).awaitUp();
      Process listener =
          broker.client("mosquitto_sub", "-q", "1", "-t", "alarms/#", "-C", "2", "-F", "%q%r %p");
      await(SOON).until(() -> broker.log().contains("alarms/# (QoS 1)"));
      assertThat(answer(now, "alarms/a")).isEmpty();
      assertThat(answer(old, "alarms/b")).isEmpty();
      assertThat(output(listener)).isEqualTo("10 alarms/a\n10 alarms/b\n");
      assertThat(answer(now, "private/a"))
          .hasValueSatisfying(why ->
              assertThat(why)
                  .contains("does not let a client without a user name publish private/a")
                  .contains("allow these topics on the broker"));
      broker.kill();
      await(SOON).until(() -> now.link.status().state() == State.DOWN);
      assertThat(answer(now, "alarms/a")).hasValueSatisfying(why -> assertThat(why).isNotEmpty());
    }
  }

  @Test
  void aMembersNoticeStaysInItsPlaceOnTheSwarmsOwnBroker() throws Exception {
    MqttLinkSettings.Account member =
        new MqttLinkSettings.Account("node-a", "secret"::toCharArray, true);
    MqttLinkSettings settings = settings(FreePort.find()).withAccount(member);
    assertThat(answer(new End(NODE_A, settings), "homeassistant/x"))
        .hasValueSatisfying(
            why -> assertThat(why).contains("choose a topic that begins with alarms/"));
  }

  private static Optional<String> answer(End end, String topic) throws Exception {
    return Waits.resultOf(end.link.publish(topic, bytes(topic)), SOON);
  }

  @Test
  void aDeniedUserIsShownWithTheNextStep() throws Exception {
    Path passwords = Files.write(folder.resolve("passwords"), List.of());
    try (Mosquitto broker =
        Mosquitto.start(folder, "allow_anonymous false", "password_file " + passwords)) {
      End anonymous = new End(NODE_A, settings(broker.port()));
      End named = new End(NODE_B, settings(broker.port()).withUser("node-b", "wrong"::toCharArray));
      await(SOON)
          .untilAsserted(() -> {
            assertThat(anonymous.link.status().reason())
                .isEqualTo(
                    "the broker at 127.0.0.1:"
                        + broker.port()
                        + " does not let a client without a user name in");
            assertThat(named.link.status().reason()).endsWith(" does not let node-b in");
          });
      assertThat(anonymous.link.status().next()).contains("swarm=true");
      assertThat(named.link.status().next()).contains("password file");
      assertThat(anonymous.link.status().state()).isEqualTo(State.DOWN);
      assertThat(anonymous.events.states()).isEmpty();
    }
  }

  @Test
  void aBrokerThatKnowsTheUserLetsItIn() throws Exception {
    Path passwords = folder.resolve("passwords");
    Process maker =
        new ProcessBuilder(
                "mosquitto_passwd", "-b", "-c", passwords.toString(), "node-a", "pässword")
            .inheritIO()
            .start();
    assertThat(maker.waitFor()).isZero();
    try (Mosquitto broker =
        Mosquitto.start(folder, "allow_anonymous false", "password_file " + passwords)) {
      new End(NODE_A, settings(broker.port()).withUser("node-a", "pässword"::toCharArray))
          .awaitUp();
    }
  }

  @Test
  void twentyLostConnectionsLeaveNoThread() {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      End a = new End(NODE_A, settings(broker.port())).awaitUp();
      for (int cycle = 1; cycle <= 20; cycle++) {
        int expected = cycle + 1;
        broker.kill();
        broker.restart();
        await(SOON).pollInterval(Duration.ofMillis(10)).until(() -> a.events.upCount() == expected);
      }
      await(SOON).untilAsserted(() -> assertThat(mqttThreads()).hasSizeLessThanOrEqualTo(5));
      a.link.stop(GRACE_MILLIS);
      await(SOON).untilAsserted(() -> assertThat(mqttThreads()).isEmpty());
    }
  }

  @Test
  void aPortThatAcceptsAndClosesLeavesNoThread() throws Exception {
    try (ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread closer = new Thread(() -> greetOrClose(door));
      closer.start();
      End a = new End(NODE_A, settings(door.getLocalPort()));
      await(SOON)
          .untilAsserted(() ->
              assertThat(a.link.status().reason()).contains("does not answer as an MQTT broker"));
      await(SOON).during(Duration.ofSeconds(3)).until(() -> a.events.states().isEmpty());
      a.link.stop(0);
    }
    await(SOON).untilAsserted(() -> assertThat(mqttThreads()).isEmpty());
  }

  /** Alternately sends first, as SSH does, or sends nothing, and then closes the connection. */
  private static void greetOrClose(ServerSocket door) {
    byte[] greeting = "SSH-2.0-nothing\r\n".getBytes(StandardCharsets.US_ASCII);
    try {
      for (boolean speak = true; true; speak = !speak) {
        try (Socket client = door.accept()) {
          client.getOutputStream().write(greeting, 0, speak ? greeting.length : 0);
        }
      }
    } catch (IOException e) {
      // the test is over
    }
  }

  @Test
  void stopReturnsInTimeFromAServerThatNeverAnswers() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      End a = new End(NODE_A, settings(silent.getLocalPort()));
      try (Socket accepted = silent.accept()) {
        assertThat(accepted.isConnected()).isTrue();
        Waits.resultOf(CompletableFuture.runAsync(() -> a.link.stop(100)), IMMEDIATELY);
        await(SOON).untilAsserted(() -> assertThat(mqttThreads()).isEmpty());
      }
    }
  }

  @Test
  void aClosedPortIsDownWithReasonAndNextStep() throws IOException {
    int port = FreePort.find();
    End a = new End(NODE_A, settings(port));
    await(SOON)
        .untilAsserted(() -> {
          LinkStatus status = a.link.status();
          assertThat(status.state()).isEqualTo(State.DOWN);
          assertThat(status.reason()).isEqualTo("nothing listens on 127.0.0.1:" + port);
          assertThat(status.next()).isNotEmpty();
          assertThat(status.sinceWallMillis()).isPositive();
        });
  }

  private static String output(Process client) throws IOException, InterruptedException {
    try {
      assertThat(Waits.awaitExit(client, SOON)).as("the client ends").isTrue();
      return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      client.destroyForcibly();
    }
  }

  private static void publish(Mosquitto broker, String topic, String... arguments)
      throws Exception {
    List<String> all = new ArrayList<>(List.of("-q", "1", "-t", topic));
    all.addAll(List.of(arguments));
    assertThat(broker.client("mosquitto_pub", all.toArray(String[]::new)).waitFor()).isZero();
  }

  private static MqttLinkSettings settings(int port) {
    return withTimes(
        MqttLinkSettings.of(new LinkName("mast"), "127.0.0.1", port, "swarm"),
        MqttLinkSettings.KEEP_ALIVE_MILLIS,
        50,
        400);
  }

  private static List<String> mqttThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("MQTT") || name.startsWith("link-"))
        .toList();
  }

  private static Bytes will(NodeId node, long session) {
    return HealthJson.offline(node, session, 0);
  }

  private static Bytes bytes(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.UTF_8);
  }
}
