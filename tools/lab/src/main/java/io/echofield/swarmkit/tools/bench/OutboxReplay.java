package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.PlainMqtt;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Measures how fast a backlog is sent when its link returns, compared with the queue of a broker's
 * bridge.
 */
final class OutboxReplay implements Benchmark {
  /**
   * Time to converge, measured from the first byte of the new connection because the reconnect
   * backoff is random.
   */
  static final Metric REPLAY_TIME = new Metric("connected to equal", "s", LOWER);

  static final Metric HEAL_TIME = new Metric("heal to equal", "s", LOWER);

  /** Size of one entry, as reported by the outbox. */
  static final Metric ENTRY = new Metric("one entry", "bytes", LOWER);

  private static final Metric SENDER_CPU = new Metric("CPU time of the sender", "s", LOWER);
  private static final Metric RECEIVER_CPU = new Metric("CPU time of the receiver", "s", LOWER);

  private static final String REPLAY = "replay";
  private static final String BRIDGE = "mosquitto bridge";
  private static final String TOPIC = "tasks/";
  private static final long CONNECT_MILLIS_MAX = 300_000;
  private static final long CONVERGE_MILLIS_MAX = 600_000;

  /** Size of the bridge's messages: that of the entries, see {@link #ENTRY}. */
  private static final int MESSAGE_BYTES = 156;

  private static final BenchParameter ENTRIES =
      new BenchParameter("entries", "number of pending entries", 10_000, 1, 100_000);

  @Override
  public String name() {
    return "outbox-replay";
  }

  @Override
  public String description() {
    return "Time to deliver a backlog of entries after a link is restored, compared with the"
        + " same number of messages queued in a mosquitto bridge.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ENTRIES);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException {
    int entries = values.getInt(ENTRIES);
    List<Trial> trials = new ArrayList<>();
    for (Build build : Build.all()) {
      trials.add(new Trial(REPLAY, build.side(), where -> replay(build, where, entries)));
    }
    Map<String, String> broker = Map.of("broker", FieldBroker.availableKind());
    if (!FieldBroker.hasMosquitto()) {
      Map<String, String> missing =
          Map.of(BRIDGE, "cannot be started; install it: apt-get install mosquitto");
      return new Plan(0, trials, List.of(), broker, missing, List.of());
    }
    trials.add(new Trial(REPLAY, BRIDGE, where -> bridge(where, entries)));
    BenchTarget target =
        BenchTarget.relative(
            4,
            new Series(REPLAY, Trial.OURS, REPLAY_TIME),
            new Series(REPLAY, BRIDGE, REPLAY_TIME));
    return new Plan(0, trials, List.of(target), broker);
  }

  private static List<Measurement> replay(Build build, Path folder, int entries)
      throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.create(folder, List.of("a", "b")).withBuild(build);
    try (FieldBroker broker = swarm.startBroker();
        TcpProxy proxy = TcpProxy.to(broker.port());
        TcpProxy stableProxy = TcpProxy.to(broker.port());
        FieldNode a = swarm.start("a", broker, proxy);
        FieldNode b = swarm.start("b", broker, stableProxy)) {
      Wait.until(
          "the nodes reach each other", CONNECT_MILLIS_MAX, () -> a.reaches("b") && b.reaches("a"));
      Wait.until(
          "the new swarm is in sync", CONNECT_MILLIS_MAX, () -> FieldNode.haveSameEntries(a, b));
      proxy.cut();
      Wait.until("the disconnection is detected", CONNECT_MILLIS_MAX, () -> !a.linksUp());
      a.addNotifyTasks(
          FieldSwarm.ABSENT_MEMBER,
          IntStream.range(0, entries).mapToObj(i -> "check pump " + i).toList());
      AnswerFields pending = a.call("outbox.show", Map.of());
      double connected = heal(proxy);
      long senderNanos = a.cpuNanos();
      long receiverNanos = b.cpuNanos();
      double replayed =
          Wait.until(
              "the peer has all entries",
              CONVERGE_MILLIS_MAX,
              () -> FieldNode.haveSameEntries(a, b));
      return List.of(
          new Measurement(REPLAY_TIME, replayed),
          new Measurement(HEAL_TIME, connected + replayed),
          new Measurement(ENTRY, (double) pending.number("bytes") / pending.number("pending")),
          new Measurement(SENDER_CPU, (a.cpuNanos() - senderNanos) / 1e9),
          new Measurement(RECEIVER_CPU, (b.cpuNanos() - receiverNanos) / 1e9));
    }
  }

  private static List<Measurement> bridge(Path folder, int messages)
      throws IOException, InterruptedException {
    try (FieldBroker far = FieldBroker.mosquitto(Files.createDirectories(folder.resolve("far")));
        TcpProxy proxy = TcpProxy.to(far.port());
        FieldBroker near =
            FieldBroker.startBridged(
                Files.createDirectories(folder.resolve("near")), proxy.port());
        PlainMqtt reader = PlainMqtt.connect(far.port(), "reader");
        PlainMqtt writer = PlainMqtt.connect(near.port(), "writer")) {
      reader.subscribe(TOPIC + "#");
      Wait.until(
          "the bridge carries messages",
          CONNECT_MILLIS_MAX,
          () -> {
            writer.publishAcknowledged(TOPIC + "first/", 1, 1);
            return reader.hasNext();
          });
      proxy.cut();
      writer.publishAcknowledged(TOPIC, messages, MESSAGE_BYTES);
      double connected = heal(proxy);
      long start = System.nanoTime();
      Set<String> received = new TreeSet<>();
      while (received.size() < messages) {
        PlainMqtt.Message message = reader.next();
        if (message.payloadBytes() == MESSAGE_BYTES) {
          received.add(message.topic());
        }
      }
      double replayed = (System.nanoTime() - start) / 1e9;
      return List.of(
          new Measurement(REPLAY_TIME, replayed),
          new Measurement(HEAL_TIME, connected + replayed),
          new Measurement(ENTRY, MESSAGE_BYTES));
    }
  }

  /** Lets the proxy forward again, and returns the seconds until traffic resumes. */
  private static double heal(TcpProxy proxy) throws IOException, InterruptedException {
    long before = proxy.bytesToTarget();
    long start = System.nanoTime();
    proxy.heal();
    while (proxy.bytesToTarget() == before) {
      if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(CONNECT_MILLIS_MAX)) {
        throw new IOException("timed out waiting for a client to reconnect");
      }
      // Poll faster than Wait does, because the queue may drain within one of its intervals.
      Thread.sleep(1);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
