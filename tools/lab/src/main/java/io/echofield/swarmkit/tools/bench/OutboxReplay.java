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
  static final Metric REPLAYED = new Metric("connected to equal", "s", LOWER);

  static final Metric HEALED = new Metric("heal to equal", "s", LOWER);

  /** Size of one entry, as reported by the outbox. */
  static final Metric ENTRY = new Metric("one entry", "bytes", LOWER);

  private static final String REPLAY = "replay";
  private static final String BRIDGE = "mosquitto bridge";
  private static final String TOPIC = "tasks/";
  private static final long MEET_MILLIS_MAX = 300_000;
  private static final long EQUAL_MILLIS_MAX = 600_000;

  /** Size of the bridge's messages: that of the entries, see {@link #ENTRY}. */
  private static final int MESSAGE_BYTES = 156;

  private static final BenchParameter ENTRIES =
      new BenchParameter("entries", "entries that wait for the link", 10_000, 1, 100_000);

  @Override
  public String name() {
    return "outbox-replay";
  }

  @Override
  public String measures() {
    return "Entries wait for a link that is cut; the link returns: seconds until the other agent has"
        + " them all, beside as many messages in the queue of a mosquitto bridge.";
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
    Map<String, String> broker = Map.of("broker", FieldBroker.kindHere());
    if (!FieldBroker.hasMosquitto()) {
      Map<String, String> missing =
          Map.of(BRIDGE, "cannot be started; install it: apt-get install mosquitto");
      return new Plan(0, trials, List.of(), broker, missing, List.of());
    }
    trials.add(new Trial(REPLAY, BRIDGE, where -> bridge(where, entries)));
    BenchTarget target =
        BenchTarget.times(
            4, new Series(REPLAY, Trial.OURS, REPLAYED), new Series(REPLAY, BRIDGE, REPLAYED));
    return new Plan(0, trials, List.of(target), broker);
  }

  private static List<Measurement> replay(Build build, Path folder, int entries)
      throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.make(folder, List.of("a", "b")).by(build);
    try (FieldBroker broker = swarm.broker();
        TcpProxy cable = TcpProxy.to(broker.port());
        TcpProxy whole = TcpProxy.to(broker.port());
        FieldNode a = swarm.start("a", broker, cable);
        FieldNode b = swarm.start("b", broker, whole)) {
      Wait.until(
          "the nodes reach each other", MEET_MILLIS_MAX, () -> a.reaches("b") && b.reaches("a"));
      Wait.until("the new swarm is in sync", MEET_MILLIS_MAX, () -> FieldNode.same(a, b));
      cable.cut();
      Wait.until("the cut is noticed", MEET_MILLIS_MAX, () -> !a.linksUp());
      a.addNotifies(
          FieldSwarm.ABSENT, IntStream.range(0, entries).mapToObj(i -> "check pump " + i).toList());
      AnswerFields pending = a.ask("outbox.show", Map.of());
      double connected = heal(cable);
      double replayed =
          Wait.until("the peer has all entries", EQUAL_MILLIS_MAX, () -> FieldNode.same(a, b));
      return List.of(
          new Measurement(REPLAYED, replayed),
          new Measurement(HEALED, connected + replayed),
          new Measurement(ENTRY, (double) pending.number("bytes") / pending.number("pending")));
    }
  }

  private static List<Measurement> bridge(Path folder, int messages)
      throws IOException, InterruptedException {
    try (FieldBroker far = FieldBroker.mosquitto(Files.createDirectories(folder.resolve("far")));
        TcpProxy cable = TcpProxy.to(far.port());
        FieldBroker near =
            FieldBroker.bridged(Files.createDirectories(folder.resolve("near")), cable.port());
        PlainMqtt reader = PlainMqtt.connect(far.port(), "reader");
        PlainMqtt writer = PlainMqtt.connect(near.port(), "writer")) {
      reader.subscribe(TOPIC + "#");
      Wait.until(
          "the bridge carries messages",
          MEET_MILLIS_MAX,
          () -> {
            writer.queue(TOPIC + "first/", 1, 1);
            return reader.hasNext();
          });
      cable.cut();
      writer.queue(TOPIC, messages, MESSAGE_BYTES);
      double connected = heal(cable);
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
          new Measurement(REPLAYED, replayed),
          new Measurement(HEALED, connected + replayed),
          new Measurement(ENTRY, MESSAGE_BYTES));
    }
  }

  /** Lets the proxy forward again, and returns the seconds until traffic resumes. */
  private static double heal(TcpProxy cable) throws IOException, InterruptedException {
    long before = cable.bytesThere();
    long start = System.nanoTime();
    cable.heal();
    while (cable.bytesThere() == before) {
      if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(MEET_MILLIS_MAX)) {
        throw new IOException("timed out waiting for a client to reconnect");
      }
      // Poll faster than Wait does, because the queue may drain within one of its intervals.
      Thread.sleep(1);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
