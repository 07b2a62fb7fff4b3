package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.HIGHER;
import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.text.Texts;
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
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures how an empty node syncs with a node that has many live tasks, over an empty broker. The
 * baseline stores each task as a retained message.
 */
final class Joiner implements Benchmark {
  static final String WORKLOAD = "join";
  static final String MAP = "retained map";
  static final String SIGNED_MAP = "retained map, signed";

  /**
   * Time until the joiner has all tasks, from the start of its process or of the subscriber's
   * connection.
   */
  static final Metric TIME = new Metric("until equal", "s", LOWER);

  /** Total bytes that the joiner received. */
  static final Metric RECEIVED = new Metric("received", "MB", LOWER);

  /** Total bytes that the joiner sent. */
  static final Metric SENT = new Metric("sent", "MB", LOWER);

  /** Payloads retained by the broker before the join. */
  static final Metric RETAINED = new Metric("retained", "MB", LOWER);

  /** Memory of the broker's process after the join, beyond that of an empty broker. */
  static final Metric GROWTH = new Metric("broker growth", "MB", LOWER);

  /** Peak memory of the broker's process, beyond that of an empty broker. */
  static final Metric PEAK = new Metric("broker growth at most", "MB", LOWER);

  static final Metric TASKS = new Metric("tasks", "held", HIGHER);

  private static final double MEGABYTE = 1e6;

  private static final BenchParameter SIZE =
      new BenchParameter(
          "tasks", "number of live tasks on the existing node", 100_000, 1, 1_000_000);

  private static final String HOLDER = "holder";
  private static final String JOINER = "joiner";
  private static final long CONNECT_MILLIS_MAX = 300_000;
  private static final long CONVERGE_MILLIS_MAX = 1_800_000;

  /**
   * Time to wait for the holder's retained hints, which it publishes within 2 s after a link comes
   * up.
   */
  private static final long SETTLE_MILLIS = 5_000;

  /** Silence after which all retained messages are assumed to have arrived. */
  private static final long QUIET_MILLIS = 500;

  @Override
  public String name() {
    return "joiner-100k";
  }

  @Override
  public String description() {
    return "Traffic, time and broker memory for a new node to sync all live tasks from a"
        + " peer, compared with one retained JSON message per task.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(SIZE);
  }

