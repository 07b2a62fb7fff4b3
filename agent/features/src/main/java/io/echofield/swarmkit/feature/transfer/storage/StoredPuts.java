package io.echofield.swarmkit.feature.transfer.storage;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the latest put stored at each path, so that an earlier put cannot overwrite it (Y-7). The
 * ledger is not enough, because it deletes finished tasks. Not thread-safe.
 */
public final class StoredPuts {
  /** Maximum number of paths. The least recently written one is evicted. */
  private static final int PATHS_MAX = 10_000;

  /**
   * Maximum time by which a stamp may be in the future. A later one comes from a wrong clock (H-2).
   */
  private static final long AHEAD_MILLIS_MAX = 600_000;

  private static final Pattern LINE =
      Pattern.compile("([0-9]{1,15}) (\\w+) ([0-9]{1,18}) (\\w+) (/[^\t]*)\t");

  private static final String FILE = "stored-puts";

  private final FileTrees disk;
  private final Path dataDir;
  private Map<String, Stamp> stampByPath = BoundedMap.fifo(PATHS_MAX);

  /** Number of lines in the file; -1 until it is loaded. */
  private int lineCount = -1;

  /** Whether the file's name is known to be durable. A killed process may not have synced it. */
  private boolean nameSynced;

  /**
   * Orders puts by the time and log position of their entries. {@code task} is the task ID shown to
   * users.
   */
  public record Stamp(long time, String log, long seq, String task) {
    public static Stamp of(Entry create, String task) {
      String log = create.author() + "_" + Integer.toHexString(create.log().epoch());
      return new Stamp(create.hlc().bits(), log, create.seq(), task);
    }

    /**
     * Whether this put was ordered later. Compares sequence numbers within a log, and times between
     * logs.
     */
    public boolean isAfter(Stamp other) {
      if (log.equals(other.log)) {
        return seq > other.seq;
      }
      return time == other.time ? log.compareTo(other.log) > 0 : time > other.time;
    }

    private boolean isAhead() {
      return time > HybridTime.ofWall(System.currentTimeMillis() + AHEAD_MILLIS_MAX).bits();
    }
  }

  public StoredPuts(Path dataDir) {
    this(FileTrees.REAL, dataDir);
  }

  public StoredPuts(FileTrees disk, Path dataDir) {
    this.disk = disk;
    this.dataDir = dataDir;
  }

  /**
   * Returns the put stored at a path if it is newer than the given put. A stored put dated in the
   * future does not block correctly dated puts from other logs.
   */
  public Optional<Stamp> findLater(String path, Stamp put) throws IOException {
    load();
    return Optional.ofNullable(stampByPath.get(path))
        .filter(stored -> stored.isAfter(put))
        .filter(stored -> stored.log.equals(put.log) || !stored.isAhead() || put.isAhead());
  }

  /** Whether this put or a later one is recorded for a path. */
  public boolean covers(String path, Stamp put) throws IOException {
    return findLater(path, put).isPresent() || put.equals(stampByPath.get(path));
  }

  /** Records a stored put, blocking until the record is durable. */
  public void add(String path, Stamp put) throws IOException {
    load();
    remember(path, put);
    try (FileTree tree = disk.open(dataDir)) {
      if (lineCount++ == 0 || lineCount > 2 * stampByPath.size()) {
        nameSynced = false;
        tree.replace(FILE + ".new", FILE, lines(stampByPath));
        lineCount = stampByPath.size();
      } else {
        try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
          file.write(file.size(), lines(Map.of(path, put)));
          file.sync();
        }
        if (!nameSynced) {
          tree.syncFolder("");
        }
      }
      nameSynced = true;
    }
  }

  private static Bytes lines(Map<String, Stamp> stamps) {
    StringBuilder text = new StringBuilder();
    stamps.forEach((path, put) -> text.append(line(path, put)));
    return Bytes.copyOf(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Formats a record. A line torn by a power cut lacks its final tab, and the leading newline
   * separates it from the next.
   */
  private static String line(String path, Stamp put) {
    return "\n" + put.time + " " + put.log + " " + put.seq + " " + put.task + " " + path + "\t";
  }

  private void load() throws IOException {
    if (lineCount < 0) {
      byte[] bytes;
      try (FileTree tree = disk.open(dataDir)) {
        bytes = tree.readAll(FILE).orElse(Bytes.EMPTY).toArray();
      }
      lineCount = 0;
      new String(bytes, StandardCharsets.UTF_8).lines().map(LINE::matcher).forEach(this::parseLine);
    }
  }

  private void parseLine(Matcher line) {
    // A power cut can leave zeros in place of the next record's newline.
    if (line.lookingAt()) {
      lineCount++;
      long time = Long.parseLong(line.group(1));
      long seq = Long.parseLong(line.group(3));
      remember(line.group(5), new Stamp(time, line.group(2), seq, line.group(4)));
    }
  }

  private void remember(String path, Stamp put) {
    stampByPath.remove(path);
    stampByPath.put(path, put);
  }

  /** Frees the memory until the next put. */
  public void unload() {
    stampByPath = BoundedMap.fifo(PATHS_MAX);
    lineCount = -1;
  }
}
