package io.echofield.swarmkit.feature.collect.files.station;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTree.Stat;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Delivered;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.setting.NameFilter;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Follows each file of a source from its appearance to its deletion. Not thread-safe.
 *
 * <p>Each stage has a queue, which may hold stale paths: the record in the index is authoritative.
 * Errors of single files are reported as faults; errors of the source's own state are thrown as
 * {@link UncheckedIOException}.
 */
final class FileTracker implements Closeable {
  /** A file that keeps changing is sent anyway after this multiple of the settle time. */
  private static final int GROWING_SETTLE_TIMES = 4;

  /**
   * Rate limit for rehashing. Each new file version is hashed in full, so it is delayed in
   * proportion to the size already delivered.
   */
  private static final int REHASHED_BYTES_PER_MILLI = 2_000;

  private static final int SWEEPS_PER_DELAY = 10;
  private static final long RETRY_MILLIS_MIN = 10_000;
  private static final long RETRY_MILLIS_MAX = 3_600_000;

  /** Backoff added per failed file, so that retries slow down when many files fail. */
  private static final long RETRY_MILLIS_PER_FILE = 50;

  /** Longest backoff of a file that could not be sent. Each attempt costs its traffic again. */
  private static final long RESEND_MILLIS_MAX = 6 * 3_600_000;

  private static final int CHANGES_TOLERATED = 2;

  private final FolderSetting source;
  private final NameFilter filter;
  private final FileTree folder;
  private final FileTree state;
  private final FileIndex index;
  private final LongSupplier clock;
  private final RandomGenerator random;

  /** The last piece for which the receiver has signed. No file of a later one is deleted. */
  private long confirmedPiece;

  private long producedMillis;
  private long readyCount;
  private String readError = "";
  private String deleteError = "";
  private String sendError = "";
  private long undeletableSinceMillis;
  private long deleteRetryMillis;

  // Replaced by reset().
  private int generation;
  private FileTally tally;
  private DueQueue settling;
  private PathQueue ready;
  private DueQueue aging;
  private DueQueue undeletable;
  private boolean indexFull;
  private boolean marking;

  /**
   * A file that is ready to be sent.
   *
   * @param settled false if it is still changing
   * @param mayFail whether it is still changing, or sending it has failed before
   */
  record Candidate(String path, Stat stat, Delivered delivered, boolean settled, boolean mayFail) {}

  FileTracker(
      FolderSetting source,
      FileTree folder,
      FileTree state,
      LongSupplier clock,
      RandomGenerator random)
      throws IOException {
    this.source = source;
    this.filter = new NameFilter(source);
    this.folder = folder;
    this.state = state;
    this.clock = clock;
    this.random = random;
    createQueues();
    this.index = new FileIndex(state);
  }

  private void createQueues() throws IOException {
    PathQueue.deleteAll(state);
    generation = random.nextInt() | 1;
    tally = new FileTally();
    settling = new DueQueue(state, "settling", source.settleMillis() / SWEEPS_PER_DELAY);
    ready = new PathQueue(state, "ready");
    aging =
        new DueQueue(
            state,
            "aging",
            source.deletion().map(Deletion::dueMillis).orElse(0L) / SWEEPS_PER_DELAY);
    undeletable = new DueQueue(state, "undeletable", RETRY_MILLIS_MIN);
  }

  /** Empties all queues. A scan of the folder must follow. */
  void reset() throws IOException {
    createQueues();
    indexFull = false;
    index.retryGrowth();
  }

  /**
   * Durably discards the delivery records of all pieces after the given piece. The caller must then
   * rescan the folder.
   */
  void rewindTo(long piece) throws IOException {
    index.retain(file -> file.delivered().piece() <= piece);
    reset();
  }

  /**
   * As {@link #rewindTo}, but files with unconfirmed data keep their age.
   *
   * @param fixedSinceMillis since when the data in fixed pieces has waited
   */
  void resendAfter(long piece, long fixedSinceMillis) throws IOException {
    index.update(
        file ->
            file.delivered().piece() > piece
                && (!isConfirmed(file.delivered()) || file.stage().hasUndeliveredData()),
        file -> file.undeliveredSince(fixedSinceMillis).withFailures(0));
    rewindTo(piece);
  }

  /** Runs a scan and, if it returns true, forgets the files that it did not find. */
  void purge(BooleanSupplier scan) throws IOException {
    reset();
    marking = true;
    boolean complete = scan.getAsBoolean();
    marking = false;
    if (complete) {
      index.retain(file -> file.generation() == generation);
    }
  }

