package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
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
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures what it costs two live-only nodes to find out which LIVE entries one of them lacks: one
 * digest, RANGES and WANT in a simulation of real nodes, without the entries themselves. The
 * baseline is {@link Negentropy} with the same times, in seconds, and IDs.
 */
final class ReconcileRanges implements Benchmark {
  static final String SCATTERED = "scattered";
  static final String RECENT = "recent";

  static final Metric BYTES = new Metric("digest", "bytes", LOWER);
  static final Metric MESSAGES = new Metric("messages", "frames", LOWER);

  /** Bytes exchanged if fingerprints had 16 bytes and IDs 32, as in Negentropy. */
  static final Metric NORMALISED_BYTES = new Metric("digest at its sizes", "bytes", LOWER);

  private static final String NEGENTROPY = "negentropy";

  private static final int AUTHORS = 8;
  private static final int DIGEST_BYTES = 56;
  private static final int FINGERPRINT_EXTRA_BYTES = 8;
  private static final Set<Kind> RECONCILIATION_KINDS = EnumSet.of(Kind.RANGES, Kind.WANT);

  private static final BenchParameter ENTRIES =
      new BenchParameter(
          "entries", "number of live entries on the complete node", 100_000, 100, 1_000_000);
  private static final BenchParameter MISSING_ENTRIES =
      new BenchParameter(
          "different", "number of live entries missing on the other node", 100, 1, 10_000);

  @Override
  public String name() {
    return "reconcile-100k";
  }

  @Override
  public String description() {
    return "Bytes and messages that two live-only nodes need to find missing entries, either"
        + " scattered or recent, compared with Negentropy.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ENTRIES, MISSING_ENTRIES);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int entries = values.getInt(ENTRIES);
    int different = values.getInt(MISSING_ENTRIES);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets =
        List.of(
            BenchTarget.relative(
                0.3, ownSeries(SCATTERED, BYTES), baselineSeries(SCATTERED, BYTES)),
            BenchTarget.relative(0.5, ownSeries(RECENT, BYTES), baselineSeries(RECENT, BYTES)),
            BenchTarget.absolute(8, ownSeries(SCATTERED, MESSAGES)),
            BenchTarget.absolute(8, ownSeries(RECENT, MESSAGES)),
            BenchTarget.relative(
                1,
                ownSeries(SCATTERED, NORMALISED_BYTES),
                baselineSeries(SCATTERED, NORMALISED_BYTES)),
            BenchTarget.relative(
                1, ownSeries(RECENT, NORMALISED_BYTES), baselineSeries(RECENT, NORMALISED_BYTES)));
    List<Trial> trials =
        List.of(
            new Trial(
                SCATTERED, Trial.OURS, _ -> run(seed.incrementAndGet(), entries, different, true)),
            baselineTrial(SCATTERED, entries, different, true),
            new Trial(
                RECENT, Trial.OURS, _ -> run(seed.incrementAndGet(), entries, different, false)),
            baselineTrial(RECENT, entries, different, false));
    return new Plan(0, trials, targets, Map.of(NEGENTROPY, "protocol version 1, reimplemented"));
  }

  private static Series ownSeries(String workload, Metric metric) {
    return new Series(workload, Trial.OURS, metric);
  }

  private static Series baselineSeries(String workload, Metric metric) {
    return new Series(workload, NEGENTROPY, metric);
  }

  /** Returns the Negentropy trial, which uses a new seed of its own in each round. */
  private static Trial baselineTrial(
      String workload, int entries, int different, boolean scattered) {
    AtomicLong seed = new AtomicLong();
    return new Trial(
        workload,
        NEGENTROPY,
        _ -> {
          EntryCodec codec = new SwarmParts().codec();
          Difference load =
              Difference.of(codec, seed.incrementAndGet(), entries, different, scattered);
          Negentropy.Cost cost = load.negentropyCost();
          return List.of(
              new Measurement(BYTES, cost.bytes()),
              new Measurement(MESSAGES, cost.messages()),
              new Measurement(NORMALISED_BYTES, cost.bytes()));
        });
  }

  /** The entries that both nodes have, and those that one of them lacks. */
  record Difference(List<Entry> common, List<Entry> missing) {
    static Difference of(
        EntryCodec codec, long seed, int entries, int different, boolean scattered) {
      LogLoad source = new LogLoad(codec, AUTHORS, seed);
      List<Entry> common = new ArrayList<>(source.inRandomLogs(entries));
      if (scattered) {
        return new Difference(common, source.removeRandom(common, different));
      }
      List<Entry> tail = common.subList(entries - different, entries);
      List<Entry> missing = List.copyOf(tail);
      tail.clear();
      return new Difference(common, missing);
    }

    /** Reconciles with Negentropy, initiated by the side that lacks entries. */
    Negentropy.Cost negentropyCost() {
      List<NegentropySet.Item> items = new ArrayList<>(items(common));
      NegentropySet fewer = new NegentropySet(items);
      items.addAll(items(missing));
      Negentropy.Cost cost = Negentropy.reconcile(fewer, new NegentropySet(items));
      if (cost.need().size() != missing.size() || !cost.have().isEmpty()) {
        throw new IllegalStateException(
            Texts.format(
                "%d entries are missing, but Negentropy found %d",
                missing.size(), cost.need().size()));
      }
      return cost;
    }

    private static List<NegentropySet.Item> items(List<Entry> entries) {
      return entries.stream()
          .map(entry -> new NegentropySet.Item(entry.hlc().bits() >>> 16, entry.id().bytes()))
          .toList();
    }
  }

  static List<Measurement> run(long seed, int entries, int different, boolean scattered) {
    SyncPair pair = new SyncPair(seed, SyncPair.LAN);
    pair.completeNode.liveOnly = true;
    pair.laggingNode.liveOnly = true;
    Difference load = Difference.of(pair.codec(), seed, entries, different, scattered);
    pair.startWith(load.common());
    pair.restoreWithout(load.missing());
    pair.runUntil(pair::haveSameLiveSet);
    pair.printIfEnabled();
    List<FrameLog.SentFrame> frames = pair.log.ofKinds(RECONCILIATION_KINDS);
    long extra = frames.stream().mapToLong(frame -> extraBytes(frame.message())).sum();
    double bytes = DIGEST_BYTES + FrameLog.bytes(frames);
    return List.of(
        new Measurement(BYTES, bytes),
        new Measurement(MESSAGES, 1.0 + frames.size()),
        new Measurement(NORMALISED_BYTES, bytes + 2 * FINGERPRINT_EXTRA_BYTES + extra));
  }

  /** Returns how much longer the message would be with fingerprints of 16 bytes and IDs of 32. */
  private static long extraBytes(Message message) {
    long extra = 0;
    if (message instanceof Message.Want want) {
      for (Message.Want.Item item : want.items()) {
        extra += EntryId.BYTES - item.id().size();
      }
    } else if (message instanceof Message.Ranges ranges) {
      for (Message.Ranges.Range range : ranges.ranges()) {
        if (range.content() instanceof Message.Ranges.Content.Fingerprint) {
          extra += FINGERPRINT_EXTRA_BYTES;
        } else if (range.content() instanceof Message.Ranges.Content.Items items) {
          extra += items.ids().stream().mapToLong(id -> EntryId.BYTES - id.size()).sum();
        }
      }
    }
    return extra;
  }
}
