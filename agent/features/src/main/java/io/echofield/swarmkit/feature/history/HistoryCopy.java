package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the summaries that another node has sent, in a folder named by its key ID.
 *
 * <p>Files {@code part-FROM-UNTIL} have ten-minute summaries, and {@code hours-FROM-UNTIL} hourly
 * ones; release 0.3.0 ignores the latter. Empty {@code away-FROM-UNTIL} files record when the node
 * was unreachable, and a {@code wanted} file marks a pending fetch. Thread-safe.
 */
public final class HistoryCopy extends SampleStore {
  /** Maximum size of one node's ten-minute summaries. The oldest are deleted first. */
  static final int BYTES_MAX = 1 << 20;

  /** The same for its hourly summaries: a year of about 30 changing readings; see YearTest. */
  static final int HOURS_BYTES_MAX = 3 << 20;

  /** A summary may still have been growing if it began this long before the end of its slice. */
  static final long GROWING_HOUR_MILLIS =
      TimeUnit.HOURS.toMillis(1) + 3 * HistorySlice.CLOCK_SKEW_MILLIS_MAX;

  private static final int CYCLES_BEHIND_MAX = 2;

  static final int PARTS_MAX = 500;
  static final int ABSENCES_MAX = 32;

  /** Maximum number of nodes whose history is stored. The least recently updated one is evicted. */
  static final int NODES_MAX = 100;

  private static final String SCALES = "scales";
  private static final String PENDING_MARKER = "wanted";
  private static final Pattern KEY = Pattern.compile("[0-9a-f]{12}");

  private final Path folder;
  private final Object lock;
  private final SliceFiles minutes;
  private final SliceFiles hours;
  private final SliceFiles absences;

  /** Creates the copy for one node. All copies in {@code root} must share {@code lock}. */
  HistoryCopy(Path root, Author peer, Object lock) {
    this.folder = root.resolve(peer.bytes().hex());
    this.lock = lock;
    this.minutes = new SliceFiles(folder, "part");
    this.hours = new SliceFiles(folder, "hours");
    this.absences = new SliceFiles(folder, "away");
  }

  /** Returns the nodes whose history is still to be fetched. */
  static List<Author> pendingNodes(Path root) {
    return nodes(root)
        .filter(node -> new File(node, PENDING_MARKER).exists())
        .map(node -> new Author(Bytes.ofHex(node.getName())))
        .toList();
  }

  /** Notes that the node was out of contact, and that its history is to be fetched. */
  void recordAbsence(Window away) throws IOException {
    synchronized (lock) {
      create();
      Files.write(folder.resolve(PENDING_MARKER), new byte[0]);
      Files.write(absences.file(away), new byte[0]);
      absences.shrink(Long.MAX_VALUE, ABSENCES_MAX);
    }
  }

  void clearPending() throws IOException {
    Files.deleteIfExists(folder.resolve(PENDING_MARKER));
  }

  /** Returns when the node was out of contact, oldest first. */
  List<Window> absences() {
    synchronized (lock) {
      return absences.windows();
    }
  }

  /** Returns the parts of a period about which the node has sent nothing at all, oldest first. */
  List<Window> missing(Window period) {
    synchronized (lock) {
      List<Window> known = hours.windows();
      return minutes.missing(period).stream().flatMap(gap -> gap.without(known).stream()).toList();
    }
  }

  /** Returns the parts of a period that are missing in one resolution, oldest first. */
  List<Window> missing(Resolution resolution, Window period) {
    synchronized (lock) {
      return (resolution == Resolution.HOUR ? hours : minutes).missing(period);
    }
  }

  /** Whether something can be stored without evicting another node. */
  boolean hasRoom() {
    return Files.isDirectory(folder) || nodes(folder.getParent()).count() < NODES_MAX;
  }

  /**
   * Stores a slice. Ten-minute summaries replace the slices that they cover. Hourly ones only fill
   * gaps, because the node itself may have lost what this copy has.
   */
  void add(Resolution resolution, HistorySlice slice) throws IOException {
    synchronized (lock) {
      create();
      if (resolution == Resolution.HOUR) {
        for (Window gap : hours.missing(slice.window())) {
          fillHours(gap, slice.samples());
        }
        hours.shrink(HOURS_BYTES_MAX, PARTS_MAX);
      } else {
        minutes.write(slice);
        minutes.shrink(BYTES_MAX, PARTS_MAX);
      }
    }
  }

