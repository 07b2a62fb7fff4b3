package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how long a large swarm needs to converge after a partition into two halves, both of
 * which got new entries.
 *
 * <p>A round is the time in which each node sends once: the beacon interval. Forwarding needs less
 * than one round; finding lost frames by beacons needs several.
 */
final class HealRounds implements Benchmark {
  /**
   * Topology in which gateways join the cells into a tree, and a single node connects the two
   * halves.
   */
  static final String ONE_BRIDGE = "one bridge";

  /** Two bridged brokers: every node can reach every other. */
  static final String FULLY_CONNECTED = "full";

  static final String LOSSY_SUFFIX = ", 20 % loss";

  static final Metric ROUNDS = new Metric("rounds", "beacon intervals", LOWER);
  static final Metric TIME = new Metric("time", "s", LOWER);
  static final Metric BYTES = new Metric("said", "bytes/node", LOWER);

  private static final double IDEAL_ONE_BRIDGE_ROUNDS = 10;
  private static final double IDEAL_FULL_ROUNDS = 3;

  private static final long ROUND_MILLIS = 15_000;
  private static final long SETTLE_MILLIS = ROUND_MILLIS;
  private static final long HEAL_MILLIS_MAX = 100 * ROUND_MILLIS;
  private static final long POLL_MILLIS = 50;
  private static final long DAY_MILLIS = 86_400_000;
  private static final double MILLIS_PER_SECOND = 1_000;

  /** Link quality with 20 % end-to-end loss; a frame crosses two virtual links. */
  private static final LinkQuality LOSSY_QUALITY = new LinkQuality(1 - Math.sqrt(0.8), 0, 1, 5);

  private static final BenchParameter NODES =
      new BenchParameter("nodes", "number of nodes", 1_000, 8, 10_000);
  private static final BenchParameter CELL =
      new BenchParameter("cell", "nodes per cell in the single-bridge topology", 50, 3, 1_000);
  private static final BenchParameter ENTRIES_PER_HALF =
      new BenchParameter(
          "written", "entries added to each half during the partition", 10, 1, 10_000);

  @Override
  public String name() {
    return "heal-1000";
  }

  @Override
  public String description() {
    return "Beacon intervals until 1,000 simulated nodes converge after a partition,"
        + " compared with ideal gossip to one peer per round.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(NODES, CELL, ENTRIES_PER_HALF);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int nodes = values.getInt(NODES);
    int cell = values.getInt(CELL);
    int entriesPerHalf = values.getInt(ENTRIES_PER_HALF);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets =
        List.of(
            target(ONE_BRIDGE, 1.5 * IDEAL_ONE_BRIDGE_ROUNDS),
            target(ONE_BRIDGE + LOSSY_SUFFIX, 2 * IDEAL_ONE_BRIDGE_ROUNDS),
            target(FULLY_CONNECTED, 1.5 * IDEAL_FULL_ROUNDS),
            target(FULLY_CONNECTED + LOSSY_SUFFIX, 2 * IDEAL_FULL_ROUNDS));
    List<Trial> trials = new ArrayList<>();
    for (boolean lossy : List.of(false, true)) {
      String loss = lossy ? LOSSY_SUFFIX : "";
      trials.add(
          new Trial(
              ONE_BRIDGE + loss,
              Trial.OURS,
              _ -> run(seed.incrementAndGet(), nodes, cell, entriesPerHalf, lossy)));
      trials.add(
          new Trial(
              FULLY_CONNECTED + loss,
              Trial.OURS,
              _ -> run(seed.incrementAndGet(), nodes, nodes, entriesPerHalf, lossy)));
    }
    return new Plan(0, trials, targets, Map.of());
  }

  private static BenchTarget target(String workload, double rounds) {
    return BenchTarget.absolute(rounds, new Series(workload, Trial.OURS, ROUNDS));
  }

