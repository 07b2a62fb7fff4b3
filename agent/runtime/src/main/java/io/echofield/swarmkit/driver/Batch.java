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
  /** Number of writes that causes a commit, even if more events wait. */
  static final int WRITES_MAX = 1_000;

  /** Bytes of writes that cause a commit, even if more events wait. */
  static final long BYTES_MAX = 1 << 20;

  // pending writes, and the effects that follow once they are durable
  private final List<Write> writes = new ArrayList<>();
  private long bytes;
  private Optional<Continuity> kept = Optional.empty();
  private final List<Send> sends = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();
  // callbacks that run even if the commit fails
  private final List<Runnable> lasts = new ArrayList<>();
  // failures that require a rebuild of the core
  private Optional<UncheckedIOException> unread = Optional.empty();
  private long refusedBytes;

  void add(Outcome outcome, long outcomeBytes) {
    writes.addAll(outcome.writes());
    bytes += outcomeBytes;
    kept = outcome.continuity().or(() -> kept);
    sends.addAll(outcome.sends());
    replies.addAll(outcome.replies());
    jobs.addAll(outcome.jobs());
  }

  void last(Runnable last) {
    lasts.add(last);
  }

  /**
   * Aborts the batch because the disk failed while the core was reading. Later outcomes are
   * ignored.
   */
  void breakOff(UncheckedIOException cause) {
    unread = unread.or(() -> Optional.of(cause));
  }

  /** Returns the first cause given to {@link #breakOff}. */
  Optional<UncheckedIOException> broken() {
    return unread;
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
  boolean isOver() {
    return unread.isPresent() || refusedBytes > 0;
  }

  boolean full() {
    return writes.size() >= WRITES_MAX || bytes >= BYTES_MAX;
  }

  List<Write> writes() {
    return writes;
  }

  /** Clears the pending writes. Call when they are durable. */
  void written() {
    writes.clear();
    bytes = 0;
  }

  /** Removes and returns the newest continuity record. */
  Optional<Continuity> takeKept() {
    Optional<Continuity> taken = kept;
    kept = Optional.empty();
    return taken;
  }

  List<Send> takeSends() {
    return take(sends);
  }

  List<Reply> takeReplies() {
    return take(replies);
  }

  List<Job> takeJobs() {
    return take(jobs);
  }

  List<Runnable> takeLasts() {
    return take(lasts);
  }

  private static <T> List<T> take(List<T> all) {
    List<T> taken = List.copyOf(all);
    all.clear();
    return taken;
  }

  /** Discards everything except the callbacks added with {@link #last}. */
  void rollBack() {
    written();
    kept = Optional.empty();
    sends.clear();
    replies.clear();
    jobs.clear();
    unread = Optional.empty();
    refusedBytes = 0;
  }
}
