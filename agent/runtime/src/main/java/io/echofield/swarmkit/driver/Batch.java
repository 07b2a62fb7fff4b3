package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.node.event.Write;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the outcomes of events, and any failures, until the next commit. Confined to the driver
 * thread.
 */
final class Batch {
  /** Maximum number of writes per batch; reaching it forces a commit. */
  static final int WRITES_MAX = 1_000;

  /** Maximum size of a batch's writes; reaching it forces a commit. */
  static final long BYTES_MAX = 1 << 20;

  // pending writes, and the effects that follow once they are durable
  private final List<Write> writes = new ArrayList<>();
  private long bytes;
  private Optional<Continuity> continuity = Optional.empty();
  private final List<Send> sends = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();
  // callbacks that run even if the commit fails
  private final List<Runnable> callbacks = new ArrayList<>();
  // failures that require a rebuild of the core
  private Optional<UncheckedIOException> readFailure = Optional.empty();
  private long refusedBytes;

  void add(Outcome outcome, long outcomeBytes) {
    writes.addAll(outcome.writes());
    bytes += outcomeBytes;
    continuity = outcome.continuity().or(() -> continuity);
    sends.addAll(outcome.sends());
    replies.addAll(outcome.replies());
    jobs.addAll(outcome.jobs());
  }

  void addCallback(Runnable callback) {
    callbacks.add(callback);
  }

  /**
   * Aborts the batch because the disk failed while the core was reading. Later outcomes are
   * ignored.
   */
  void abort(UncheckedIOException cause) {
    readFailure = readFailure.or(() -> Optional.of(cause));
  }

  /** Returns the first cause given to {@link #abort}. */
  Optional<UncheckedIOException> readFailure() {
    return readFailure;
  }

  /**
   * Records that an event caused more writes than fit into one commit. Earlier events are still
   * committed.
   */
  void refuse(long outcomeBytes) {
    refusedBytes = outcomeBytes;
  }

  /** Returns the size given to {@link #refuse}; 0 if there was none. */
  long refusedBytes() {
    return refusedBytes;
  }

  /** Whether the core must be rebuilt, so that nothing more can be added. */
  boolean needsRebuild() {
    return readFailure.isPresent() || refusedBytes > 0;
  }

  boolean isFull() {
    return writes.size() >= WRITES_MAX || bytes >= BYTES_MAX;
  }

  List<Write> writes() {
    return writes;
  }

  /** Clears the pending writes. Call when they are durable. */
  void clearWrites() {
    writes.clear();
    bytes = 0;
  }

  /** Removes and returns the newest continuity record. */
  Optional<Continuity> takeContinuity() {
    Optional<Continuity> taken = continuity;
    continuity = Optional.empty();
    return taken;
  }

  List<Send> takeSends() {
    return drain(sends);
  }

  List<Reply> takeReplies() {
    return drain(replies);
  }

  List<Job> takeJobs() {
    return drain(jobs);
  }

  List<Runnable> takeCallbacks() {
    return drain(callbacks);
  }

  private static <T> List<T> drain(List<T> all) {
    List<T> taken = List.copyOf(all);
    all.clear();
    return taken;
  }

  /** Discards everything except the callbacks added with {@link #addCallback}. */
  void rollBack() {
    clearWrites();
    continuity = Optional.empty();
    sends.clear();
    replies.clear();
    jobs.clear();
    readFailure = Optional.empty();
    refusedBytes = 0;
  }
}
