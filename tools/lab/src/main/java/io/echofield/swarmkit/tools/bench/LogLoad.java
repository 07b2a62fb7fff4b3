package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Generates one task per second, each created by another node for itself. Each task is a single
 * live entry in that node's log, and timestamps increase.
 */
final class LogLoad {
  private static final int EPOCH = 7;
  private static final long EARLIEST_MILLIS = 1_700_000_000_000L;
  private static final long STEP_MILLIS = 1_000;

  // Set at construction.
  private final EntryCodec codec;
  private final SplittableRandom random;
  private final List<ToyKeys> authors = new ArrayList<>();
  // Mutable state.
  private final long[] seqs;
  private long entryCount;

  LogLoad(EntryCodec codec, int logs, long seed) {
    this.codec = codec;
    this.random = new SplittableRandom(seed);
    this.seqs = new long[logs];
    for (int log = 0; log < logs; log++) {
      authors.add(ToyKeys.of("stranger " + log));
    }
  }

  /** Generates {@code entriesPerLog} entries in each of the first {@code logs} logs. */
  List<Entry> inEachLog(int logs, int entriesPerLog) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < entriesPerLog; i++) {
      for (int log = 0; log < logs; log++) {
        entries.add(write(log));
      }
    }
    return entries;
  }

  /** Returns this many entries, each in a random log. */
  List<Entry> inRandomLogs(int count) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(write(random.nextInt(seqs.length)));
    }
    return entries;
  }

  /** Removes and returns this many random entries of a list. */
  List<Entry> removeRandom(List<Entry> entries, int count) {
    List<Entry> taken = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Entry last = entries.removeLast();
      int chosen = random.nextInt(entries.size() + 1);
      taken.add(chosen == entries.size() ? last : entries.set(chosen, last));
    }
    return taken;
  }

  private Entry write(int log) {
    ToyKeys keys = authors.get(log);
    byte[] salt = new byte[Body.Create.SALT_BYTES];
    random.nextBytes(salt);
    Body create =
        new Body.Create(
            Bytes.copyOf(salt),
            new ActionName("noop"),
            Optional.of(keys.author()),
            0,
            Spec.of(new TreeMap<>()),
            false,
            List.of(),
            Bytes.EMPTY);
    HybridTime time = HybridTime.ofWall(EARLIEST_MILLIS + STEP_MILLIS * entryCount++);
    LogId id = new LogId(keys.author(), EPOCH);
    return codec.compose(new Draft(id, ++seqs[log], 0, Bytes.EMPTY, time, create), keys);
  }
}
