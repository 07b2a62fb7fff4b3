package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files {@code PREFIX-FROM-UNTIL} of a folder. Their names show which periods are covered, even
 * after a crash. Not thread-safe.
 */
final class SliceFiles {
  private static final Pattern NAME = Pattern.compile("([a-z]+)-([0-9]{1,16})-([0-9]{1,16})");

  private final Path folder;
  private final String prefix;

  SliceFiles(Path folder, String prefix) {
    this.folder = folder;
    this.prefix = prefix;
  }

  Path file(Window window) {
    return folder.resolve(prefix + "-" + window.from() + "-" + window.until());
  }

  /** Returns the periods of the files, oldest first. */
  List<Window> windows() {
    return Stream.ofNullable(folder.toFile().list())
        .flatMap(Stream::of)
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .filter(name -> name.group(1).equals(prefix))
        .map(name -> new Window(Long.parseLong(name.group(2)), Long.parseLong(name.group(3))))
        .sorted(Comparator.comparingLong(Window::from).thenComparingLong(Window::until))
        .toList();
  }

  /** Returns the parts of a period that no file covers, oldest first. */
  List<Window> missing(Window period) {
    return period.without(windows());
  }

  /** Writes a slice atomically, and deletes the files that it covers. */
  void write(HistorySlice slice) throws IOException {
    try (AtomicFile draft = new AtomicFile(folder.resolve("draft"))) {
      draft.out().write(slice.summaries().toArray());
      draft.commitWithoutFolderSync(file(slice.window()));
    }
    for (Window other : windows()) {
      if (slice.window().contains(other) && !other.equals(slice.window())) {
        Files.delete(file(other));
      }
    }
  }

  /** Deletes the oldest files until the rest is within both limits. */
  void shrink(long bytesMax, int filesMax) throws IOException {
    List<Window> all = windows();
    long bytes = 0;
    for (int i = all.size() - 1; i >= 0; i--) {
      bytes += Files.size(file(all.get(i)));
      if (all.size() - i > filesMax || bytes > bytesMax) {
        Files.delete(file(all.get(i)));
      }
    }
  }

  /** Reads a file's samples. Deletes a damaged file, so that its period is fetched again. */
  List<Sample> samples(Window window) throws IOException {
    Path file = file(window);
    boolean small = Files.size(file) <= HistoryMessenger.SUMMARIES_BYTES_MAX;
    HistorySlice slice =
        new HistorySlice(window, small ? Bytes.copyOf(Files.readAllBytes(file)) : Bytes.EMPTY);
    try {
      return slice.samples();
    } catch (IOException e) {
      Files.delete(file);
      return List.of();
    }
  }

  /** Returns a cursor over all samples. It may skip those that end before the given time. */
  Cursor since(long sinceMillis) {
    return new Cursor(
        windows().stream()
            .filter(one -> one.until() + TimeUnit.HOURS.toMillis(1) > sinceMillis)
            .toList());
  }

  /**
   * Reads samples in time order, one file at a time. Where two files overlap, the later one wins,
   * because the earlier one may end in an incomplete summary.
   */
  final class Cursor {
    private final Deque<Window> unread;
    private final Deque<Sample> buffered = new ArrayDeque<>();

    private Cursor(List<Window> windows) {
      this.unread = new ArrayDeque<>(windows);
    }

    /** Returns the next sample, if it begins before the given time. */
    Optional<Sample> nextBefore(long millis) throws IOException {
      while (buffered.isEmpty() && !unread.isEmpty()) {
        List<Sample> samples = samples(unread.remove());
        long next = unread.isEmpty() ? Long.MAX_VALUE : unread.element().from();
        samples.stream().filter(sample -> sample.fromMillis() < next).forEach(buffered::add);
      }
      return buffered.isEmpty() || buffered.element().fromMillis() >= millis
          ? Optional.empty()
          : Optional.of(buffered.remove());
    }

    /** Passes on the next samples that begin before the given time. */
    void forEachBefore(long millis, Consumer<Sample> consumer) throws IOException {
      for (Optional<Sample> next = nextBefore(millis);
          next.isPresent();
          next = nextBefore(millis)) {
        consumer.accept(next.get());
      }
    }
  }
}
