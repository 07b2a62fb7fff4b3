package io.echofield.swarmkit.app.root;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.security.UnixPermissions;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.SpareFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Counts how often each action ran as root, in a folder that only root can change. The agent
 * enforces the same rate limits, but it may be compromised.
 */
public final class RootUsageCounter {
  /** The folder of the usage counts, relative to the file system root. */
  public static final String FOLDER = "var/lib/echofield-root";

  /**
   * Maximum number of timestamps kept per action, which is more than any limit needs within a day.
   */
  private static final int TIMESTAMPS_MAX = 1_000;

  /** Enough for that many timestamps. */
  private static final int FILE_BYTES_MAX = 16 << 10;

  private final Path folder;
  private final InstantSource clock;

  public RootUsageCounter(Path folder, InstantSource clock) {
    this.folder = folder;
    this.clock = clock;
  }

  /**
   * Records a use on disk before the action starts, so that reboots are counted too.
   *
   * @return the exceeded rate limit, if any; a refused run is not counted
   */
  Optional<Allowance> add(ActionName action, List<Allowance> limits) throws IOException {
    try (FileChannel lock = openLock()) {
      var _ = lock.lock(); // The lock is held until the channel closes.

      Path file = folder.resolve(action.text());
      List<Long> uses = readUseTimes(file);
      long now = clock.millis();
      Optional<Allowance> reached = firstReachedLimit(uses, limits, now);
      if (reached.isEmpty()) {
        uses.add(now);
        String lines =
            uses.stream()
                .skip(Math.max(0, uses.size() - TIMESTAMPS_MAX))
                .map(use -> use + "\n")
                .collect(Collectors.joining());
        AtomicFile.write(folder.resolve(".new"), file, lines.getBytes(ISO_8859_1));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      }
      return reached;
    }
  }

  /** Creates what {@link #add} needs on a full disk, as far as there is room. */
  void keepReserve() {
    try {
      openLock().close();
      new SpareFiles(folder).refill(FILE_BYTES_MAX);
    } catch (IOException e) {
      // The next request tries again.
    }
  }

  private FileChannel openLock() throws IOException {
    PrivateText.ensureFolder(folder);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
    // The lock file cannot clash with an action's name. Only root can open it, because a reader's
    // lock would block the root process.
    Path mutex = folder.resolve(".lock");
    return FileChannel.open(
        mutex, Set.of(CREATE, WRITE), UnixPermissions.creationAttributes(mutex, "rw-------"));
  }

  /**
   * Returns the rate limit that would block the action after the given delay. Needs no privileges.
   * Empty if the counts cannot be read.
   */
  public Optional<Allowance> limitReachedAfter(
      long delayMillis, ActionName action, List<Allowance> limits) {
    try {
      return firstReachedLimit(
          readUseTimes(folder.resolve(action.text())), limits, clock.millis() + delayMillis);
    } catch (IOException e) {
      return Optional.empty(); // The root process still enforces the limit when it is called.
    }
  }

  /** Returns why an action is refused. */
  public static String refusal(ActionName action, Allowance limit) {
    return FailureText.limit(action.text(), limit.text());
  }

  private static Optional<Allowance> firstReachedLimit(
      List<Long> uses, List<Allowance> limits, long millis) {
    // A clock without a battery jumps back, so an earlier use may appear to be in the future.
    return limits.stream()
        .filter(limit ->
            uses.stream().filter(use -> Math.abs(millis - use) < limit.millis()).count()
                >= limit.times())
        .findFirst();
  }

  private static List<Long> readUseTimes(Path file) throws IOException {
    List<Long> uses = new ArrayList<>();
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file, ISO_8859_1)) {
        // Skip lines that a power failure has corrupted.
        if (line.matches("[0-9]{1,18}")) {
          uses.add(Long.parseLong(line));
        }
      }
    }
    return uses;
  }
}