  /** Records the present attributes of a path, and returns whether it is a file of this source. */
  @CanIgnoreReturnValue
  boolean observe(String path, Optional<Stat> stat) {
    TrackedFile known = index.get(path);
    if (stat.filter(Stat::isFile).isEmpty() || !filter.includesFile(TreePaths.name(path))) {
      forget(path, known);
      return false;
    }
    Stage stage = stageOf(known);
    TrackedFile file = known.observed(stat.get(), clock.getAsLong());
    if (file.fingerprint() != known.fingerprint()) {
      producedMillis = clock.getAsLong();
    } else if (stage != Stage.IDLE) {
      return true;
    }
    if (stage.hasUndeliveredData()) {
      store(path, known, file, stage);
    } else {
      enqueue(path, known, file);
    }
    return true;
  }

  /** Adds an unqueued file to the queue for its current state. */
  private void enqueue(String path, TrackedFile old, TrackedFile file) {
    if (!file.isDelivered()) {
      if (store(path, old, file, Stage.SETTLING)) {
        settling.add(path, sendMillis(file));
      }
    } else if (source.deletion().map(Deletion::dueMillis).isPresent()
        && isConfirmed(file.delivered())) {
      store(path, old, file, Stage.AGING);
      aging.add(path, file.changedMillis() + source.deletion().map(Deletion::dueMillis).get());
    } else if (marking
        || old.stage() != Stage.IDLE
        || !old.isDelivered()
        || !old.delivered().equals(file.delivered())) {
      store(path, old, file, Stage.IDLE);
    }
  }

  private long sendMillis(TrackedFile file) {
    long settled = file.changedMillis() + source.settleMillis();
    long overdue = file.waitingSinceMillis() + GROWING_SETTLE_TIMES * source.settleMillis();
    long affordable =
        file.waitingSinceMillis() + file.delivered().size() / REHASHED_BYTES_PER_MILLI;
    return Math.max(affordable, Math.min(settled, overdue));
  }

  /** Moves files that have stopped changing to the ready queue. */
  void settle() {
    settling.sweep(clock.getAsLong(), this::settle);
  }

  private void settle(String path) {
    TrackedFile known = index.get(path);
    if (stageOf(known).hasUndeliveredData() && stageOf(known) != Stage.READY) {
      checkReady(path, known)
          .ifPresent(
              file -> {
                ready.add(new PathQueue.Item(file.path(), 0));
                readyCount++;
              });
    }
  }

  /** Returns a file if it can be sent now. Otherwise it is forgotten, or checked again later. */
  private Optional<Candidate> checkReady(String path, TrackedFile known) {
    try {
      Optional<Stat> stat = folder.stat(path).filter(Stat::isFile);
      if (stat.isEmpty()) {
        forget(path, known);
        return Optional.empty();
      }
      long now = clock.getAsLong();
      TrackedFile file = known.observed(stat.get(), now);
      boolean isRetry = known.stage() == Stage.UNSENDABLE;
      if (now < sendMillis(file) && !isRetry) {
        enqueue(path, known, file);
        return Optional.empty();
      }
      if (known.stage() != Stage.READY) {
        // Open the file to detect missing permissions even while the receiver is unreachable.
        folder.openToRead(path).close();
      }
      store(path, known, file, isRetry ? Stage.UNSENDABLE : Stage.READY);
      boolean settled = now >= file.changedMillis() + source.settleMillis();
      return Optional.of(
          new Candidate(
              path, stat.get(), file.delivered(), settled, !settled || file.failures() > 0));
    } catch (IOException e) {
      markUnreadable(path, e, 0);
      return Optional.empty();
    }
  }

  /** Returns the file that has been ready for the longest time, without removing it. */
  Optional<Candidate> peekReady() {
    for (; ready.peek().isPresent(); ready.remove()) {
      String path = ready.peek().orElseThrow().path();
      TrackedFile known = index.get(path);
      Optional<Candidate> candidate =
          stageOf(known) == Stage.READY || stageOf(known) == Stage.UNSENDABLE
              ? checkReady(path, known)
              : Optional.empty();
      if (candidate.isPresent()) {
        return candidate;
      }
    }
    return Optional.empty();
  }

  /**
   * Removes the file that {@link #peekReady} has returned. The caller must report the outcome of
   * the delivery.
   */
  void takeReady() {
    ready.remove();
  }

  /** Returns how often a file has become ready. */
  long readyCount() {
    return readyCount;
  }

  boolean hasReady() {
    return ready.size() > 0;
  }

