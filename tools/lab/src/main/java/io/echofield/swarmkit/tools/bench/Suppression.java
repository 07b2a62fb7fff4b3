package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.pace.RepairBackoff;
import io.echofield.swarmkit.lab.swarm.LedgerComparison;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.bench.FrameLog.Kind;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how many nodes of a large cell answer one member that lacks entries which all others
 * have.
 *
 * <p>Members are restored to an earlier store, one at a time. The baseline model uses the same
 * maximum backoff and also delivers each frame to all nodes simultaneously.
 */
final class Suppression implements Benchmark {
  static final String WORKLOAD = "one asks";
  static final Metric REPLIES = new Metric("replies", "frames/want", LOWER);

  /** All other frames in the cell, from the member's start until it has everything. */
  static final Metric OTHER_FRAMES = new Metric("other frames", "frames/want", LOWER);

  private static final String UNIFORM = "uniform timers (model)";
  private static final Set<Kind> WANTS = EnumSet.of(Kind.WANT);
  private static final Set<Kind> ENTRIES = EnumSet.of(Kind.ENTRIES);

  /** The delivery latency is the longest backoff divided by this. */
  private static final long LATENCY_DIVISOR = 30;

  /** Limits of a transport without retained messages. */
  private static final LinkLimits LIMITS = SyncPair.LAN;

  /** Beacon interval, long enough to keep regular beacons out of the measurement. */
  private static final long BEACON_MILLIS = 3_600_000;

  private static final long DAY_MILLIS = 86_400_000;
  private static final long SETTLE_MILLIS = 120_000;

  private static final BenchParameter NODES =
      new BenchParameter("nodes", "members of the cell", 1_000, 2, 10_000);
  private static final BenchParameter REPEATS =
      new BenchParameter("repeats", "number of members that request entries in turn", 30, 1, 1_000);

  @Override
  public String name() {
    return "suppression";
  }

  @Override
  public String description() {
    return "Reply frames per WANT request in a cell of 1,000 nodes that could all answer,"
        + " compared with uniformly random backoff.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(NODES, REPEATS);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int nodes = values.getInt(NODES);
    int repeats = values.getInt(REPEATS);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets =
        List.of(BenchTarget.absolute(2, new Series(WORKLOAD, Trial.OURS, REPLIES)));
    return new Plan(
        0,
        List.of(
            new Trial(WORKLOAD, Trial.OURS, _ -> run(seed.incrementAndGet(), nodes, repeats)),
            new Trial(
                WORKLOAD,
                UNIFORM,
                _ ->
                    List.of(
                        new Measurement(
                            REPLIES, meanUniformReplies(seed.get(), nodes - 1, repeats))))),
        targets,
        Map.of());
  }

  /** Returns means over all requests. */
  static List<Measurement> run(long seed, int nodes, int repeats) {
    VirtualSwarm swarm =
        new VirtualSwarm(
            new VirtualSettings(seed, true, ToyKeys.RING, BEACON_MILLIS, DAY_MILLIS, true));
    VirtualCell cell = swarm.cell("cell", LIMITS);
    cell.quality = quality(nodes);
    for (int i = 0; i < nodes; i++) {
      swarm.node(cell);
    }
    CommitRecorder recorder = new CommitRecorder(swarm, repeats);
    swarm.watch(recorder);
    swarm.startAll();
    swarm.run(SETTLE_MILLIS);
    List<List<List<Write>>> backup = recorder.snapshot();
    VirtualNode writer = swarm.node(nodes - 1);
    writer.importEntries(new LogLoad(swarm.parts().codec(), 1, seed).inRandomLogs(1));
    swarm.run(SETTLE_MILLIS);
    FrameLog log = new FrameLog();
    swarm.watch(log);
    double wants = 0;
    double replies = 0;
    double others = 0;
    for (int i = 0; i < repeats; i++) {
      VirtualNode requester = swarm.node(i);
      restore(requester, backup.get(i));
      log.clear();
      requester.start();
      if (swarm.runUntil(() -> LedgerComparison.equal(requester, writer), SETTLE_MILLIS) < 0) {
        throw new IllegalStateException("no peer answered a request in a cell of size " + nodes);
      }
      swarm.run(SETTLE_MILLIS);
      log.printIfEnabled();
      int answers = log.ofKinds(ENTRIES).size();
      int asked = log.ofKinds(WANTS).size();
      wants += Math.max(1, asked);
      replies += answers;
      others += log.all().size() - answers;
    }
    return List.of(
        new Measurement(REPLIES, replies / wants), new Measurement(OTHER_FRAMES, others / wants));
  }

  private static long latencyMillis(int members) {
    return RepairBackoff.longestMillis(members) / LATENCY_DIVISOR;
  }

  private static LinkQuality quality(int members) {
    long millis = latencyMillis(members);
    return new LinkQuality(0, 0, millis / 2, millis - millis / 2);
  }

  private static void restore(VirtualNode requester, List<List<Write>> backup) {
    List<List<Write>> older = new ArrayList<>(backup);
    // Continue the session number, or the others would ignore its messages as old.
    older.add(List.of(new Write.Counter(Write.Counter.Name.SESSION, requester.core().session())));
    requester.crash();
    requester.restoreStore(older);
  }

  /**
   * Returns the mean number of answers if each node waits a random time up to the longest back-off.
   */
  static double meanUniformReplies(long seed, int members, int repeats) {
    SplittableRandom random = new SplittableRandom(seed);
    long answers = 0;
    for (int i = 0; i < repeats; i++) {
      double[] times =
          random
              .doubles(members, 0, (double) RepairBackoff.longestMillis(members))
              .sorted()
              .toArray();
      int responders = 0;
      while (responders < members && times[responders] <= times[0] + latencyMillis(members)) {
        responders++;
      }
      answers += responders;
    }
    return (double) answers / repeats;
  }

  /** Records the commits of the first nodes. */
  private static final class CommitRecorder implements SwarmWatcher {
    private final List<List<List<Write>>> commits = new ArrayList<>();

    CommitRecorder(VirtualSwarm swarm, int count) {
      swarm.nodes().subList(0, count).forEach(node -> commits.add(new ArrayList<>()));
    }

    List<List<List<Write>>> snapshot() {
      return commits.stream().map(List::copyOf).toList();
    }

    @Override
    public void onCommit(VirtualNode node, Event event, Outcome outcome) {
      if (node.number() < commits.size()) {
        commits.get(node.number()).add(outcome.writes());
      }
    }
  }
}
