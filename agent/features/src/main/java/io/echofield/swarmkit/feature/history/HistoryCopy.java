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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the summaries that another node has sent, in a folder named by its key ID.
 *
 * <p>Each excerpt is written atomically to a file {@code part-FROM-UNTIL}, so the file names show
 * which periods are covered, even after a crash. Empty {@code away-FROM-UNTIL} files record when
 * the node was unreachable, and a {@code wanted} file marks a pending fetch. Thread-safe.
 */
public final class HistoryCopy extends SampleStore {
  /** Maximum size of one node's history. The oldest excerpts are deleted first. */
  static final int BYTES_MAX = 1 << 20;

  static final int PARTS_MAX = 500;
  static final int ABSENCES_MAX = 32;

  /** Maximum number of nodes whose history is stored. The least recently updated one is evicted. */
  static final int NODES_MAX = 100;

  private static final String PART_PREFIX = "part";
  private static final String AWAY_PREFIX = "away";
  private static final String PENDING_MARKER = "wanted";
  private static final Pattern NAME = Pattern.compile("([a-z]+)-([0-9]{1,16})-([0-9]{1,16})");
  private static final Pattern KEY = Pattern.compile("[0-9a-f]{12}");

  private final Path folder;
  private final Object lock;

  /** Creates the copy for one node. All copies in {@code root} must share {@code lock}. */
  HistoryCopy(Path root, Author peer, Object lock) {
    this.folder = root.resolve(peer.bytes().hex());
    this.lock = lock;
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
      Files.write(file(AWAY_PREFIX, away), new byte[0]);
      List<Window> all = windows(AWAY_PREFIX);
      for (Window old : all.subList(0, Math.max(0, all.size() - ABSENCES_MAX))) {
        Files.delete(file(AWAY_PREFIX, old));
      }
    }
  }

  void clearPending() throws IOException {
    Files.deleteIfExists(folder.resolve(PENDING_MARKER));
  }

  /** Returns when the node was out of contact, oldest first. */
  List<Window> absences() {
    return windows(AWAY_PREFIX);
  }

  /** Returns the parts of a period about which the node has sent nothing, oldest first. */
  List<Window> missing(Window period) {
    List<Window> missing = new ArrayList<>();
    long known = period.from();
    for (Window part : windows(PART_PREFIX)) {
      if (part.from() > known && part.from() < period.until()) {
        missing.add(new Window(known, part.from()));
      }
      known = part.from() < period.until() ? Math.max(known, part.until()) : known;
    }
    if (known < period.until()) {
      missing.add(new Window(known, period.until()));
    }
    return missing;
  }

  /** Stores an excerpt, replacing any excerpts that it covers. */
  void add(HistorySlice excerpt) throws IOException {
    synchronized (lock) {
      create();
      try (AtomicFile draft = new AtomicFile(folder.resolve("draft"))) {
        draft.out().write(excerpt.summaries().toArray());
        draft.commitWithoutFolderSync(file(PART_PREFIX, excerpt.window()));
      }
      List<Window> parts = windows(PART_PREFIX);
      long bytes = 0;
      int count = 0;
      for (int i = parts.size() - 1; i >= 0; i--) {
        Window part = parts.get(i);
        boolean replaced = excerpt.window().contains(part) && !part.equals(excerpt.window());
        bytes += replaced ? 0 : Files.size(file(PART_PREFIX, part));
        if (replaced || ++count > PARTS_MAX || bytes > BYTES_MAX) {
          Files.delete(file(PART_PREFIX, part));
        }
      }
    }
  }

  /**
   * Deletes all excerpts if one ends after this time: they were fetched while the clock was wrong.
   */
  void clearIfAfter(long millis) {
    synchronized (lock) {
      List<Window> parts = windows(PART_PREFIX);
      if (parts.stream().anyMatch(part -> part.until() > millis)) {
        parts.forEach(part -> file(PART_PREFIX, part).toFile().delete());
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

  /**
   * Visits all samples. Where two excerpts overlap, the later one wins, because the earlier one may
   * end in an incomplete summary.
   */
  @Override
  void forEach(Consumer<Sample> consumer) throws IOException {
    forEachSince(Long.MIN_VALUE, consumer);
  }

  @Override
  void forEachSince(long sinceMillis, Consumer<Sample> consumer) throws IOException {
    List<Window> parts =
        windows(PART_PREFIX).stream()
            .filter(part -> part.until() + TimeUnit.HOURS.toMillis(1) > sinceMillis)
            .toList();
    for (int i = 0; i < parts.size(); i++) {
      long next = i + 1 < parts.size() ? parts.get(i + 1).from() : Long.MAX_VALUE;
      samples(parts.get(i)).stream().filter(sample -> sample.fromMillis() < next).forEach(consumer);
    }
  }

  /** Returns when the oldest summary begins. */
  Optional<Long> firstMillis() throws IOException {
    synchronized (lock) {
      for (Window part : windows(PART_PREFIX)) {
        Optional<Long> first = samples(part).stream().findFirst().map(Sample::fromMillis);
        if (first.isPresent()) {
          return first;
        }
      }
      return Optional.empty();
    }
  }

  /** Reads an excerpt's samples. Deletes a damaged file, so that its period is fetched again. */
  private List<Sample> samples(Window part) throws IOException {
    Path file = file(PART_PREFIX, part);
    boolean small = Files.size(file) <= HistoryMessenger.SUMMARIES_BYTES_MAX;
    HistorySlice excerpt =
        new HistorySlice(part, small ? Bytes.copyOf(Files.readAllBytes(file)) : Bytes.EMPTY);
    try {
      return excerpt.samples();
    } catch (IOException e) {
      Files.delete(file);
      return List.of();
    }
  }

  /** Returns at least an hour, because the peer may check its health less often than this node. */
  @Override
  long maxCycleGapMillis(long ownMillis) {
    return Math.max(ownMillis, TimeUnit.HOURS.toMillis(1));
  }

  private Path file(String kind, Window window) {
    return folder.resolve(kind + "-" + window.from() + "-" + window.until());
  }

  private List<Window> windows(String kind) {
    synchronized (lock) {
      return list(folder.toFile())
          .map(file -> NAME.matcher(file.getName()))
          .filter(Matcher::matches)
          .filter(name -> name.group(1).equals(kind))
          .map(name -> new Window(Long.parseLong(name.group(2)), Long.parseLong(name.group(3))))
          .sorted(Comparator.comparingLong(Window::from).thenComparingLong(Window::until))
          .toList();
    }
  }

  private static Stream<File> nodes(Path root) {
    return list(root.toFile()).filter(file -> KEY.matcher(file.getName()).matches());
  }

  private static Stream<File> list(File folder) {
    return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
  }
}
