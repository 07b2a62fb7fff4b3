package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.tree.FingerprintTree;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Index behind the HEADS digest: the hash of an item for every log, so that a gap, a fork or a
 * missing head signature changes the sum.
 *
 * <p>A log that changed is hashed again only when the index is read. Not thread-safe.
 */
public final class HeadsIndex {
  /** Maximum number of recently changed logs that are tracked in order. */
  private static final int RECENT_MAX = 64;

  private final Author self;
  private final Ledger ledger;
  private final Deque<Change> recentChanges = new ArrayDeque<>();
  private final FingerprintTree tree = new FingerprintTree(LogId.KEY_BYTES);
  private final SortedSet<LogId> dirtyLogs = new TreeSet<>();
  private long changeCount;

  /** A log's latest change, numbered across all logs. */
  private record Change(LogId log, long number) {}

  public HeadsIndex(Author self, Ledger ledger) {
    this.self = self;
    this.ledger = ledger;
    dirtyLogs.addAll(ledger.logs().keySet());
  }

  /** Records that a log changed. */
  public void markChanged(LogId log) {
    dirtyLogs.add(log);
    recentChanges.removeIf(change -> change.log().equals(log));
    recentChanges.addFirst(new Change(log, ++changeCount));
    if (recentChanges.size() > RECENT_MAX) {
      recentChanges.removeLast();
    }
  }

  /** Returns the number of changes since this process started. */
  public long changeCount() {
    return changeCount;
  }

  /**
   * Returns up to {@code max} logs in the order of their IDs: one of this node's own logs, the most
   * recently changed logs, and further logs if there is room.
   */
  public List<LogState> newest(int max) {
    Set<LogId> chosen = newestOwnLog();
    addUpTo(max, recentLogs(0), chosen);
    addUpTo(max, ledger.logs().keySet(), chosen);
    return chosen.stream().sorted().map(ledger::log).toList();
  }

  /**
   * Returns the logs that changed after the given change number, in the order of their IDs; empty
   * if they are more than {@code max} or no longer known.
   */
  public List<LogState> changedSince(long change, int max) {
    List<LogId> logs = recentLogs(change);
    boolean known = logs.size() < RECENT_MAX && logs.size() <= max;
    return known ? logs.stream().sorted().map(ledger::log).toList() : List.of();
  }

  private List<LogId> recentLogs(long after) {
    return recentChanges.stream().filter(c -> c.number() > after).map(Change::log).toList();
  }

  /** Returns the newest log of this node. */
  private Set<LogId> newestOwnLog() {
    Set<LogId> own = new LinkedHashSet<>();
    recentLogs(0).stream().filter(this::isOwn).findFirst().ifPresent(own::add);
    ledger.logs().keySet().stream()
        .filter(log -> own.isEmpty() && isOwn(log))
        .findFirst()
        .ifPresent(own::add);
    return own;
  }

  private boolean isOwn(LogId log) {
    return log.author().equals(self);
  }

  private static void addUpTo(int max, Iterable<LogId> logs, Set<LogId> chosen) {
    for (LogId log : logs) {
      if (chosen.size() >= max) {
        return;
      }
      chosen.add(log);
    }
  }

  /** Returns the up-to-date tree; its records are a log's key and the hash of its item. */
  public FingerprintTree tree() {
    for (LogId log : dirtyLogs) {
      Bytes key = log.key();
      findRecord(key).ifPresent(tree::remove);
      tree.add(key.concat(hash(item(ledger.log(log)))));
    }
    dirtyLogs.clear();
    return tree;
  }

  /**
   * Returns the SHA-256 of all records in order. Nodes with identical histories have the same hash.
   */
  public Bytes hash() {
    MessageDigest digest = SwarmHash.sha256();
    tree()
        .records(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE)
        .forEach(record -> digest.update(record.toArray()));
    return Bytes.copyOf(digest.digest());
  }

  /** Returns the record of a key; keys are unique. */
  private Optional<Bytes> findRecord(Bytes key) {
    List<Bytes> from = tree.records(key, Bytes.EMPTY, 1);
    return from.stream().filter(record -> record.startsWith(key)).findFirst();
  }

  /** Returns the states of the logs between two bounds, in key order. */
  public List<LogState> logs(Bytes lower, Bytes upper) {
    List<LogState> logs = new ArrayList<>();
    for (Bytes record : tree().records(lower, upper, Integer.MAX_VALUE)) {
      logs.add(ledger.log(LogId.ofKey(record)));
    }
    return logs;
  }

  public static Message.Heads.Item item(LogState state) {
    return new Message.Heads.Item(
        state.log(), state.maxSeq(), state.count(), state.sum(), state.signedSeq());
  }

  /**
   * Returns the SHA-256 of log, highest number, count, sum and signed number; numbers as 4 bytes
   * big-endian.
   */
  private static Bytes hash(Message.Heads.Item item) {
    Bytes content =
        item.log()
            .key()
            .concat(SwarmHash.encodeInt(item.maxSeq()))
            .concat(SwarmHash.encodeInt(item.count()))
            .concat(item.sum().bytes())
            .concat(SwarmHash.encodeInt(item.signedSeq()));
    return Bytes.copyOf(SwarmHash.sha256().digest(content.toArray()));
  }
}
