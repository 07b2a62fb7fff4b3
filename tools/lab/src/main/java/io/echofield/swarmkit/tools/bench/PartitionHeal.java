package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.HIGHER;
import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Separates two agents and their broker by a partition, adds tasks on both sides, and measures how
 * they converge.
 *
 * <p>Every task is for a member that never runs. So it is one entry, the signed create, and causes
 * no status or result.
 */
final class PartitionHeal implements Benchmark {
  static final String WORKLOAD = "heal";

  /** Time to converge from the end of the partition, including the links' reconnect backoff. */
  static final Metric HEAL_TIME = new Metric("heal to equal", "s", LOWER);

  /** Time to converge from the moment when both links are up again. */
  static final Metric SYNC_TIME = new Metric("links up to equal", "s", LOWER);

  /** Bytes that both nodes received while converging, per task created during the partition. */
  static final Metric RECEIVED = new Metric("received", "bytes/task", LOWER);

  /** Bytes that both nodes sent while converging, per task. */
  static final Metric SENT = new Metric("sent", "bytes/task", LOWER);

  static final Metric TASKS = new Metric("tasks", "in each ledger", HIGHER);
  static final Metric ENTRIES = new Metric("entries", "in each ledger", HIGHER);

  private static final BenchParameter SIZE =
      new BenchParameter(
          "tasks", "tasks created on each side of the partition", 10_000, 1, 100_000);

  private static final long CONNECT_MILLIS_MAX = 300_000;
  private static final long CONVERGE_MILLIS_MAX = 1_200_000;

  @Override
  public String name() {
    return "partition-heal";
  }

  @Override
  public String description() {
    return "Time and traffic until two agents on one broker converge, after both created"
        + " tasks while disconnected.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(SIZE);
  }

  /**
   * Returns a plan without baseline or warm-up: each round has new agents, which are cold as in
   * real use.
   */
  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int tasks = values.getInt(SIZE);
    String broker = FieldBroker.availableKind();
    Trial trial = new Trial(WORKLOAD, Trial.OURS, where -> heal(where, tasks));
    return new Plan(0, List.of(trial), List.of(), Map.of("broker", broker));
  }

  private static List<Measurement> heal(Path folder, int tasks)
      throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.create(folder, List.of("a", "b"));
    try (FieldBroker broker = swarm.startBroker();
        TcpProxy left = TcpProxy.to(broker.port());
        TcpProxy right = TcpProxy.to(broker.port());
        FieldNode a = swarm.start("a", broker, left);
        FieldNode b = swarm.start("b", broker, right)) {
      Wait.until(
          "the nodes reach each other", CONNECT_MILLIS_MAX, () -> a.reaches("b") && b.reaches("a"));
      Wait.until("the new swarm is in sync", CONNECT_MILLIS_MAX, () -> FieldNode.areSettled(a, b));
      left.cut();
      right.cut();
      Wait.until(
          "the partition is detected", CONNECT_MILLIS_MAX, () -> !a.linksUp() && !b.linksUp());
      long before = a.history().entries();
      addTasks(a, tasks);
      addTasks(b, tasks);
      long received = left.bytesFromTarget() + right.bytesFromTarget();
      long sent = left.bytesToTarget() + right.bytesToTarget();
      left.heal();
      right.heal();
      double up =
          Wait.until("the links are up", CONVERGE_MILLIS_MAX, () -> a.linksUp() && b.linksUp());
      double synced =
          Wait.until(
              "the histories are equal",
              CONVERGE_MILLIS_MAX,
              () -> FieldNode.haveSameEntries(a, b));
      received = left.bytesFromTarget() + right.bytesFromTarget() - received;
      sent = left.bytesToTarget() + right.bytesToTarget() - sent;
      FieldNode.Tasks reached = FieldNode.requireEqualTasks(a, b);
      long entries = a.history().entries();
      if (reached.count() != 2L * tasks || entries != before + 2L * tasks) {
        throw new IOException(
            Texts.format(
                "created %d tasks, but found %d tasks and %d new entries",
                2 * tasks, reached.count(), entries - before));
      }
      return List.of(
          new Measurement(HEAL_TIME, up + synced),
          new Measurement(SYNC_TIME, synced),
          new Measurement(RECEIVED, (double) received / (2 * tasks)),
          new Measurement(SENT, (double) sent / (2 * tasks)),
          new Measurement(TASKS, reached.count()),
          new Measurement(ENTRIES, entries));
    }
  }

  private static void addTasks(FieldNode node, int tasks) throws IOException, InterruptedException {
    List<String> texts =
        IntStream.range(0, tasks).mapToObj(i -> "check pump " + i + " of " + node.name()).toList();
    node.addNotifyTasks(FieldSwarm.ABSENT_MEMBER, texts);
  }
}
