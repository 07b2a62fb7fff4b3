package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTopicPrefix;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Broker;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the link with brokers that accept only small messages, retain nothing, or refuse. */
@Needs.Mosquitto
class BrokersAsTheyAreIT {
  private static final Duration SOON = Duration.ofSeconds(15);
  private static final String OPEN = "allow_anonymous true";

  @TempDir Path folder;

  private final List<MqttLink> links = new ArrayList<>();

  private final class End {
    final LinkRecorder events = new LinkRecorder();
    final MqttLink link;

    End(String node, MqttLinkSettings settings) {
      link = new MqttLink(settings, new Random(7));
      links.add(link);
      link.start(new LinkHello(new NodeId(node), 17, utf8("{}")), events);
    }

    /** Sends beacons, as a node does, until the link is up. */
    End awaitUp() {
      await(SOON)
          .until(() -> {
            var _ = link.offer(new Outgoing(Channel.BEACON, 0, utf8("beacon")));
            return link.status().state() == State.UP;
          });
      return this;
    }

    boolean send(int bytes) {
      return link.offer(new Outgoing(Channel.DELTA, 0, Bytes.copyOf(new byte[bytes])));
    }

    List<Integer> sizes() {
      return events.payloads(Channel.DELTA).stream().map(Bytes::size).toList();
    }
  }

  @AfterEach
  void stopLinks() {
    links.forEach(link -> link.stop(0));
  }

  @Test
  @Shows("T-7")
  void framesFitTheSmallestPacketsThatABrokerTakes() {
    try (Mosquitto broker = Mosquitto.start(folder, OPEN, "max_packet_size 1000")) {
      End a = new End("node-a", withTopicPrefix(settings(broker.port()), "fleet/alpha")).awaitUp();
      End b = new End("node-b", withTopicPrefix(settings(broker.port()), "fleet/alpha")).awaitUp();
      int most = a.link.limits().frameBytesMax();
      assertThat(most).isBetween(850, 950);
      assertThat(a.send(most + 1)).isFalse();
      assertThat(a.send(most)).isTrue();
      await(SOON).untilAsserted(() -> assertThat(b.sizes()).containsExactly(most));
      assertThat(a.events.states()).containsExactly("up");
    }
  }

  @Test
  void aBrokerThatTakesAlmostNothingIsNamed() {
    try (Mosquitto broker = Mosquitto.start(folder, OPEN, "max_packet_size 250")) {
      End a = new End("node-a", settings(broker.port()));
      await(SOON).until(() -> a.link.status().state() == State.DOWN);
      assertThat(a.link.status().reason()).endsWith("does not accept packets of 287 bytes");
      assertThat(a.link.status().next()).isEqualTo("raise its maximum packet size");
    }
  }

  @Test
  void anOldBrokerThatClosesAtLargePacketsGetsSmallerOnes() throws IOException {
    try (Mosquitto broker = Mosquitto.start(folder, OPEN, "max_packet_size 20000");
        TcpProxy door = TcpProxy.to(broker.port(), OnlyMqtt311.refusing())) {
      End a = new End("node-a", settings(door.port())).awaitUp();
      assertThat(a.link.limits().frameBytesMax()).isEqualTo(49_152);
      await(SOON)
          .until(() -> {
            var _ = a.send(Math.min(40_000, a.link.limits().frameBytesMax()));
            return a.link.limits().frameBytesMax() < 20_000;
          });
      End b = new End("node-b", settings(broker.port())).awaitUp();
      a.awaitUp();
      int now = a.link.limits().frameBytesMax();
      await(SOON).until(() -> a.send(now) && b.sizes().contains(now));
    }
  }

  @Test
  void aBrokerThatRetainsNothingIsUsedForLiveMessages() {
    try (Mosquitto broker = Mosquitto.start(folder, OPEN, "retain_available false")) {
      End a = new End("node-a", settings(broker.port())).awaitUp();
      End b = new End("node-b", settings(broker.port())).awaitUp();
      assertThat(a.link.limits().retained()).isFalse();
      a.awaitUp();
      assertThat(a.send(100)).isTrue();
      await(SOON).untilAsserted(() -> assertThat(b.sizes()).containsExactly(100));
      assertThat(b.events.payloads(Channel.BEACON)).isNotEmpty();
    }
  }