  /**
   * Creates the tasks once: with a new broker and a new joiner, each round starts from the same
   * state.
   */
  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int tasks = values.getInt(SIZE);
    FieldSwarm swarm = FieldSwarm.create(folder, List.of(HOLDER, JOINER));
    List<RetainedMap.Task> created = new ArrayList<>();
    try (FieldNode holder = swarm.start(HOLDER)) {
      List<String> texts = RetainedMap.texts(tasks);
      List<String> ids = holder.addNotifyTasks(FieldSwarm.ABSENT_MEMBER, texts);
      for (int i = 0; i < tasks; i++) {
        created.add(new RetainedMap.Task(ids.get(i), texts.get(i)));
      }
    }
    Series ours = new Series(WORKLOAD, Trial.OURS, RECEIVED);
    List<BenchTarget> targets =
        List.of(
            BenchTarget.absolute(20, new Series(WORKLOAD, Trial.OURS, TIME)),
            BenchTarget.relative(0.35, ours, new Series(WORKLOAD, SIGNED_MAP, RECEIVED)),
            BenchTarget.relative(0.35, ours, new Series(WORKLOAD, MAP, RECEIVED)),
            BenchTarget.absolute(1, new Series(WORKLOAD, Trial.OURS, GROWTH)));
    List<Trial> trials = new ArrayList<>();
    for (Build build : Build.all()) {
      trials.add(
          new Trial(WORKLOAD, build.side(), where -> join(swarm.withBuild(build), where, tasks)));
    }
    trials.add(new Trial(WORKLOAD, SIGNED_MAP, where -> measureRetainedMap(where, created, true)));
    trials.add(new Trial(WORKLOAD, MAP, where -> measureRetainedMap(where, created, false)));
    return new Plan(0, trials, targets, Map.of("broker", FieldBroker.availableKind()));
  }

  private static List<Measurement> join(FieldSwarm swarm, Path folder, int tasks)
      throws IOException, InterruptedException {
    swarm.wipeData(JOINER);
    try (FieldBroker broker = FieldBroker.mosquitto(folder);
        TcpProxy holderProxy = TcpProxy.to(broker.port());
        TcpProxy joinerProxy = TcpProxy.to(broker.port())) {
      long emptyBrokerBytes = broker.residentBytes();
      try (FieldNode holder = swarm.start(HOLDER, broker, holderProxy)) {
        Wait.until("the holder's link is up", CONNECT_MILLIS_MAX, holder::linksUp);
        // This call waits until the task states are computed.
        var _ = holder.tasks();
        Thread.sleep(SETTLE_MILLIS);
        long retained = retainedBytes(broker);
        long start = System.nanoTime();
        try (FieldNode joiner = swarm.start(JOINER, broker, joinerProxy)) {
          Wait.until(
              "the histories are equal",
              CONVERGE_MILLIS_MAX,
              () -> FieldNode.haveSameEntries(joiner, holder));
          double seconds = (System.nanoTime() - start) / 1e9;
          List<Measurement> readings =
              readings(
                  seconds,
                  joinerProxy.bytesFromTarget(),
                  joinerProxy.bytesToTarget(),
                  retained,
                  broker,
                  emptyBrokerBytes);
          Wait.until(
              "both have the other's record",
              CONVERGE_MILLIS_MAX,
              () -> FieldNode.areSettled(joiner, holder));
          long held = FieldNode.requireEqualTasks(holder, joiner).count();
          if (held != tasks) {
            throw new IOException(Texts.format("expected %d tasks, but found %d", tasks, held));
          }
          readings.add(new Measurement(TASKS, held));
          return readings;
        }
      }
    }
  }

  private static List<Measurement> measureRetainedMap(
      Path folder, List<RetainedMap.Task> tasks, boolean signed)
      throws IOException, InterruptedException {
    try (FieldBroker broker = FieldBroker.mosquitto(folder);
        TcpProxy joinerProxy = TcpProxy.to(broker.port())) {
      long emptyBrokerBytes = broker.residentBytes();
      long retained = RetainedMap.publish(broker.port(), tasks, signed);
      long start = System.nanoTime();
      int held = RetainedMap.receive(joinerProxy.port(), tasks.size());
      double seconds = (System.nanoTime() - start) / 1e9;
      List<Measurement> readings =
          readings(
              seconds,
              joinerProxy.bytesFromTarget(),
              joinerProxy.bytesToTarget(),
              retained,
              broker,
              emptyBrokerBytes);
      readings.add(new Measurement(TASKS, held));
      return readings;
    }
  }

  private static List<Measurement> readings(
      double seconds,
      long received,
      long sent,
      long retained,
      FieldBroker broker,
      long emptyBrokerBytes)
      throws IOException {
    List<Measurement> readings = new ArrayList<>();
    readings.add(new Measurement(TIME, seconds));
    readings.add(new Measurement(RECEIVED, received / MEGABYTE));
    readings.add(new Measurement(SENT, sent / MEGABYTE));
    readings.add(new Measurement(RETAINED, retained / MEGABYTE));
    readings.add(new Measurement(GROWTH, (broker.residentBytes() - emptyBrokerBytes) / MEGABYTE));
    readings.add(new Measurement(PEAK, (broker.peakResidentBytes() - emptyBrokerBytes) / MEGABYTE));
    return readings;
  }

  /** Returns the size of the payloads that the broker retains, except its own status. */
  private static long retainedBytes(FieldBroker broker) throws IOException, InterruptedException {
    long bytes = 0;
    try (PlainMqtt client = PlainMqtt.connect(broker.port(), "count")) {
      client.subscribe("#");
      long quietSince = System.nanoTime();
      while (System.nanoTime() - quietSince < QUIET_MILLIS * 1_000_000) {
        if (client.hasNext()) {
          PlainMqtt.Message message = client.next();
          bytes += message.retained() ? message.payloadBytes() : 0;
          quietSince = System.nanoTime();
        } else {
          Thread.sleep(Wait.POLL_MILLIS);
        }
      }
    }
    return bytes;
  }
}
