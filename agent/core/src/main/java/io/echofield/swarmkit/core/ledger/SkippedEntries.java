package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Remembers the entries and head signatures that a node has received but not stored, because its
 * disk is full. The node does not request them again, and so reaches an order behind them.
 * It can also verify the entries that it stores between them. Not thread-safe.
 */
public final class SkippedEntries {
  /** Maximum number of IDs kept behind a gap in a log. Beyond it, the log stays unverified. */
  private static final int IDS_MAX = 4_096;

  private final SwarmHash hash;
  private final Ledger ledger;
  private final SortedMap<LogId, SeenLog> logs = new TreeMap<>();
  private boolean hasEntries;
  private final Set<EntryId> verifiedIds = new TreeSet<>();

  SkippedEntries(SwarmHash hash, Ledger ledger) {
    this.hash = hash;
    this.ledger = ledger;
  }

  /** Returns the state that a log would have if nothing had been skipped. */
  public LogState seenLog(LogId log) {
    SeenLog seen = logs.get(log);
    return seen == null ? ledger.log(log) : seen.state;
  }

  public boolean hasEntries() {
    return hasEntries;
  }

  /** Records a skipped entry; returns whether it is new. */
  public boolean add(Entry entry) {
    hasEntries = true;
    return logs.computeIfAbsent(entry.log(), SeenLog::new).add(entry);
  }

  /** Records a valid head signature. */
  void add(HeadSig sig) {
    SeenLog seen = logs.computeIfAbsent(sig.log(), SeenLog::new);
    seen.state = seen.state.withSignature(sig);
    seen.verify();
  }

  public void onStored(Entry entry) {
    SeenLog seen = logs.get(entry.log());
    if (seen != null) {
      seen.add(entry);
    }
  }

  boolean isVerified(Entry stored) {
    return verifiedIds.contains(stored.id());
  }

  /** Forgets what was skipped, so that the node requests it again. */
  public void clear() {
    logs.clear();
    hasEntries = false;
    verifiedIds.clear();
  }

  /** One log, and its hash chain as far as it has arrived without a gap. */
  private final class SeenLog {
    private LogState state;
    private long seq;
    private Bytes chain;
    private final SortedMap<Long, EntryId> laterIdBySeq = new TreeMap<>();
    private final List<EntryId> unverifiedIds = new ArrayList<>();

    SeenLog(LogId log) {
      state = ledger.log(log);
      Floor.Mark mark = ledger.floor().mark(log);
      seq = Math.max(mark.seq(), state.verifiedSeq());
      chain = seq == mark.seq() ? mark.chain() : state.proof().orElseThrow().chain();
    }

    boolean add(Entry entry) {
      if (state.held().contains(entry.seq())) {
        return false;
      }
      state = state.plus(entry);
      if (laterIdBySeq.size() < IDS_MAX || entry.seq() == seq + 1) {
        laterIdBySeq.put(entry.seq(), entry.id());
      }
      verify();
      return true;
    }

    void verify() {
      do {
        if (state.signature().filter(sig -> sig.chain().equals(chain)).isPresent()) {
          verifiedIds.addAll(unverifiedIds);
          unverifiedIds.clear();
        }
      } while (extendChain());
    }

    private boolean extendChain() {
      long next = seq + 1;
      EntryId id = laterIdBySeq.remove(next);
      if (ledger.log(state.log()).held().contains(next)) {
        for (StoredEntry stored : ledger.reader().log(state.log(), next, next, 1)) {
          id = stored.entry().id();
          unverifiedIds.add(id);
        }
      }
      if (id != null) {
        seq = next;
        chain = hash.chain(chain, id);
      }
      return id != null;
    }
  }
}