  /**
   * Partitions and heals one swarm. It consists of two bridged cells if a cell holds at least half
   * the nodes, otherwise of two trees of cells.
   */
  static List<Measurement> run(
      long seed, int nodes, int cellNodes, int entriesPerHalf, boolean lossy) {
    VirtualSwarm swarm =
        new VirtualSwarm(
            new VirtualSettings(seed, true, ToyKeys.RING, ROUND_MILLIS, DAY_MILLIS, true));
    Halves halves =
        cellNodes * 2 >= nodes
            ? createBridgedCells(swarm, nodes)
            : createTrees(swarm, nodes, cellNodes);
    halves.cut().run();
    swarm.startAll();
    swarm.run(SETTLE_MILLIS);
    LogLoad load = new LogLoad(swarm.parts().codec(), 2 * entriesPerHalf, seed);
    List<Entry> entries = load.inEachLog(2 * entriesPerHalf, 1);
    swarm.node(0).importEntries(entries.subList(0, entriesPerHalf));
    swarm.node(nodes - 1).importEntries(entries.subList(entriesPerHalf, 2 * entriesPerHalf));
    swarm.run(SETTLE_MILLIS);
    if (lossy) {
      swarm.cells().forEach(cell -> cell.quality = LOSSY_QUALITY);
    }
    if (hasConverged(swarm)) {
      throw new IllegalStateException("the swarm was not partitioned");
    }
    long before = swarm.cells().stream().mapToLong(cell -> cell.bytes).sum();
    halves.heal().run();
    long start = swarm.nowMillis();
    while (!hasConverged(swarm)) {
      swarm.run(POLL_MILLIS);
      if (swarm.nowMillis() - start > HEAL_MILLIS_MAX) {
        throw new IllegalStateException(
            "the nodes did not converge within " + HEAL_MILLIS_MAX + " ms");
      }
    }
    double millis = swarm.nowMillis() - start;
    double bytes = swarm.cells().stream().mapToLong(cell -> cell.bytes).sum() - before;
    return List.of(
        new Measurement(ROUNDS, millis / ROUND_MILLIS),
        new Measurement(TIME, millis / MILLIS_PER_SECOND),
        new Measurement(BYTES, bytes / nodes));
  }

  private static boolean hasConverged(VirtualSwarm swarm) {
    LiveDigest first = swarm.node(0).core().ledger().live();
    return swarm.nodes().stream().allMatch(node -> node.core().ledger().live().equals(first))
        && swarm.converged();
  }

  /** Actions that cut and heal the connection of the two halves. */
  private record Halves(Runnable cut, Runnable heal) {}

  private static Halves createBridgedCells(VirtualSwarm swarm, int nodes) {
    VirtualCell one = swarm.cell("one", SyncPair.LAN);
    VirtualCell other = swarm.cell("other", SyncPair.LAN);
    VirtualBridge bridge = swarm.bridge(one, other);
    for (int i = 0; i < nodes; i++) {
      swarm.node(i < nodes / 2 ? one : other);
    }
    return new Halves(bridge::cut, bridge::heal);
  }

  /**
   * Makes each half a binary tree of cells; the first node of a cell is also in its parent cell.
   */
  private static Halves createTrees(VirtualSwarm swarm, int nodes, int cellNodes) {
    int cells = (nodes / 2 + cellNodes - 1) / cellNodes;
    List<VirtualCell> all = new ArrayList<>();
    for (int i = 0; i < 2 * cells; i++) {
      all.add(swarm.cell("cell-" + i, SyncPair.LAN));
    }
    VirtualCell otherRoot = all.get(cells);
    VirtualNode bridge = swarm.node(all.getFirst(), otherRoot);
    for (int i = 1; i < nodes; i++) {
      int half = 2 * i < nodes ? 0 : 1;
      int index = i - half * (nodes / 2);
      int cell = index / cellNodes;
      boolean gateway = cell > 0 && index % cellNodes == 0;
      VirtualCell own = all.get(half * cells + Math.min(cell, cells - 1));
      if (gateway) {
        swarm.node(own, all.get(half * cells + (cell - 1) / 2));
      } else {
        swarm.node(own);
      }
    }
    return new Halves(() -> bridge.cut(otherRoot), () -> bridge.heal(otherRoot));
  }
}
