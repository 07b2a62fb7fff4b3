package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.time.HybridClock;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Searches entries and health reports for evidence that another node's task has expired. Only a
 * later timestamp signed by the task's creator is proof (H-3). Anything else may be old, replayed
 * or forged, and is only a reason to request the creator's time (H-4). Not thread-safe.
 */
final class ExpiryEvidence {
  /**
   * Tolerance for timestamps. A peer can push a node's timestamps this far ahead of its wall clock
   * (H-2).
   */
  private static final long MARGIN_MILLIS = HybridClock.AHEAD_MAX_MILLIS;

  private static final int CACHED_LOGS_MAX = 16;

  private final NodeContext node;

  /**
   * Cache of each log's last entry. Waiting tasks are checked every second, which must not cause
   * disk reads.
   */
  private final Map<LogId, StoredEntry> lastEntryByLog = BoundedMap.lru(CACHED_LOGS_MAX);

  ExpiryEvidence(NodeContext node) {
    this.node = node;
  }

  /** Returns a lower bound for the author's wall clock at the time an entry was written. */
  static long earliestMillis(Entry entry) {
    return entry.hlc().wallMillis() - MARGIN_MILLIS;
  }

  /** Whether the task's creator has signed a timestamp later than the task's expiry. */
  boolean provesExpired(TaskView task) {
    Spec spec = task.spec();
    return lastEntry(task)
            .filter(last -> spec.isExpired(earliestMillis(last.entry())))
            .filter(last -> last.signatureValid() || node.ledger.isVerified(last.entry()))
            .isPresent()
        || ClockNotes.answers(task)
            .anyMatch(answer ->
                spec.isExpired(answer.wallMillis()) && node.ledger.isVerified(answer.entry()))
        || task.remarks().stream()
            .anyMatch(note ->
                note.author().equals(node.self) && note.body().equals(ClockNotes.EXPORTED_LATE));
  }

  /**
   * Whether a peer's clock differs greatly from this node's and disagrees on whether the task has
   * expired.
   */
  boolean contradicts(TaskView task, long wallMillis) {
    Spec spec = task.spec();
    long createdMillis = earliestMillis(task.create());
    if (spec.isExpired(wallMillis)) {
      return peersWithTime(task, task.target().equals(Optional.of(node.self)))
          .map(peer -> clockOf(peer, wallMillis))
          .anyMatch(time ->
              time >= createdMillis && !spec.isExpired(time) && time < wallMillis - MARGIN_MILLIS);
    }
    // A third node's clock holds a task back only if this node's clock is known to be behind the
    // creator's.
    long latest = latestMillis(task, wallMillis < createdMillis, wallMillis);
    return spec.isExpired(latest) && latest > wallMillis + MARGIN_MILLIS;
  }

  /**
   * Whether the task may have expired by its creator's clock, because this node's clock may be
   * behind.
   */
  boolean mayHaveExpired(TaskView task, long wallMillis) {
    long createdMillis = task.create().hlc().wallMillis();
    long lifetimeMillis = task.spec().expiresMillis() - createdMillis;
    return createdMillis - wallMillis > Math.min(lifetimeMillis, MARGIN_MILLIS)
        || task.spec().isExpired(latestMillis(task, false, wallMillis));
  }

  /**
   * Whether a report received from the task's creator since the given time is dated well after the
   * task's expiry.
   */
  boolean reportsExpiredSince(TaskView task, long sinceWallMillis) {
    return peersWithTime(task, false)
        .anyMatch(peer ->
            peer.lastSeenWallMillis() > sinceWallMillis
                && task.spec().isExpired(reportedMillis(peer) - MARGIN_MILLIS));
  }

  /**
   * Returns the verified answers on a task. A creator whose clock was set back must not revive its
   * expired tasks, so its answers are left out.
   */
  Stream<ClockNotes.Answer> usableAnswers(TaskView task) {
    return ClockNotes.answers(task)
        .filter(answer -> node.ledger.isVerified(answer.entry()))
        .filter(answer ->
            task.spec().notAfterSeconds() == 0
                || answer.wallMillis() >= earliestMillis(task.create()));
  }

  /**
   * Whether this node hears a peer whose clock has reached this time, give or take the margin. A
   * stored, carried or relayed report may be of any age, and so shows nothing.
   */
  boolean hasWitnessSince(long creatorMillis) {
    return node.board.presentPeers(node.now.wallMillis()).stream()
        .filter(node.board::isHeardDirectly)
        .flatMap(author -> node.board.peer(author).stream())
        .anyMatch(peer ->
            peer.report().isPresent() && reportedMillis(peer) >= creatorMillis - MARGIN_MILLIS);
  }

  /** Returns the latest time that the creator's entries, and its own or all reports, suggest. */
  long latestMillis(TaskView task, boolean allPeers, long wallMillis) {
    return peersWithTime(task, allPeers)
        .filter(peer -> reportedMillis(peer) >= earliestMillis(task.create()))
        .map(peer -> clockOf(peer, wallMillis))
        .reduce(lastEntry(task).map(last -> last.entry().hlc().wallMillis()).orElse(0L), Math::max);
  }

  /** Returns all peers or only the task's creator, omitting those that have not reported a time. */
  private Stream<Peer> peersWithTime(TaskView task, boolean allPeers) {
    return (allPeers ? node.board.peers().stream() : node.board.peer(task.creator()).stream())
        .filter(peer -> peer.report().isPresent());
  }

  /** Estimates what a peer's clock shows now. */
  private static long clockOf(Peer peer, long wallMillis) {
    return reportedMillis(peer) + Math.max(0, wallMillis - peer.lastSeenWallMillis());
  }

  private static long reportedMillis(Peer peer) {
    return peer.report().orElseThrow().time().wallMillis();
  }

  /**
   * Returns the last entry of the log in which the task was created. Only that log proves,
   * regardless of clocks, that an entry was written later.
   */
  private Optional<StoredEntry> lastEntry(TaskView task) {
    LogId log = task.create().log();
    long seq = node.ledger.log(log).maxSeq();
    StoredEntry cached = lastEntryByLog.get(log);
    if (cached != null && cached.entry().seq() == seq) {
      return Optional.of(cached);
    }
    Optional<StoredEntry> last = node.ledger.reader().log(log, seq, seq, 1).stream().findFirst();
    last.ifPresent(entry -> lastEntryByLog.put(log, entry));
    return last;
  }
}
