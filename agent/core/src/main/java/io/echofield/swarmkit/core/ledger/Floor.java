package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.time.HybridTime;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The retention boundary of a swarm's ledger. In each log, the entries up to a mark are forgotten
 * (pruned), except those listed as kept (O-1). Floors combine by union, so nodes with the same
 * floors forget the same entries, in any order.
 *
 * @param number the number of its author's previous floor plus one; 0 if there is no floor
 */
public record Floor(long number, SortedMap<LogId, Floor.Mark> marks) {
  public static final Floor NONE = new Floor(0, new TreeMap<>());

  /**
   * Maximum number of entries that a floor lists as kept. Each takes 36 bytes, in every floor and
   * on every link.
   */
  public static final int KEPT_MAX = 32_768;

  private static final int TIME_BYTES = Long.BYTES;
  private static final int MARK_BYTES =
      LogId.KEY_BYTES + 3 * Integer.BYTES + SwarmHash.CHAIN_BYTES + IdSum.BYTES + TIME_BYTES;
  private static final int KEPT_BYTES = Integer.BYTES + EntryId.BYTES;

  public Floor {
    marks = Collections.unmodifiableSortedMap(new TreeMap<>(marks));
  }

  /**
   * The part of one log that a floor covers.
   *
   * @param chain the chain value at {@code seq}
   * @param count the number of covered entries, including the kept ones
   * @param sum the sum of the covered entries' IDs
   * @param time the latest timestamp of the covered entries
   * @param kept the covered entries that stay, with their sequence numbers
   */
  public record Mark(
      long seq,
      Bytes chain,
      long count,
      IdSum sum,
      HybridTime time,
      SortedMap<EntryId, Long> kept) {
    public static final Mark NONE =
        new Mark(0, SwarmHash.CHAIN_START, 0, IdSum.ZERO, HybridTime.ZERO, new TreeMap<>());

    private static final Comparator<Mark> ORDER =
        Comparator.comparingLong(Mark::seq)
            .thenComparingLong(Mark::count)
            .thenComparing(mark -> mark.sum().bytes())
            .thenComparing(Mark::chain)
            .thenComparing(Mark::time);

    public Mark {
      kept = Collections.unmodifiableSortedMap(new TreeMap<>(kept));
    }

    private boolean forgets(EntryId id, long entrySeq) {
      return entrySeq <= seq && !kept.containsKey(id);
    }

    private Mark plus(Mark other) {
      Mark high = ORDER.compare(this, other) >= 0 ? this : other;
      SortedMap<EntryId, Long> both = new TreeMap<>(high.kept);
      both.entrySet()
          .removeIf(
              e -> forgets(e.getKey(), e.getValue()) || other.forgets(e.getKey(), e.getValue()));
      return new Mark(high.seq, high.chain, high.count, high.sum, high.time, both);
    }

    private Stream<EntryId> disputedWith(Mark other) {
      if (ORDER.compare(this, other) < 0) {
        return other.disputedWith(this);
      } else if (count == seq || ORDER.compare(this, other) == 0) {
        return Stream.empty();
      }
      return kept.keySet().stream().filter(id -> other.forgets(id, kept.get(id)));
    }
  }

  public boolean exists() {
    return number > 0;
  }

  public Mark mark(LogId log) {
    return marks.getOrDefault(log, Mark.NONE);
  }

  public boolean forgets(Entry entry) {
    return exists() && mark(entry.log()).forgets(entry.id(), entry.seq());
  }

  /** Returns the union of two floors, which forgets every entry that either forgets (O-2). */
  public Floor plus(Floor other) {
    SortedMap<LogId, Mark> both = new TreeMap<>(marks);
    other.marks.forEach((log, mark) -> both.merge(log, mark, Mark::plus));
    return new Floor(Math.max(number, other.number), both);
  }

  /**
   * Returns the entries of forked logs that one floor keeps and that the other forgets with a lower
   * mark. The author of that mark may have known only another branch, which the union hides (O-7).
   */
  List<EntryId> disputedWith(Floor other) {
    return marks.keySet().stream().flatMap(log -> mark(log).disputedWith(other.mark(log))).toList();
  }