  /** Retries a file later. The more bytes an attempt may read before it fails, the later. */
  void markUnreadable(String path, IOException error, long attemptBytes) {
    TrackedFile known = index.get(path);
    store(path, known, known, Stage.UNREADABLE);
    readError = SourceFaults.detail(path, error);
    long pause =
        RETRY_MILLIS_MIN
            + RETRY_MILLIS_PER_FILE * tally.count(Stage.UNREADABLE)
            + attemptBytes / REHASHED_BYTES_PER_MILLI;
    settling.add(path, clock.getAsLong() + Math.min(RETRY_MILLIS_MAX, pause));
  }

  /**
   * Records a file version as delivered after a signed receipt, or as being in a fixed piece. The
   * record is durable after {@link #sync}.
   */
  void markDelivered(String path, Delivered version) {
    TrackedFile known = index.get(path);
    long now = clock.getAsLong();
    enqueue(
        path,
        known,
        new TrackedFile(
            Stage.IDLE,
            generation,
            known.fingerprint(),
            known.size(),
            Math.min(now, known.changedMillis()),
            now,
            isConfirmed(version) ? 0 : known.failures(),
            version));
  }

  void setConfirmedPiece(long number) {
    confirmedPiece = number;
  }

  private boolean isConfirmed(Delivered version) {
    return version.piece() <= confirmedPiece;
  }

  /** Lets a file of a fixed piece be deleted, after {@link #setConfirmedPiece}. */
  void markConfirmed(String path, long piece) {
    TrackedFile known = index.get(path);
    if (known.delivered().piece() == piece && stageOf(known) == Stage.IDLE) {
      TrackedFile file = known.withFailures(0).withStage(Stage.IDLE, generation);
      store(path, known, file, Stage.IDLE);
      enqueue(path, file, file);
    }
  }

  /**
   * Sends a whole file again because the receiver has moved past a fixed piece without it, unless a
   * later version does not depend on that.
   */
  void markMissed(FileSegment version, long piece, long waitingSinceMillis, boolean refused) {
    String path = version.getPath();
    TrackedFile known = index.get(path);
    Delivered last = known.delivered();
    if (last.piece() == piece || (last.piece() > piece && last.size() > version.getSize())) {
      TrackedFile file = known.undeliveredSince(waitingSinceMillis);
      store(path, known, known.isDelivered() ? file : file.withFailure(), Stage.SETTLING);
      if (refused) {
        markRefused(path, "its disk refuses the name or the size");
      } else {
        settle(path);
      }
    }
  }

  /**
   * Queues a file again because its piece was discarded.
   *
   * @param whole whether the receiver lacks the version that was delivered before
   */
  void requeue(String path, boolean whole) {
    TrackedFile known = index.get(path);
    if (!known.equals(TrackedFile.UNKNOWN)) {
      TrackedFile file = whole ? known.withDelivered(Delivered.NOTHING) : known;
      store(
          path, known, file, known.stage() == Stage.UNSENDABLE ? Stage.UNSENDABLE : Stage.SETTLING);
      // A file that keeps changing must not be retried in a tight loop.
      settling.add(path, clock.getAsLong() + source.settleMillis() / 2);
    }
  }

  /** Retries a file that changed while it was sent. That becomes a fault if it keeps happening. */
  void markChanged(String path) {
    markFailed(path, CHANGES_TOLERATED, "it keeps changing while it is sent");
  }

  /** Retries a file that the receiver's disk has refused. */
  void markRefused(String path, String reason) {
    markFailed(path, 0, "the base cannot store it: " + reason);
  }

  private void markFailed(String path, int failuresTolerated, String reason) {
    TrackedFile known = index.get(path);
    if (known.equals(TrackedFile.UNKNOWN)) {
      return;
    }
    TrackedFile file = known.withFailure();
    boolean isFault = file.failures() > failuresTolerated;
    store(path, known, file, isFault ? Stage.UNSENDABLE : Stage.SETTLING);
    if (isFault) {
      sendError = SourceFaults.detail(path, reason);
    }
    long pause = Backoff.delayMillis(file.failures(), source.settleMillis() / 2, RESEND_MILLIS_MAX);
    settling.add(path, clock.getAsLong() + pause);
  }

  void sync() {
    index.sync();
  }

  /**
   * Deletes the files that are due. Call this only for a receipt that applies, which may be weeks
   * old if a carrier brought it.
   */
  void deleteDue() {
    aging.sweep(clock.getAsLong(), path -> delete(path, Stage.AGING));
    undeletable.sweep(clock.getAsLong(), path -> delete(path, Stage.UNDELETABLE));
  }

