package io.echofield.swarmkit.feature.collect.files.base;

import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.NameConventions;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.Arrival;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;

/**
 * The latest files of a source that have arrived, in slots of the receiver's data folder. So it
 * still knows them after a restore of the collected folder. No receipt depends on it. Not
 * thread-safe.
 */
public final class ArrivalLog {
  /** A full file replaces {@code NAME.old}, whose files are forgotten. */
  static final int SLOTS_MAX = 65_536;

  private static final int SLOT_BYTES = 64;

  /** A new version overwrites an old one in this many last slots, so it displaces no other file. */
  private static final int RECENT_SLOTS = 256;

  /** The share of files that are wrongly taken for earlier versions. */
  private static final double ERROR_RATE = 1e-7;

  /** A smaller Bloom filter errs more often, because its probes fall on the same bits. */
  private static final long FILTER_KEYS_MIN = 10_000;

  private final FileTree tree;
  private final String path;
  private final String oldPath;

  ArrivalLog(FileTree tree, SourceKey key) {
    this.tree = tree;
    this.path = key.station() + "." + key.source();
    this.oldPath = path + ".old";
  }

  /**
   * Durably records the versions that some segments complete, and whether the collected folder has
   * gone back. Returns how often it has ever done so.
   *
   * @param position the number of the folder's present position
   * @param piece the position from which on the folder has these versions
   */
  @CanIgnoreReturnValue
  int add(long position, long piece, List<FileSegment> segments) throws IOException {
    long slots = slotsOf(path);
    long first = Math.max(0, slots - RECENT_SLOTS);
    List<Arrival> recent = read(path, first, slots);
    Arrival newest = newestOf(recent);
    boolean hasGoneBack = newest.getPiece() > position;
    int rewinds = newest.getRewinds() + (hasGoneBack ? 1 : 0);
    Map<Long, Long> slotByName = new HashMap<>();
    for (int i = 0; i < recent.size(); i++) {
      if (recent.get(i).getRewinds() == rewinds) {
        slotByName.put(nameOf(recent.get(i)), first + i);
      }
    }
    Map<Long, Arrival> bySlot = new TreeMap<>();
    if (hasGoneBack) {
      bySlot.put(slots++, Arrival.newBuilder().setPiece(position).setRewinds(rewinds).build());
    }
    for (FileSegment segment : segments) {
      if (PieceFormat.completesFile(segment)) {
        Arrival arrival = arrivalOf(segment).setPiece(piece).setRewinds(rewinds).build();
        Optional<Long> earlier =
            namesTakenBy(arrival).boxed().filter(slotByName::containsKey).findFirst();
        bySlot.put(earlier.isPresent() ? slotByName.remove(earlier.get()) : slots++, arrival);
      }
    }
    if (!bySlot.isEmpty()) {
      write(bySlot);
    }
    return rewinds;
  }

  /**
   * Returns the piece of the newest file, or the position to which the folder went back after it.
   */
  long lastPiece() throws IOException {
    return newestOf(lastSlotsOf(path)).getPiece();
  }

  private Arrival newestOf(List<Arrival> recent) throws IOException {
    return (recent.isEmpty() ? lastSlotsOf(oldPath) : recent)
        .stream()
            .max(Comparator.comparingInt(Arrival::getRewinds).thenComparingLong(Arrival::getPiece))
            .orElse(Arrival.getDefaultInstance());
  }

  private static Arrival.Builder arrivalOf(FileSegment version) {
    Arrival.Builder arrival =
        Arrival.newBuilder()
            .setPath(HintLog.keyOf(NameConventions.uncompressed(version.getPath())))
            .setHash(PieceFormat.hashPrefix(version.getHash()))
            .setSightingHash(version.getSightingHash())
            .setModified(Math.max(0, TimeUnit.NANOSECONDS.toSeconds(version.getModified())));
    if (PieceFormat.isRenamed(version)) {
      arrival.setRenamedHash(PieceFormat.hashPrefix(version.getRenamedHash()));
    }
    if (!PieceFormat.isNewFile(version)) {
      return arrival.setKind(Arrival.Kind.GROWN);
    }
    return NameConventions.isShot(version.getPath()) ? arrival.setKind(Arrival.Kind.SHOT) : arrival;
  }

