package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.embed.BareClient.Received;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Loads a broker with the shipped heap. After each test, the same process must still serve a node.
 */
@Needs.Time
class BrokerMemoryIT {
  private static final int LARGE = 1 << 20;

  private final List<AutoCloseable> connections = new CopyOnWriteArrayList<>();
  private final List<BrokerState> states = new CopyOnWriteArrayList<>();
  private ChildBroker broker;
  private BrokerEndpoints endpoints;

  private interface Step {
    void run(int index) throws Exception;
  }

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    broker =
        new ChildBroker(
            new BrokerClients(folder)
                .settings(
                    BrokerClients.with(
                        BrokerClients.members("n1"),
                        List.of(),
                        List.of(
                            BrokerClients.tool("tool", List.of("t/#"), List.of("t/#")),
                            BrokerClients.tool(
                                BrokerAccess.AGENT_ACCOUNT, List.of("#"), List.of())))));
    endpoints = broker.start(states::add);
  }

  @AfterEach
  void stillServesANode(TestInfo test) throws Exception {
    try (Client node = Client.node(endpoints.port(), "n1")) {
      assertThat(node.subscribe("swarm/#", 0)).isZero();
      await()
          .until(() ->
              node.publish("swarm/health/n1", "ok", false) == 0 && !node.received().isEmpty());
      assertThat(states).isEmpty();
      Files.readAllLines(Path.of("/proc/" + endpoints.pid() + "/status")).stream()
          .filter(line -> line.startsWith("VmHWM"))
          .forEach(peak -> System.out.println(test.getDisplayName() + " " + peak));
    } finally {
      closeConnections();
      broker.stop();
    }
  }

  @Test
  void absentSubscribersGetTheirBacklogsTogetherAfterARestart() throws Exception {
    inParallel(12, i -> subscriber(i, "t/" + i, 1).close());
    inParallel(12, i -> burst("t/" + i, 8, LARGE, 1));
    restart();

    inParallel(
        12,
        i -> {
          BareClient reader = connect("reader" + i);
          for (int n = 0; n < 8; n++) {
            assertThat(reader.receive()).isEqualTo(new Received("t/" + i, LARGE));
          }
        });
  }

  @Test
  void moreBacklogThanTheHeapHoldsWaitsUntilItsSubscribersRead() throws Exception {
    int subscribers = ChildCommand.HEAP_MEBIBYTES_MAX / 5;
    for (int i = 0; i < subscribers; i++) {
      subscriber(i, "t/" + i, 1).close();
      burst("t/" + i, 5, LARGE, 1);
    }
    inParallel(subscribers, i -> connect("reader" + i));

    for (int i = 0; i < subscribers; i++) {
      try (BareClient reader = connect("reader" + i)) {
        for (int n = 0; n < 5; n++) {
          assertThat(reader.receive()).isEqualTo(new Received("t/" + i, LARGE));
        }
      }
    }
  }

  @Test
  void eachMessageOfABurstBeyondTheHeapIsDeliveredOrCounted() throws Exception {
    int devices = 100;
    BareClient agent = agent();
    inParallel(devices, i -> sendUnread("t/" + i, 1, LARGE, 0, false));
    // The agent reads nothing until the broker has run out of room, or of patience.
    MissedMessages first =
        await().until(() -> broker.takeMissed("source"), Optional::isPresent).get();

    AtomicLong total = agent.countReceived();
    total.addAndGet(first.other() + first.tooLarge());
    await()
        .untilAsserted(() -> {
          broker.takeMissed("source").ifPresent(m -> total.addAndGet(m.other() + m.tooLarge()));
          assertThat(total).hasValue(devices);
        });
  }

  @ParameterizedTest(name = "30 stalled subscribers, {0} messages of {1} bytes each at QoS {2}")
  @CsvSource({"6, 1048576, 0", "4, 1048576, 1", "100, 50000, 1"})
  void subscribersStopReading(int count, int bytes, int qos) throws Exception {
    inParallel(30, i -> subscriber(i, "t/" + i, qos));
    inParallel(30, i -> burst("t/" + i, count, bytes, qos));
  }

  @Test
  void twentySubscribersReceiveEachLargeMessage() throws Exception {
    List<BareClient> readers = new CopyOnWriteArrayList<>();
    inParallel(20, i -> readers.add(subscriber(i, "t/x", 1)));
    inParallel(
        21,
        i -> {
          if (i == 20) {
            burst("t/x", 10, LARGE, 1);
            return;
          }
          for (int n = 0; n < 10; n++) {
            assertThat(readers.get(i).receive().bytes()).isEqualTo(LARGE);
          }
        });
  }

  @Test
  void aDeviceSendsSmallMessagesFasterThanTheyAreStored() throws Exception {
    subscriber(0, "t/#", 0);
    BareClient device = connect("device");
    device.write(
        BareClient.join(
            Collections.nCopies(60_000, device.message("t/x", 4, 0, true)).toArray(byte[][]::new)));
    assertThat(device.publish("t/x", 4, 1, true)).isZero();
  }

  @ParameterizedTest(name = "{0} devices, {1} messages of {2} bytes each at QoS {3}, retained {4}")
  @CsvSource({
    "4, 15000, 4, 0, false",
    "1, 15000, 4, 1, false",
    "4, 500, 30000, 0, true",
    "8, 40, 230000, 2, true",
    "8, 8, 1048576, 0, false"
  })
  void aSlowAgentMissesNothingOfABurst(int devices, int count, int bytes, int qos, boolean retain)
      throws Exception {
    BareClient agent = agent();
    inParallel(
        devices + 1,
        i -> {
          if (i < devices) {
            sendUnread("t/" + i, count, bytes, qos, retain);
            return;
          }
          // In this time, an unpaced burst would overflow the queue.
          await().during(Duration.ofSeconds(2)).until(() -> broker.takeMissed("source").isEmpty());
          for (int n = 0; n < devices * count; n++) {
            assertThat(agent.receive().bytes()).isEqualTo(bytes);
          }
        });
    assertThat(broker.takeMissed("source")).isEmpty();
  }

  @Test
  void aDeviceNeverReleasesItsMessagesAtQos2() throws Exception {
    BareClient device = sendUnread("t/x", 200, LARGE, 2, false);
    for (int i = 0; i < 200; i++) {
      device.read(0x50);
    }
  }

  @Test
  void largeRetainedMessagesKeepTheirLimitAfterARestart() throws Exception {
    BareClient device = connect("device");
    for (int i = 0; i < 30; i++) {
      device.publish("t/" + i, LARGE, 1, true);
    }
    restart();
    connect("device").publish("t/more", LARGE, 1, true);
    await().until(() -> broker.droppedTopics("tool").contains("t/more"));

    inParallel(
        10,
        i -> {
          BareClient reader = subscriber(i, "t/#", i % 2);
          for (int n = 0; n < LargeRetainedMessages.BYTES_MAX / LARGE; n++) {
            assertThat(reader.receive().topic()).matches("t/[0-3]");
          }
        });
  }

  @ParameterizedTest(name = "900 unfinished logins of {0} bytes, TLS {1}")
  @CsvSource({"900000, false", "60000, false", "16000, true"})
  void clientsDoNotFinishTheirLogin(int bytes, boolean tls) throws Exception {
    // The beginning of a TLS record of 16 KiB, or of a CONNECT.
    byte[] beginning =
        Arrays.copyOf(
            tls
                ? new byte[] {22, 3, 3, 0x40, 0, 1, 1, 0, 0}
                : BareClient.packet(0x10, new byte[bytes]),
            bytes);
    for (int i = 0; i < 900; i++) {
      Socket client =
          new Socket(
              InetAddress.getLoopbackAddress(),
              tls ? endpoints.tlsPort().orElseThrow() : endpoints.port());
      connections.add(client);
      try {
        client.getOutputStream().write(beginning);
      } catch (SocketException e) {
        // The broker has already closed it.
      }
    }
    burst("t/x", 2, LARGE, 1);
  }

  /** Sends all messages before it reads any acknowledgement. */
  private void burst(String topic, int count, int bytes, int qos) throws IOException {
    BareClient device = sendUnread(topic, count, bytes, qos, false);
    for (int i = 0; i < count * qos; i++) {
      device.read(0x40);
    }
    assertThat(device.publish("t/end", 1, 1, false)).isZero();
  }

  private BareClient sendUnread(String topic, int count, int bytes, int qos, boolean retain)
      throws IOException {
    BareClient device = connect(topic);
    for (int i = 0; i < count; i++) {
      device.write(device.message(topic, bytes, qos, retain));
    }
    return device;
  }

  private BareClient agent() throws IOException {
    BareClient agent = new BareClient(endpoints.port(), BrokerAccess.AGENT_ACCOUNT, "source");
    connections.add(agent);
    assertThat(agent.subscribe("t/#", 1)).isTrue();
    return agent;
  }

  private BareClient subscriber(int index, String filter, int qos) throws IOException {
    BareClient reader = connect("reader" + index);
    assertThat(reader.subscribe(filter, qos)).isTrue();
    return reader;
  }

  private BareClient connect(String clientId) throws IOException {
    BareClient client = new BareClient(endpoints.port(), "tool", clientId);
    connections.add(client);
    return client;
  }

  private void restart() throws Exception {
    assertThat(states).isEmpty();
    broker.stop();
    states.clear();
    endpoints = broker.start(states::add);
  }

  private void closeConnections() throws Exception {
    for (AutoCloseable connection : connections) {
      connection.close();
    }
  }

  private static void inParallel(int count, Step step) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Integer> result :
          IntStream.range(0, count)
              .mapToObj(i ->
                  threads.submit(() -> {
                    step.run(i);
                    return i;
                  }))
              .toList()) {
        result.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