  @Test
  void oneMessageInFlightIsEnough() {
    try (Mosquitto broker = Mosquitto.start(folder, OPEN, "max_inflight_messages 1")) {
      End a = new End("node-a", settings(broker.port())).awaitUp();
      End b = new End("node-b", settings(broker.port())).awaitUp();
      IntStream.rangeClosed(1, 300).forEach(bytes -> assertThat(a.send(bytes)).isTrue());
      await(SOON)
          .untilAsserted(() ->
              assertThat(b.sizes()).isEqualTo(IntStream.rangeClosed(1, 300).boxed().toList()));
      assertThat(a.events.states()).containsExactly("up");
    }
  }

  @Test
  void aLinkIsNotUpWhereEverythingIsRefused() throws IOException {
    Path acl = Files.write(folder.resolve("acl"), List.of("topic fleet/#"));
    try (Mosquitto broker = Mosquitto.start(folder, OPEN, "acl_file " + acl)) {
      End a = new End("node-a", settings(broker.port()));
      await(SOON).until(() -> a.events.upCount() == 1);
      assertThat(a.link.offer(new Outgoing(Channel.BEACON, 0, utf8("b")))).isTrue();
      await(SOON).until(() -> a.link.status().state() == State.DOWN);
      assertThat(a.link.status().reason()).endsWith("publish swarm/beacon/node-a");
      End b = new End("node-b", withTopicPrefix(settings(broker.port()), "fleet")).awaitUp();
      assertThat(b.link.status().reason()).isEmpty();
    }
  }

  @Test
  void mqttPassesThroughAWebSocket() throws IOException {
    int port = FreePort.find();
    try (Mosquitto broker =
        Mosquitto.start(folder, OPEN, "listener " + port + " 127.0.0.1", "protocol websockets")) {
      End plain = new End("node-a", settings(broker.port())).awaitUp();
      End web = new End("node-b", webSocket(port, "/mqtt")).awaitUp();
      for (int bytes : new int[] {1, 117, 118, 125, 126, 40_000}) {
        assertThat(web.send(bytes)).isTrue();
        assertThat(plain.send(bytes)).isTrue();
      }
      await(SOON).until(() -> plain.sizes().size() == 6 && web.sizes().size() == 6);
      assertThat(web.sizes()).isEqualTo(plain.sizes());

      End wrong = new End("node-c", webSocket(broker.port(), "/mqtt"));
      await(SOON).until(() -> wrong.link.status().state() == State.DOWN);
      assertThat(wrong.link.status().reason()).startsWith("no WebSocket at 127.0.0.1:");
    }
  }

  @Test
  void theNextAddressIsUsedWhenABrokerDies() throws IOException {
    Path first = Files.createDirectory(folder.resolve("1"));
    Path second = Files.createDirectory(folder.resolve("2"));
    try (Mosquitto one = Mosquitto.start(first);
        Mosquitto two = Mosquitto.start(second)) {
      End a = new End("node-a", settings(one.port(), two.port())).awaitUp();
      End b = new End("node-b", settings(two.port())).awaitUp();
      one.kill();
      await(SOON).until(() -> a.events.upCount() == 2);
      assertThat(a.awaitUp().send(5)).isTrue();
      await(SOON).untilAsserted(() -> assertThat(b.sizes()).containsExactly(5));
      two.kill();
      await(SOON)
          .untilAsserted(() ->
              assertThat(a.link.status().reason())
                  .contains("nothing listens on 127.0.0.1:" + one.port())
                  .contains("nothing listens on 127.0.0.1:" + two.port()));
    }
  }