  /** Returns the key by which a later version takes the place of this one. */
  private static long nameOf(Arrival arrival) {
    return arrival.getKind() == Arrival.Kind.SHOT ? ~arrival.getPath() : arrival.getPath();
  }

  private static LongStream namesTakenBy(Arrival later) {
    return later.getKind() == Arrival.Kind.GROWN
        ? LongStream.of(later.getPath(), ~later.getPath())
        : LongStream.of(later.getPath());
  }

  private void write(Map<Long, Arrival> bySlot) throws IOException {
    if (tree.space().spareBytes() < (long) SLOT_BYTES * bySlot.size()) {
      throw new IOException("the data folder's disk has no room to spare");
    }
    long size;
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      size = file.size();
      for (Map.Entry<Long, Arrival> slot : bySlot.entrySet()) {
        Bytes record = CheckedRecord.encode(slot.getValue());
        file.write(
            slot.getKey() * SLOT_BYTES,
            record.concat(Bytes.copyOf(new byte[SLOT_BYTES - record.size()])));
      }
      file.sync();
    }
    if (slotsOf(path) >= SLOTS_MAX) {
      tree.rename(path, oldPath);
    } else if (size > 0) {
      return;
    }
    tree.syncFolder("");
  }

  /**
   * Visits the last version of each file, newest first, with the lowest position that the folder
   * has had since. The folder has lost the version if that is below its piece.
   */
  void forEachFile(long position, ObjLongConsumer<Arrival> visitor) throws IOException {
    long keys = Math.max(FILTER_KEYS_MIN, 3 * (slotsOf(path) + slotsOf(oldPath)));
    BloomFilter<Long> later = BloomFilter.create(Funnels.longFunnel(), keys, ERROR_RATE);
    long lowest = position;
    for (String generation : List.of(path, oldPath)) {
      for (long end = slotsOf(generation); end > 0; end -= RECENT_SLOTS) {
        List<Arrival> chunk = read(generation, Math.max(0, end - RECENT_SLOTS), end);
        for (int i = chunk.size() - 1; i >= 0; i--) {
          Arrival arrival = chunk.get(i);
          if (arrival.getPath() == 0) {
            lowest = arrival.getRewinds() > 0 ? Math.min(lowest, arrival.getPiece()) : lowest;
            continue;
          }
          if (!later.mightContain(arrival.getHash()) && !later.mightContain(nameOf(arrival))) {
            visitor.accept(arrival, lowest);
          }
          later.put(arrival.getHash());
          later.put(arrival.getRenamedHash());
          namesTakenBy(arrival).forEach(later::put);
        }
      }
    }
  }

  /**
   * Visits the modification times, in seconds since 1970, of the files that have arrived and that
   * no restore has taken. It only reads, so another thread may be adding files.
   */
  public static void forEachDate(
      FileTree collected, FileTree logs, SourceKey key, LongConsumer visitor) throws IOException {
    new ArrivalLog(logs, key)
        .forEachFile(
            new SourceInbox(collected, key.station(), key.source()).position().getNumber(),
            (file, lowestPosition) -> {
              if (file.getPiece() <= lowestPosition) {
                visitor.accept(file.getModified());
              }
            });
  }

  private long slotsOf(String generation) throws IOException {
    return tree.stat(generation).map(FileTree.Stat::size).orElse(0L) / SLOT_BYTES;
  }

  private List<Arrival> lastSlotsOf(String generation) throws IOException {
    long slots = slotsOf(generation);
    return read(generation, Math.max(0, slots - RECENT_SLOTS), slots);
  }

  /** Reads the slots from {@code first} to before {@code end}. A damaged one is empty. */
  private List<Arrival> read(String generation, long first, long end) throws IOException {
    List<Arrival> arrivals = new ArrayList<>();
    if (first < end) {
      try (FileTree.Handle file = tree.openToRead(generation)) {
        Bytes slots = file.read(first * SLOT_BYTES, (int) (end - first) * SLOT_BYTES);
        for (int at = 0; at < slots.size(); at += SLOT_BYTES) {
          arrivals.add(
              CheckedRecord.parse(
                      (offset, length) -> slots.slice((int) offset, (int) offset + length),
                      at,
                      SLOT_BYTES,
                      Arrival.parser())
                  .orElse(Arrival.getDefaultInstance()));
        }
      }
    }
    return arrivals;
  }
}
