package io.echofield.swarmkit.core.sync.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.MemoryStore;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Pending entries are in the retained slots, as long as they fit. */
class TailRingTest {
  private static final int FRAME_BYTES = 2_048;
  private static final int STEPS = 150;
  private static final int ENTRIES_AT_ONCE = 12;

  /** Bytes of pending entries that always fit; at best the slots hold twice that. */
  private static final int OWED_BYTES_SURE = 8 * FRAME_BYTES;

  private final SwarmParts swarm = new SwarmParts();
  private final ToyKeys author = ToyKeys.of("author");
  private final FrameWire codec =
      new FrameWire(swarm.hash(), Bytes.copyOf(new byte[32]), author.author(), swarm.codec());
  private final MemoryStore store = new MemoryStore();
  private final Packer packer = new Packer(codec, FRAME_BYTES);
  private final TreeMap<Integer, List<StoredEntry>> slots = new TreeMap<>();
  private long arrivals;
  private SeqRanges heard = SeqRanges.NONE;

  @Seeded(count = 20)
  @Shows("X-16")
  void theSlotsHoldThePendingEntries(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    assertThat(store.open().arrivals()).isZero();
    add(random, random.nextInt(ENTRIES_AT_ONCE));
    TailRing ring = new TailRing(packer, FRAME_BYTES, codec.overheadBytes(), arrivals);
    long cursor = 0;
    for (int i = 0; i < STEPS; i++) {
      add(random, random.nextInt(ENTRIES_AT_ONCE));
      while (owedBytes(cursor) > OWED_BYTES_SURE || (random.nextInt(3) == 0 && cursor < arrivals)) {
        cursor++;
      }
      check(ring, cursor);
    }
  }

  @Seeded(count = 20)
  void withoutPeersPendingEntriesSpanBothRings(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    assertThat(store.open().arrivals()).isZero();
    add(random, 1 + random.nextInt(5));
    TailRing ring = new TailRing(packer, FRAME_BYTES, codec.overheadBytes(), arrivals);
    while (owedBytes(0) < 11 * FRAME_BYTES) {
      check(ring, 0);
      add(random, random.nextInt(ENTRIES_AT_ONCE));
    }
  }

  @Seeded(count = 20)
  @Shows("X-16")
  void entriesThatCameOverTheLinkAreLeftOut(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    assertThat(store.open().arrivals()).isZero();
    TailRing ring = new TailRing(packer, FRAME_BYTES, codec.overheadBytes(), arrivals);
    while (owedBytes(0) < 10 * FRAME_BYTES) {
      long before = arrivals;
      add(random, random.nextInt(ENTRIES_AT_ONCE));
      if (random.nextInt(3) > 0) {
        LongStream.rangeClosed(before + 1, arrivals).forEach(a -> heard = heard.plus(a));
      }
      check(ring, 0);
    }
    assertThat(held()).noneMatch(heard::contains);
  }

  @Test
  void manyEntriesTogetherWriteASlotOnce() {
    assertThat(store.open().arrivals()).isZero();
    TailRing ring = new TailRing(packer, FRAME_BYTES, codec.overheadBytes(), arrivals);
    add(new SplittableRandom(1), 500);
    List<TailRing.Segment> changed = ring.refresh(store.reader(), arrivals, arrivals, heard);
    assertThat(changed).extracting(TailRing.Segment::slot).doesNotHaveDuplicates().hasSize(8);
    assertThat(changed).anyMatch(s -> s.entries().stream().anyMatch(e -> e.arrival() == arrivals));
  }

  @Test
  void afterThousandsOfEntriesTheSlotsHoldTheNewestAndTheOldestPending() {
    assertThat(store.open().arrivals()).isZero();
    int frameBytes = TailRing.SEGMENT_BYTES_MAX;
    TailRing ring = new TailRing(new Packer(codec, frameBytes), frameBytes, 44, arrivals);
    add(new SplittableRandom(1), 6_000);

    int calls = 0;
    do {
      ring.refresh(store.reader(), arrivals, 0, heard)
          .forEach(s -> slots.put(s.slot(), s.entries()));
      calls++;
    } while (ring.isUnfinished());

    assertThat(calls).isBetween(2, 8);
    assertThat(slots).hasSize(TailRing.NEWEST_SLOTS + TailRing.BACKLOG_SLOTS);
    assertThat(held()).containsAll(LongStream.rangeClosed(1, 1_500).boxed().toList());
    assertThat(held()).containsAll(LongStream.rangeClosed(4_500, 6_000).boxed().toList());
  }