  /** Returns the latest timestamp of the covered entries. */
  public HybridTime time() {
    return marks.values().stream()
        .map(Mark::time)
        .max(Comparator.naturalOrder())
        .orElse(HybridTime.ZERO);
  }

  public int keptEntries() {
    return marks.values().stream().mapToInt(mark -> mark.kept().size()).sum();
  }

  public long forgottenEntries() {
    return marks.values().stream().mapToLong(Mark::count).sum() - keptEntries();
  }

  /**
   * Returns the state of a log with no stored entries. Forgotten entries are treated as held, so
   * the kept ones are ordinary gaps (O-5).
   */
  public LogState state(LogId log) {
    return state(log, new TreeSet<>());
  }

  /**
   * Like {@link #state(LogId)}, but also counts the floor's kept entries that are in {@code
   * stored}.
   */
  LogState state(LogId log, Set<EntryId> stored) {
    Mark mark = mark(log);
    long count = mark.count();
    IdSum sum = mark.sum();
    SortedSet<Long> gaps = new TreeSet<>();
    for (Map.Entry<EntryId, Long> kept : mark.kept().entrySet()) {
      if (!stored.contains(kept.getKey())) {
        count--;
        sum = sum.minus(kept.getKey());
        gaps.add(kept.getValue());
      }
    }
    stored.forEach(id -> gaps.remove(mark.kept().get(id)));
    SeqRanges held =
        new SeqRanges(SeqRanges.ofAscending(gaps).missing(1, mark.seq(), Integer.MAX_VALUE));
    return new LogState(log, held, count, sum, Optional.empty());
  }

  /** Encodes this floor in its wire format (O-1). */
  public Bytes encode() {
    ByteBuffer out =
        ByteBuffer.allocate(Integer.BYTES + marks.size() * MARK_BYTES + keptEntries() * KEPT_BYTES)
            .putInt((int) number);
    marks.forEach((log, mark) -> {
      out.put(log.key().toArray()).putInt((int) mark.seq()).put(mark.chain().toArray());
      out.putInt((int) mark.count()).put(mark.sum().bytes().toArray());
      out.putLong(mark.time().bits()).putInt(mark.kept().size());
      mark.kept().forEach((id, seq) -> out.put(id.bytes().toArray()).putInt(seq.intValue()));
    });
    return Bytes.copyOf(out.array());
  }

  /** Decodes a floor; empty unless the bytes are exactly a result of {@link #encode}. */
  public static Optional<Floor> decode(Bytes bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes.toArray());
    try {
      long number = readUnsignedInt(in);
      SortedMap<LogId, Mark> marks = new TreeMap<>();
      while (in.hasRemaining()) {
        marks.put(LogId.ofKey(readBytes(in, LogId.KEY_BYTES)), mark(in));
      }
      return Optional.of(new Floor(number, marks))
          .filter(floor -> floor.exists() && floor.encode().equals(bytes));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Mark mark(ByteBuffer in) {
    long seq = readUnsignedInt(in);
    Bytes chain = readBytes(in, SwarmHash.CHAIN_BYTES);
    long count = readUnsignedInt(in);
    IdSum sum = IdSum.of(readBytes(in, IdSum.BYTES));
    HybridTime time = new HybridTime(readBytes(in, TIME_BYTES).longAt(0));
    SortedMap<EntryId, Long> kept = new TreeMap<>();
    for (long left = readUnsignedInt(in); left > 0; left--) {
      kept.put(new EntryId(readBytes(in, EntryId.BYTES)), readUnsignedInt(in));
    }
    if (seq < 1
        || count - kept.size() < seq - kept.values().stream().distinct().count()
        || kept.values().stream().anyMatch(at -> at < 1 || at > seq)) {
      throw new IllegalArgumentException("inconsistent floor mark");
    }
    return new Mark(seq, chain, count, sum, time, kept);
  }

  private static long readUnsignedInt(ByteBuffer in) {
    return Integer.toUnsignedLong(readBytes(in, Integer.BYTES).intAt(0));
  }

  private static Bytes readBytes(ByteBuffer in, int length) {
    if (in.remaining() < length) {
      throw new IllegalArgumentException("truncated floor");
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.copyOf(bytes);
  }
}
