package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.tools.bench.FrameLog.Kind;
import io.echofield.swarmkit.tools.bench.FrameLog.SentFrame;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Measures what two converged nodes send: a digest, and no further messages. */
final class InSync implements Benchmark {
  static final String RADIO = "radio";
  static final String LAN = "LAN";

  /** Size of the largest digest. */
  static final Metric BYTES = new Metric("digest", "bytes", LOWER);

  /** All frames per digest, including the digest itself; status messages by radio do not count. */
  static final Metric FRAMES = new Metric("frames", "frames/digest", LOWER);

  private static final String NEGENTROPY = "negentropy";

  private static final int RADIO_FRAME_BYTES = 200;
  private static final int RADIO_BYTES_PER_SECOND = 60;
  private static final int AUTHORS = 8;
  private static final long SETTLE_MILLIS = 60_000;
  private static final long HOUR_MILLIS = 3_600_000;

  private static final BenchParameter ENTRIES =
      new BenchParameter("entries", "number of live entries on both nodes", 10_000, 10, 1_000_000);

  @Override
  public String name() {
    return "in-sync";
  }

  @Override
  public String description() {
    return "Digest size and number of frames between two converged nodes. On a LAN, the"
        + " digest includes health, name and signature.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ENTRIES);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int entries = values.getInt(ENTRIES);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets =
        List.of(
            BenchTarget.absolute(57, new Series(RADIO, Trial.OURS, BYTES)),
            BenchTarget.absolute(1, new Series(RADIO, Trial.OURS, FRAMES)),
            BenchTarget.absolute(1, new Series(LAN, Trial.OURS, FRAMES)));
    List<Trial> trials =
        List.of(
            new Trial(
                RADIO,
                Trial.OURS,
                _ ->
                    run(
                        seed.incrementAndGet(),
                        LinkLimits.radio(RADIO_FRAME_BYTES, RADIO_BYTES_PER_SECOND),
                        entries,
                        HOUR_MILLIS)),
            new Trial(RADIO, NEGENTROPY, _ -> negentropy(seed.incrementAndGet(), entries)),
            new Trial(
                LAN,
                Trial.OURS,
                _ -> run(seed.incrementAndGet(), SyncPair.LAN, entries, HOUR_MILLIS)));
    return new Plan(0, trials, targets, Map.of(NEGENTROPY, "protocol version 1, reimplemented"));
  }

  /** Returns both messages of a reconciliation that finds no difference. */
  private static List<Measurement> negentropy(long seed, int entries) {
    ReconcileRanges.Difference load =
        ReconcileRanges.Difference.of(new SwarmParts().codec(), seed, entries, 0, false);
    Negentropy.Cost cost = load.negentropyCost();
    return List.of(new Measurement(BYTES, cost.bytes()), new Measurement(FRAMES, cost.messages()));
  }

  static List<Measurement> run(long seed, LinkLimits limits, int entries, long millis) {
    SyncPair pair = new SyncPair(seed, limits);
    LogLoad load = new LogLoad(pair.codec(), AUTHORS, seed);
    pair.startWith(load.inRandomLogs(entries));
    // Make one change: on a radio link, digests are frequent only after a change; later, status
    // messages carry them too.
    pair.completeNode.importEntries(load.inRandomLogs(1));
    pair.runUntil(() -> pair.swarm.converged());
    pair.swarm.run(SETTLE_MILLIS);
    pair.log.clear();
    pair.swarm.run(millis);
    pair.printIfEnabled();
    Kind digest = limits.radio() ? Kind.DIGEST : Kind.BEACON;
    List<SentFrame> digests = pair.log.ofKinds(EnumSet.of(digest));
    List<SentFrame> all = pair.log.filter(frame -> frame.kind() != Kind.STATUS);
    return List.of(
        new Measurement(BYTES, digests.stream().mapToInt(SentFrame::bytes).max().orElseThrow()),
        new Measurement(FRAMES, (double) all.size() / digests.size()));
  }
}
