package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.fixtures.LimitingProxy.DISCONNECT;
import static io.echofield.swarmkit.fixtures.LimitingProxy.QUOTA_EXCEEDED;
import static io.echofield.swarmkit.fixtures.LimitingProxy.perSecond;
import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.fixtures.LimitingProxy;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the link with a broker that limits messages and subscriptions. */
@Needs.Mosquitto
class HostedBrokerIT {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final String PACKETS = "swarm/ledger/file/+/a";

  private final List<MqttLink> links = new ArrayList<>();
  private Mosquitto broker;
  private LimitingProxy proxy;

  private final class End {
    final LinkRecorder events = new LinkRecorder();
    final MqttLink link;

    End(String node, int port) {
      MqttLinkSettings plain = MqttLinkSettings.of(new LinkName("hub"), "127.0.0.1", port, "swarm");
      link = new MqttLink(withTimes(plain, 60_000, 50, 400), new Random(7));
      links.add(link);
      link.expectPackets(node.equals("b"));
      link.start(new LinkHello(new NodeId(node), 17, Bytes.copyOf(new byte[] {'{', '}'})), events);
      assertThat(send(Channel.BEACON, 1)).isTrue();
    }

    End up() {
      await(SOON).until(() -> link.status().state() == State.UP);
      return this;
    }

    boolean send(Channel channel, int bytes) {
      return link.offer(new Outgoing(channel, 0, Bytes.copyOf(new byte[bytes])));
    }

    List<Integer> sizes(Channel channel) {
      return events.payloads(channel).stream().map(Bytes::size).toList();
    }

    void awaitReason(String part) {
      await(SOON).untilAsserted(() -> assertThat(link.status().reason()).contains(part));
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    broker = Mosquitto.start(folder);
    proxy = new LimitingProxy(broker.port());
  }

  @AfterEach
  void stop() throws IOException {
    links.forEach(link -> link.stop(0));
    proxy.close();
    broker.close();
  }

  /** The first refused message also defines the alias of its topic, which the broker never sees. */
  @ParameterizedTest
  @ValueSource(ints = {0x89, 0x96, 0x97})
  void refusedMessagesAndNewOnesArriveInOrderWhenTheQuotaReturns(int code) {
    End a = new End("a", proxy.port()).up();
    End b = new End("b", broker.port()).up();
    proxy.onPublish(topic -> code);
    IntStream.rangeClosed(1, 4).forEach(size -> assertThat(a.send(Channel.DELTA, size)).isTrue());
    await(SOON).until(() -> proxy.refusedTopics().size() > 4);
    a.awaitReason("rate limit");

    proxy.onPublish(topic -> 0);
    assertThat(a.send(Channel.DELTA, 5)).isTrue();

    await(SOON)
        .untilAsserted(() -> assertThat(b.sizes(Channel.DELTA)).containsExactly(1, 2, 3, 4, 5));
    assertThat(a.events.states()).containsExactly("up");
    assertThat(a.link.setAside()).isEmpty();
  }

  @Test
  void allPacketsOfATransferPassASustainedLimit() {
    End a = new End("a", proxy.port()).up();
    End b = new End("b", broker.port()).up();
    proxy.onPublish(perSecond(10, QUOTA_EXCEEDED));
    AtomicInteger next = new AtomicInteger(1);
    await(SOON)
        .until(() -> {
          while (next.get() <= 40
              && a.link.offerPacket(new NodeId("b"), Bytes.copyOf(new byte[next.get()]))) {
            next.incrementAndGet();
          }
          return b.sizes(Channel.FEED).size() >= 40;
        });
    assertThat(b.sizes(Channel.FEED)).hasSize(40).doesNotHaveDuplicates();
    assertThat(a.events.states()).containsExactly("up");
  }

  @Test
  void aQuotaOnOneTopicBoundsItsBacklogAndLetsOthersPass() {
    End a = new End("a", proxy.port()).up();
    End b = new End("b", broker.port()).up();
    proxy.onPublish(topic -> topic.contains("/sync/") ? QUOTA_EXCEEDED : 0);
    assertThat(a.send(Channel.SYNC, 1)).isTrue();
    a.awaitReason("rate limit");
    assertThat(IntStream.range(0, 100).filter(i -> a.send(Channel.SYNC, 1)).count())
        .isLessThanOrEqualTo(MqttLink.LIMITED_BACKLOG_MAX);
    assertThat(a.send(Channel.DELTA, 7)).isTrue();
    await(SOON).until(() -> b.sizes(Channel.DELTA).contains(7));
  }

  @ParameterizedTest
  @ValueSource(ints = {0x89, 0x96, 0x97})
  void disconnectsAtALimitNeitherBlockTheTopicNorShrinkFrames(int code) {
    End a = new End("a", proxy.port()).up();
    End b = new End("b", broker.port()).up();
    int frameBytes = a.link.limits().frameBytesMax();
    proxy.onPublish(topic ->
        proxy.refusedTopics().size() < DeniedTopics.SUSPICIONS_MAX ? DISCONNECT + code : 0);
    assertThat(a.send(Channel.HEAD, 5_000)).isTrue();
    a.awaitReason("rate limit");
    await(SOON).until(() -> b.sizes(Channel.HEAD).contains(5_000));
    assertThat(a.link.limits().frameBytesMax()).isEqualTo(frameBytes);
  }

  @ParameterizedTest
  @CsvSource({"5, 0x97", "5, 0x87", "5, 0xa2", "3.1.1, 0x80"})
  void aRefusedSubscriptionIsShownUntilARetrySucceeds(String version, int code) throws IOException {
    try (TcpProxy front =
        version.equals("5")
            ? TcpProxy.to(proxy.port())
            : TcpProxy.to(proxy.port(), OnlyMqtt311.refusing())) {
      proxy.onSubscribe(filter -> filter.equals(PACKETS) || filter.contains("health") ? code : 0);
      End a = new End("a", front.port()).up();
      a.awaitReason("swarm/health/+");
      a.link.expectPackets(true);
      a.awaitReason(PACKETS);

      proxy.onSubscribe(filter -> 0);

      await(SOON).until(() -> a.link.status().reason().isEmpty());
      assertThat(proxy.subscriptions()).contains(PACKETS, "swarm/health/+");
      assertThat(a.events.states()).containsExactly("up");
    }
  }

  @Test
  void aLimitOnNeededSubscriptionsIsNoDenial() {
    proxy.onSubscribe(filter -> QUOTA_EXCEEDED);
    End a = new End("a", proxy.port());
    a.awaitReason("quota and refuses the subscription swarm/beacon/a");
    assertThat(a.link.denial()).isEmpty();
    proxy.onSubscribe(perSecond(4, QUOTA_EXCEEDED));
    a.up();
  }

  @Test
  void tenSubscriptionsSufficeForAllTailsAndATransfer() {
    proxy.onSubscribe(filter -> proxy.subscriptions().size() < 10 ? 0 : QUOTA_EXCEEDED);
    End a = new End("a", proxy.port()).up();
    assertThat(proxy.subscriptions()).hasSize(7);
    a.link.readTails(
        IntStream.range(0, TailFilter.FILTERS_MAX)
            .mapToObj(i -> new TailFilter(Optional.of(new NodeId("n" + i)), OptionalInt.empty()))
            .toList());
    a.link.expectPackets(true);
    await(SOON).until(() -> proxy.subscriptions().contains(PACKETS));
    assertThat(proxy.subscriptions()).hasSize(Topics.SUBSCRIPTIONS_MAX);
    assertThat(proxy.refusedTopics()).isEmpty();
  }
}