  /** Continues the file before the gap while it has room, so that a year needs few files. */
  private void fillHours(Window gap, List<Sample> samples) throws IOException {
    Optional<Window> before =
        hours.windows().stream().filter(one -> one.until() == gap.from()).findFirst();
    long from =
        before
            .map(one -> Math.max(one.from(), gap.from() - GROWING_HOUR_MILLIS))
            .orElse(gap.from());
    List<Sample> added =
        samples.stream()
            .filter(one -> new Window(from, gap.until()).has(one.fromMillis()))
            .toList();
    long start = added.isEmpty() ? gap.from() : Math.min(gap.from(), added.getFirst().fromMillis());
    HistorySlice slice = HistorySlice.of(new Window(start, gap.until()), added);
    if (before.isPresent()) {
      List<Sample> all = new ArrayList<>(hours.samples(before.get()));
      all.removeIf(one -> one.fromMillis() >= start);
      all.addAll(added);
      HistorySlice joined = HistorySlice.of(new Window(before.get().from(), gap.until()), all);
      // Reading deletes a damaged file, whose period must stay missing.
      if (joined.isValid() && Files.exists(hours.file(before.get()))) {
        slice = joined;
      }
    }
    hours.write(slice);
  }

  /**
   * Deletes what was fetched while the clock was wrong, as a slice that ends after this time shows:
   * all ten-minute summaries, but of the hourly ones only such slices.
   */
  void clearIfAfter(Resolution resolution, long millis) {
    synchronized (lock) {
      SliceFiles files = resolution == Resolution.HOUR ? hours : minutes;
      List<Window> all = files.windows();
      List<Window> late = all.stream().filter(one -> one.until() > millis).toList();
      (late.isEmpty() || resolution == Resolution.HOUR ? late : all)
          .forEach(one -> files.file(one).toFile().delete());
    }
  }

  /**
   * Returns the scales that the node sent last; none if it has sent none, or the file is damaged.
   */
  List<ReadingScale> scales() {
    try {
      return ReadingScale.decode(Bytes.copyOf(Files.readAllBytes(folder.resolve(SCALES))));
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Stores the scales of a message, if it has any. */
  void storeScales(Bytes encoded) throws IOException {
    List<ReadingScale> sent = ReadingScale.decode(encoded);
    synchronized (lock) {
      if (!sent.isEmpty() && !sent.equals(scales())) {
        create();
        AtomicFile.write(
            folder.resolve("draft"), folder.resolve(SCALES), ReadingScale.encode(sent).toArray());
      }
    }
  }

  private void create() throws IOException {
    if (!Files.isDirectory(folder)) {
      Comparator<File> newest = Comparator.comparingLong(File::lastModified).reversed();
      for (File old : nodes(folder.getParent()).sorted(newest).skip(NODES_MAX - 1).toList()) {
        for (File file : list(old).toList()) {
          Files.delete(file.toPath());
        }
        Files.delete(old.toPath());
      }
      Files.createDirectories(folder);
    }
  }

  @Override
  <T> T read(Callable<T> reader) throws IOException {
    synchronized (lock) {
      try {
        return reader.call();
      } catch (IOException | RuntimeException e) {
        throw e;
      } catch (Exception e) {
        throw new IOException(e);
      }
    }
  }

  @Override
  void forEach(Consumer<Sample> consumer) throws IOException {
    forEachSince(Long.MIN_VALUE, consumer);
  }

  /**
   * Visits the ten-minute summaries of each hour that has all of them, otherwise the hourly one.
   */
  @Override
  void forEachSince(long sinceMillis, Consumer<Sample> consumer) throws IOException {
    SliceFiles.Cursor fine = minutes.since(sinceMillis);
    SliceFiles.Cursor coarse = hours.since(sinceMillis);
    for (Optional<Sample> next = coarse.nextBefore(Long.MAX_VALUE);
        next.isPresent();
        next = coarse.nextBefore(Long.MAX_VALUE)) {
      Sample hour = next.get();
      fine.forEachBefore(hour.fromMillis(), consumer);
      List<Sample> parts = new ArrayList<>();
      fine.forEachBefore(hour.toMillis() + 1, parts::add);
      long lacking = hour.cycleCount() - parts.stream().mapToLong(Sample::cycleCount).sum();
      // A cycle may have ended while a carrier got the two kinds of summaries.
      boolean isComplete = lacking <= (parts.isEmpty() ? 0 : CYCLES_BEHIND_MAX);
      (isComplete ? parts : List.of(hour)).forEach(consumer);
    }
    fine.forEachBefore(Long.MAX_VALUE, consumer);
  }

  /** Returns when the oldest summary begins. */
  Optional<Long> firstMillis() throws IOException {
    synchronized (lock) {
      Optional<Sample> fine = minutes.since(Long.MIN_VALUE).nextBefore(Long.MAX_VALUE);
      long before = fine.map(Sample::fromMillis).orElse(Long.MAX_VALUE);
      return hours.since(Long.MIN_VALUE).nextBefore(before).or(() -> fine).map(Sample::fromMillis);
    }
  }

  /** Returns at least an hour, because the peer may check its health less often than this node. */
  @Override
  long maxCycleGapMillis(long ownMillis) {
    return Math.max(ownMillis, TimeUnit.HOURS.toMillis(1));
  }

  private static Stream<File> nodes(Path root) {
    return list(root.toFile()).filter(file -> KEY.matcher(file.getName()).matches());
  }

  private static Stream<File> list(File folder) {
    return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
  }
}