  private void delete(String path, Stage expected) {
    TrackedFile file = index.get(path);
    // Skip a file that changed after it was queued, because it has a newer queue entry.
    if (stageOf(file) != expected
        || !isConfirmed(file.delivered())
        || clock.getAsLong()
            < file.changedMillis() + source.deletion().map(Deletion::dueMillis).orElseThrow()) {
      return;
    }
    try {
      if (!isUnchanged(path, file)) {
        return;
      }
      folder.requireWritable(TreePaths.parent(path));
      if (!hasContent(path, file.delivered())) {
        requeue(path, true);
      } else if (isUnchanged(path, file)) {
        folder.delete(path);
        forget(path, file);
      }
    } catch (IOException e) {
      undeletable.add(path, nextDeleteRetryMillis());
      store(path, file, file, Stage.UNDELETABLE);
      deleteError = SourceFaults.detail(path, e);
    }
  }

  /**
   * Returns one time for all undeletable files, with a backoff, because each retry needs a receipt.
   */
  private long nextDeleteRetryMillis() {
    long now = clock.getAsLong();
    if (tally.count(Stage.UNDELETABLE) == 0) {
      undeletableSinceMillis = now;
      deleteRetryMillis = now;
    }
    if (deleteRetryMillis <= now) {
      deleteRetryMillis =
          now
              + Backoff.afterWaiting(
                  now - undeletableSinceMillis, 4, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
    }
    return deleteRetryMillis;
  }

  /** Whether a file still has the known attributes. If not, the new ones are recorded. */
  private boolean isUnchanged(String path, TrackedFile file) throws IOException {
    Optional<Stat> stat = folder.stat(path);
    boolean unchanged = stat.isPresent() && stat.get().fingerprint() == file.fingerprint();
    if (!unchanged) {
      observe(path, stat);
    }
    return unchanged;
  }

  /**
   * Compares the content itself, because a write through a memory mapping may change no attribute.
   */
  private boolean hasContent(String path, Delivered version) throws IOException {
    try (FileTree.Handle file = folder.openToRead(path)) {
      return file.size() == version.size()
          && ByteRanges.hash(file, version.size()).equals(version.hash());
    }
  }

  private Stage stageOf(TrackedFile file) {
    return file.generation() == generation ? file.stage() : Stage.IDLE;
  }

  /** Replaces a record, and returns false if the index has no room for it. */
  @CanIgnoreReturnValue
  private boolean store(String path, TrackedFile old, TrackedFile file, Stage stage) {
    TrackedFile staged = file.withStage(stage, generation);
    if (!staged.equals(old) && !index.put(path, staged)) {
      indexFull = true;
      return false;
    }
    uncount(old);
    tally.add(staged);
    return true;
  }

  private void forget(String path, TrackedFile known) {
    if (!known.equals(TrackedFile.UNKNOWN)) {
      index.remove(path);
      uncount(known);
    }
  }

  private void uncount(TrackedFile file) {
    if (file.generation() == generation) {
      tally.remove(file);
    }
  }

  long nextSettleMillis() {
    return settling.nextSweepMillis();
  }

  long nextDeleteMillis() {
    return Math.min(aging.nextSweepMillis(), undeletable.nextSweepMillis());
  }

  /** Returns when a file last appeared or changed; 0 if none has since this tracker was created. */
  long producedMillis() {
    return producedMillis;
  }

  long indexedFiles() {
    return index.count();
  }

  FileTally tally() {
    return tally;
  }

  /**
   * Whether files were skipped because the index or a queue was full. {@link #reset} and a scan
   * find them again.
   */
  boolean hasOverflowed() {
    return indexFull
        || settling.hasOverflowed()
        || ready.hasOverflowed()
        || aging.hasOverflowed()
        || undeletable.hasOverflowed();
  }

  List<SourceFault> faults() {
    return Stream.of(
            SourceFaults.of(SourceFault.Kind.UNREADABLE, tally.count(Stage.UNREADABLE), readError),
            SourceFaults.of(SourceFault.Kind.UNSENDABLE, tally.count(Stage.UNSENDABLE), sendError),
            SourceFaults.of(
                SourceFault.Kind.UNDELETABLE, tally.count(Stage.UNDELETABLE), deleteError),
            SourceFaults.of(
                SourceFault.Kind.NOT_RECORDED,
                indexFull ? 1 : 0,
                "the disk is full, or the folder has over a million files"))
        .filter(fault -> fault.getAmount() > 0)
        .toList();
  }

  @Override
  public void close() throws IOException {
    index.close();
  }
}