  @Test
  void theNextAddressIsUsedWhenABrokerHangs() throws IOException {
    AtomicBoolean hangs = new AtomicBoolean();
    try (Mosquitto broker = Mosquitto.start(folder);
        ServerSocket door = hanging(broker.port(), hangs)) {
      int port = door.getLocalPort();
      End a = new End("node-a", withTimes(settings(port, broker.port()), 1_000, 50, 400)).awaitUp();
      assertThat(a.link.status().address()).startsWith("127.0.0.1:" + port + " of ");
      hangs.set(true);
      await(SOON).until(() -> a.events.upCount() == 2);
      assertThat(a.awaitUp().link.status().address())
          .startsWith("127.0.0.1:" + broker.port() + " of ");
    }
  }

  @Test
  void theRefusalReasonOfABrokerIsPassedOn() throws IOException {
    // "Server moved", with the reason "tidy up" and the address mast-2:8883.
    byte[] moved = refusal(0x9d, "\u001f\u0000\u0007tidy up\u001c\u0000\u000bmast-2:8883");
    try (ServerSocket broker = refusing(moved)) {
      End a = new End("node-a", settings(broker.getLocalPort()));
      await(SOON).until(() -> a.link.status().state() == State.DOWN);
      assertThat(a.link.status().reason())
          .endsWith("redirects this node to mast-2:8883: \"tidy up\"");
      assertThat(a.link.status().next()).isEqualTo("give the link that address");
    }
  }

  private static Bytes utf8(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] refusal(int code, String properties) {
    byte[] bytes = new byte[5 + properties.length()];
    bytes[0] = 0x20;
    bytes[1] = (byte) (3 + properties.length());
    bytes[3] = (byte) code;
    bytes[4] = (byte) properties.length();
    for (int i = 0; i < properties.length(); i++) {
      bytes[5 + i] = (byte) properties.charAt(i);
    }
    return bytes;
  }

  /**
   * Forwards one connection to a broker until that hangs. The kernel still accepts further ones.
   */
  private static ServerSocket hanging(int brokerPort, AtomicBoolean hangs) throws IOException {
    ServerSocket door = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    Thread thread =
        new Thread(
            () -> {
              try (Socket client = door.accept();
                  Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
                Thread back = new Thread(() -> pass(broker, client, hangs), "hanging-broker-back");
                back.setDaemon(true);
                back.start();
                pass(client, broker, hangs);
              } catch (IOException e) {
                // closed
              }
            },
            "hanging-broker");
    thread.setDaemon(true);
    thread.start();
    return door;
  }

  private static void pass(Socket from, Socket to, AtomicBoolean hangs) {
    byte[] buffer = new byte[8_192];
    try {
      for (int count = 0; count >= 0; count = from.getInputStream().read(buffer)) {
        to.getOutputStream().write(buffer, 0, hangs.get() ? 0 : count);
      }
    } catch (IOException e) {
      // closed
    }
  }

  /** Answers each CONNECT with these bytes. */
  private static ServerSocket refusing(byte[] answer) throws IOException {
    ServerSocket door = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    Thread thread =
        new Thread(
            () -> {
              while (!door.isClosed()) {
                try (Socket client = door.accept()) {
                  var _ = client.getInputStream().read(new byte[1_024]);
                  client.getOutputStream().write(answer);
                } catch (IOException e) {
                  // closed
                }
              }
            },
            "refusing-broker");
    thread.setDaemon(true);
    thread.start();
    return door;
  }

  private static MqttLinkSettings webSocket(int port, String path) {
    MqttLinkSettings plain = settings(port);
    return plain.with(new Broker(plain.broker().addresses(), Optional.of(path), Optional.empty()));
  }

  private static MqttLinkSettings settings(int... ports) {
    List<Address> addresses =
        Arrays.stream(ports).mapToObj(port -> new Address("127.0.0.1", port)).toList();
    return withTimes(
        MqttLinkSettings.of(new LinkName("mast"), "127.0.0.1", ports[0], "swarm")
            .with(new Broker(addresses, Optional.empty(), Optional.empty())),
        MqttLinkSettings.KEEP_ALIVE_MILLIS,
        50,
        400);
  }
}