  @Test
  @Shows("X-16")
  void entriesThatComeOneByOneCostLittleAndFillTheWholeRing() {
    assertThat(store.open().arrivals()).isZero();
    TailRing ring = largeRing();
    SplittableRandom random = new SplittableRandom(1);
    long written = 0;
    while (arrivals < 2_400) {
      add(random, 1);
      written += publish(ring, arrivals);
      if (arrivals % 100 == 0) {
        assertThat(ring.resume(arrivals, heard)).isTrue();
      }
      if (arrivals % 7 == 0) {
        assertThat(held().containsAll(newest(7 * (TailRing.SEGMENT_BYTES_MAX - 500)))).isTrue();
      }
    }
    assertThat(written).as("times that an entry is written").isLessThan(12 * arrivals);
  }

  @Test
  @Shows("X-16")
  @Needs.Time
  @Gate
  void aLongBacklogTakesTheSlotsOfTheSmallSegments() {
    assertThat(store.open().arrivals()).isZero();
    TailRing ring = largeRing();
    SplittableRandom random = new SplittableRandom(1);
    for (long bytes = 0; bytes < 15 * (TailRing.SEGMENT_BYTES_MAX - 2_000); ) {
      long before = arrivals;
      add(random, 1 + random.nextInt(5));
      bytes += owedBytes(before);
      publish(ring, 0);
      assertThat(held()).hasSize((int) arrivals);
    }
    assertThat(slots.get(14).size()).isGreaterThan(100);
  }

  private TailRing largeRing() {
    int frameBytes = TailRing.SEGMENT_BYTES_MAX;
    return new TailRing(new Packer(codec, frameBytes), frameBytes, 44, arrivals);
  }

  /** Returns the number of entries in the segments that changed. */
  private int publish(TailRing ring, long cursor) {
    List<TailRing.Segment> changed = ring.refresh(store.reader(), arrivals, cursor, heard);
    changed.forEach(segment -> slots.put(segment.slot(), segment.entries()));
    return changed.stream().mapToInt(segment -> segment.entries().size()).sum();
  }

  /** Returns the arrival numbers of the newest entries that fit so many bytes. */
  private List<Long> newest(long bytes) {
    List<StoredEntry> all = store.reader().arrivals(0, Integer.MAX_VALUE);
    List<Long> newest = new ArrayList<>();
    long left = bytes;
    for (int i = all.size() - 1; i >= 0 && left >= packer.costBytes(all.get(i)); i--) {
      left -= packer.costBytes(all.get(i));
      newest.add(all.get(i).arrival());
    }
    return newest;
  }

  private void check(TailRing ring, long cursor) {
    for (TailRing.Segment segment : ring.refresh(store.reader(), arrivals, cursor, heard)) {
      assertThat(segment.slot()).isBetween(0, TailRing.NEWEST_SLOTS + TailRing.BACKLOG_SLOTS - 1);
      Message message = TailRing.message(segment).orElseThrow();
      assertThat(codec.encode(message, Optional.empty()).size()).isLessThanOrEqualTo(FRAME_BYTES);
      slots.put(segment.slot(), segment.entries());
    }
    assertThat(held())
        .containsAll(
            LongStream.rangeClosed(cursor + 1, arrivals)
                .filter(arrival -> !heard.contains(arrival))
                .boxed()
                .toList());
    assertThat(ring.refresh(store.reader(), arrivals, cursor, heard)).isEmpty();
  }

  private Set<Long> held() {
    Set<Long> held = new TreeSet<>();
    slots.values().forEach(entries -> entries.forEach(stored -> held.add(stored.arrival())));
    return held;
  }

  private long owedBytes(long cursor) {
    return store.reader().arrivals(cursor, Integer.MAX_VALUE).stream()
        .mapToLong(packer::costBytes)
        .sum();
  }

  private void add(SplittableRandom random, int count) {
    List<Write> writes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Entry entry =
          swarm
              .codec()
              .compose(
                  new Draft(
                      new LogId(author.author(), 1),
                      arrivals + 1,
                      0,
                      Bytes.ofHex("1122334455667788"),
                      HybridTime.ZERO,
                      new Body.Note("x".repeat(random.nextInt(300)))),
                  author);
      writes.add(new Write.Append(new StoredEntry(entry, ++arrivals, false)));
    }
    store.commit(writes);
  }
}
