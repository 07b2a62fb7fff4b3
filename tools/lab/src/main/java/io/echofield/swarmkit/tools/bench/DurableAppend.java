package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.lab.CoreLikeWrites.Turn;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Measures how fast entries become durable: our store, which also indexes them, compared with a
 * minimal durable append and with SQLite.
 */
final class DurableAppend implements Benchmark {
  static final String RAW = "raw append";
  static final String RAW_PREALLOCATED = "raw append preallocated";
  static final String SQLITE = "SQLite FULL";
  static final String ONE_WRITER = "1 writer";

  private static final BenchParameter ENTRIES =
      new BenchParameter(
          "entries", "number of entries with concurrent writers", 300_000, 1, 400_000);
  private static final BenchParameter SINGLE_WRITER_ENTRIES =
      new BenchParameter("single", "number of entries with a single writer", 20_000, 1, 400_000);

  /**
   * Number of concurrent writers. The maximum fills one batch of a node's loop: 1,000 writes, six
   * per entry.
   */
  private static final BenchParameter WRITERS =
      new BenchParameter("writers", "number of concurrent writers", 64, 2, 166);

  /** Number of warm-up rounds, after which the JIT compiler has compiled the code of all sides. */
  private static final int WARM_UPS = 1;

  @Override
  public String name() {
    return "durable-append";
  }

  @Override
  public String description() {
    return "Acknowledged entries a second with one writer and with many (group commit): our store,"
        + " write and fdatasync alone, and SQLite with synchronous=FULL.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ENTRIES, SINGLE_WRITER_ENTRIES, WRITERS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws Exception {
    SqliteLog.unpackInto(folder);
    int many = values.getInt(WRITERS);
    List<Turn> turns =
        SampleEntries.turns(Math.max(values.getInt(ENTRIES), values.getInt(SINGLE_WRITER_ENTRIES)));
    List<Turn> ofOne = turns.subList(0, values.getInt(SINGLE_WRITER_ENTRIES));
    List<Turn> ofMany = turns.subList(0, values.getInt(ENTRIES));
    int bytes = SampleEntries.meanBytes(turns);
    long allBytes = (long) bytes * ofOne.size();
    String group = many + " writers";
    List<Trial> trials =
        List.of(
            trial(ONE_WRITER, Trial.OURS, StoreLog::open, ofOne, 1),
            trial(ONE_WRITER, RAW, where -> RawLog.growing(where, bytes), ofOne, 1),
            trial(
                ONE_WRITER,
                RAW_PREALLOCATED,
                where -> RawLog.preallocated(where, bytes, allBytes),
                ofOne,
                1),
            trial(ONE_WRITER, SQLITE, SqliteLog::open, ofOne, 1),
            trial(group, Trial.OURS, StoreLog::open, ofMany, many),
            trial(group, SQLITE, SqliteLog::open, ofMany, many));
    return new Plan(WARM_UPS, trials, targets(group), Map.of("SQLite", SqliteLog.version()));
  }

  private static Trial trial(
      String workload, String side, AppendRun.Opener opener, List<Turn> turns, int writers) {
    return new Trial(workload, side, folder -> AppendRun.measure(opener, folder, turns, writers));
  }

  private static List<BenchTarget> targets(String group) {
    Series one = rate(ONE_WRITER, Trial.OURS);
    Series many = rate(group, Trial.OURS);
    Series[] raw = {rate(ONE_WRITER, RAW), rate(ONE_WRITER, RAW_PREALLOCATED)};
    return List.of(
        BenchTarget.relative(0.7, one, raw),
        BenchTarget.relative(10, many, raw),
        BenchTarget.relative(1, one, rate(ONE_WRITER, SQLITE)),
        BenchTarget.relative(1, many, rate(group, SQLITE)));
  }

  private static Series rate(String workload, String side) {
    return new Series(workload, side, AppendRun.ACKNOWLEDGED_RATE);
  }
}
