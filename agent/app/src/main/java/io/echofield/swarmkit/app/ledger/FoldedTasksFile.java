package io.echofield.swarmkit.app.ledger;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.echofield.swarmkit.app.CoreModule;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the computed task states of a large ledger in a file, so that the next process need not
 * compute all of them before it can list tasks. A missing, old, damaged or unwritable file only
 * costs time.
 */
public final class FoldedTasksFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FoldedTasksFile.class);
  private static final long LOOK_SECONDS = 10;

  /** Time limit for one save. Tasks computed in this time are not computed again. */
  private static final long SAVE_MILLIS_MAX = 5_000;

  /** A stopping node does not compute more tasks than this for the file; they take some 0.2 s. */
  private static final long CLOSE_TASKS_MAX = 5_000;

  /** With fewer new entries than this the file is not rewritten: they take 0.1 s to compute. */
  private static final long ENTRIES_MIN = 1_000;

  /**
   * While the node runs, also at least this fraction of the ledger must be new: the file has some
   * megabytes.
   */
  private static final long PART_MIN = 20;

  /** A larger file was not written by a node. */
  private static final long FILE_BYTES_MAX = 32L << 20;

  /** Disk space that is left to the store. */
  private static final long FREE_BYTES_MIN = 256L << 20;

  // fixed
  private final NodeDriver driver;
  private final Path file;
  private final ScheduledExecutorService thread = Daemons.timer("folded-tasks");

  /** The last arrival that the file includes. */
  private volatile long savedArrivals;

  /** With another standing, the next process would refuse the file. */
  private volatile long savedStanding;

  /** Does nothing yet. */
  public FoldedTasksFile(NodeDriver driver, Path file) {
    this.driver = driver;
    this.file = file;
  }

  /** Loads the file before the node starts, so that the node uses it before anything else. */
  public void recall() {
    Optional<ByteBuffer> memory = read();
    if (memory.isPresent()) {
      Future<Long> unused = driver.query(node -> recall(node, memory.get()));
    }
  }

  private long recall(SwarmNode node, ByteBuffer memory) {
    savedArrivals = node.ledger().recall(memory);
    savedStanding = node.ledger().standing();
    LOG.debug("folded-tasks=recalled arrivals={}", savedArrivals);
    return savedArrivals;
  }

  /** Updates the file from now on, while the node runs. */
  public void start() {
    Future<?> unused =
        thread.scheduleWithFixedDelay(
            () -> save(PART_MIN, Long.MAX_VALUE), LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  /** Writes the file a last time before the node stops, if that is useful and quick. */
  @Override
  public void close() {
    thread.shutdownNow();
    save(Long.MAX_VALUE, CLOSE_TASKS_MAX);
  }

  /**
   * Computes changed tasks in small steps, and writes the file if it is old. Synchronised: {@link
   * #close} does not wait for the thread.
   *
   * @param tasksMax does nothing if more tasks have to be computed
   */
  private synchronized void save(long part, long tasksMax) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SAVE_MILLIS_MAX);
    try {
      if (ask(node -> !isOld(node.ledger(), part) || node.ledger().hashCost() > tasksMax, end)) {
        return;
      }
      boolean done = false;
      while (!done) {
        done = ask(node -> node.ledger().listNext(), end);
      }
      if (hasRoom()) {
        Folded folded = ask(Folded::of, end);
        write(folded.memory());
        savedArrivals = folded.arrivals();
        savedStanding = folded.standing();
      }
    } catch (IOException | ExecutionException | TimeoutException e) {
      LOG.debug("folded-tasks=not-kept reason=\"{}\"", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean hasRoom() throws IOException {
    return Files.getFileStore(file.getParent()).getUsableSpace() > FREE_BYTES_MIN;
  }

  private <T> T ask(Function<SwarmNode, T> question, long end)
      throws ExecutionException, TimeoutException, InterruptedException {
    return driver.query(question).get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  private boolean isOld(Ledger ledger, long part) {
    long fresh = ledger.arrivals() - (ledger.standing() == savedStanding ? savedArrivals : 0);
    long enough = Math.min(ledger.arrivals() / part, Ledger.RECALL_ENTRIES_MAX / 2);
    return fresh >= Math.max(ENTRIES_MIN, enough);
  }

  /** The computed task states up to an arrival. */
  private record Folded(long arrivals, long standing, ByteBuffer memory) {
    static Folded of(SwarmNode node) {
      // A few tasks may have changed since the last step.
      boolean unused = node.ledger().listNext();
      return new Folded(
          node.ledger().arrivals(), node.ledger().standing(), node.ledger().remember());
    }
  }

  private void write(ByteBuffer memory) throws IOException {
    Path written = file.resolveSibling(file.getFileName() + ".new");
    try {
      ByteBuffer checksum = ByteBuffer.allocate(Long.BYTES).putLong(checksum(memory)).flip();
      try (FileChannel channel = FileChannel.open(written, CREATE, TRUNCATE_EXISTING, WRITE)) {
        for (ByteBuffer part : List.of(memory, checksum)) {
          while (part.hasRemaining()) {
            channel.write(part);
          }
        }
      }
      Files.move(
          written, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      Files.deleteIfExists(written);
      throw e;
    }
  }

  private Optional<ByteBuffer> read() {
    try {
      boolean small = Files.size(file) <= FILE_BYTES_MAX;
      ByteBuffer sealed = ByteBuffer.wrap(small ? Files.readAllBytes(file) : new byte[0]);
      int length = sealed.limit() - Long.BYTES;
      if (length > 0 && sealed.getLong(length) == checksum(sealed.limit(length))) {
        return Optional.of(sealed);
      }
      LOG.debug("folded-tasks=not-read reason=\"damaged, or of another version\"");
    } catch (NoSuchFileException e) {
      // a new node, or one with few tasks
    } catch (IOException e) {
      LOG.debug("folded-tasks=not-read reason=\"{}\"", e.toString());
    }
    return Optional.empty();
  }

  /** Includes the version: another one may compute differently. */
  private static long checksum(ByteBuffer memory) {
    CRC32 checksum = new CRC32();
    checksum.update(CoreModule.version().getBytes(StandardCharsets.UTF_8));
    checksum.update(memory.duplicate());
    return checksum.getValue();
  }
}
