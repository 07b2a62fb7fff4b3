package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides which entries of a revoked author stay accepted: those in a prefix of a log that ends in
 * a head named by the revocation.
 *
 * <p>Depends only on the entries held and the current roster. A sole entry at its sequence number
 * is accepted up to the head, even while others are missing. In a forked log only the branch with
 * the head's chain is accepted; until it is found, no entry at a forked number is. Costs nothing
 * while no member is revoked, and reads only forked logs. Not thread-safe.
 */
final class RevokedLogs {
  /**
   * Maximum number of branches tracked in a forked log. The most likely are kept: an author's
   * timestamps increase, so an entry written later at an old sequence number has a higher
   * timestamp.
   */
  static final int BRANCHES_MAX = 16;

  /** Maximum number of duplicate sequence numbers in a log for which a branch is still searched. */
  static final int FORKED_ENTRIES_MAX = 256;

  private static final int PAGE_ENTRIES = 512;

  // Set at construction.
  private final SwarmHash hash;
  private final RosterState roster;
  private final LedgerReader reader;
  private final Function<LogId, LogState> logs;
  private final Supplier<Floor> floor;
  private final Trust trust;
  // Caches.
  private final SortedMap<LogId, List<Prefix>> prefixesByLog = new TreeMap<>();

  RevokedLogs(
      SwarmHash hash,
      RosterState roster,
      LedgerReader reader,
      Function<LogId, LogState> logs,
      Supplier<Floor> floor,
      Trust trust) {
    this.floor = floor;
    this.hash = hash;
    this.roster = roster;
    this.reader = reader;
    this.logs = logs;
    this.trust = trust;
  }

  /**
   * The prefix of a revoked author's log that stays accepted.
   *
   * @param seq the last sequence number of the prefix
   * @param branchKnown whether its branch is known; true for a log without forks
   * @param entryByForkedSeq its entries at the forked sequence numbers
   */
  private record Prefix(long seq, boolean branchKnown, SortedMap<Long, EntryId> entryByForkedSeq) {}

  /**
   * One branch of a forked log.
   *
   * @param penalty higher if this branch is less likely to be the one that the author wrote first
   * @param timestamp the timestamp of the branch's last entry
   */
  private record Branch(Bytes chain, int penalty, HybridTime timestamp, Optional<Fork> lastFork) {

    /**
     * Returns the penalty after appending an entry; {@code earliest}: no other entry at its
     * sequence number has a lower timestamp.
     */
    int penaltyWith(Entry next, boolean earliest) {
      int falls = next.hlc().compareTo(timestamp) < 0 ? BRANCHES_MAX : 0;
      return penalty + (earliest ? 0 : 1) + falls;
    }
  }

  /** The entry of a branch at a forked sequence number. */
  private record Fork(Entry entry, Optional<Fork> previous) {}

  boolean isRevoked(Author author) {
    return roster.revoked().containsKey(author);
  }

  /** Returns whether an entry of a revoked author is accepted. */
  boolean isAccepted(Entry entry) {
    for (Prefix prefix : prefixes(entry.log())) {
      if (entry.seq() <= prefix.seq() && contains(prefix, entry)) {
        return true;
      }
    }
    return false;
  }

  private boolean contains(Prefix prefix, Entry entry) {
    return prefix.branchKnown()
        ? prefix.entryByForkedSeq().getOrDefault(entry.seq(), entry.id()).equals(entry.id())
        : reader.log(entry.log(), entry.seq(), entry.seq(), 2).size() == 1;
  }

  /**
   * Returns the entries that determine a task's state. A revoked author's rejected entries may have
   * displaced accepted entries from the live set, so those are restored from the history.
   */
  List<StoredEntry> withDisplacedEntries(TaskKey key, List<StoredEntry> live) {
    boolean complete =
        roster.revoked().isEmpty()
            || live.stream()
                .map(StoredEntry::entry)
                .allMatch(entry -> !isRevoked(entry.author()) || isAccepted(entry));
    if (complete) {
      return live;
    }
    List<StoredEntry> all = new ArrayList<>(live);
    reader
        .streamHistory(key, 0)
        .filter(stored -> isRevoked(stored.entry().author()) && isAccepted(stored.entry()))
        .forEach(all::add);
    return all;
  }

  /** Clears the cached prefixes. Call when the roster or the floor changes. */
  void invalidateAll() {
    prefixesByLog.clear();
  }

  /**
   * Adds an entry of a revoked author to its log.
   *
   * @param add makes the entry visible to the reader and in the state of its log
   * @return whether the entry changes which other entries are accepted
   */
  boolean addEntry(Entry entry, Runnable add) {
    List<Prefix> before = prefixes(entry.log());
    boolean isFork = logs.apply(entry.log()).held().contains(entry.seq());
    add.run();
    prefixesByLog.remove(entry.log());
    List<Prefix> after = prefixes(entry.log());
    for (int i = 0; i < after.size(); i++) {
      if (changesAcceptance(before.get(i), after.get(i), entry, isFork)) {
        return true;
      }
    }
    return false;
  }

  private static boolean changesAcceptance(
      Prefix before, Prefix after, Entry added, boolean isFork) {
    if (before.branchKnown() != after.branchKnown()) {
      return true;
    } else if (!after.branchKnown()) {
      return isFork && added.seq() <= after.seq();
    }
    SortedMap<Long, EntryId> then = new TreeMap<>(before.entryByForkedSeq());
    SortedMap<Long, EntryId> now = new TreeMap<>(after.entryByForkedSeq());
    then.remove(added.seq());
    boolean displaces = isFork && added.id().equals(now.remove(added.seq()));
    return displaces || !then.equals(now);
  }

  /**
   * Returns the accepted prefixes of a log, one per head in the revocation and in the same order.
   */
  private List<Prefix> prefixes(LogId log) {
    List<Prefix> known = prefixesByLog.get(log);
    if (known == null) {
      known = new ArrayList<>();
      for (Body.RosterItem.Head head : roster.revoked().getOrDefault(log.author(), List.of())) {
        if (head.epoch() == log.epoch() || RemovalCut.coversAllLogs(head)) {
          known.add(prefix(log, head));
        }
      }
      prefixesByLog.put(log, known);
    }
    return known;
  }

  private Prefix prefix(LogId log, Body.RosterItem.Head head) {
    long branched = logs.apply(log).forkedEntryCount();
    if (branched == 0) {
      return new Prefix(head.seq(), true, new TreeMap<>());
    }
    SortedMap<Long, EntryId> entryByForkedSeq = new TreeMap<>();
    Optional<Branch> branch =
        branched > FORKED_ENTRIES_MAX ? Optional.empty() : findBranch(log, head);
    Optional<Fork> fork = branch.flatMap(Branch::lastFork);
    while (fork.isPresent()) {
      entryByForkedSeq.put(fork.get().entry().seq(), fork.get().entry().id());
      fork = fork.get().previous();
    }
    return new Prefix(head.seq(), branch.isPresent(), entryByForkedSeq);
  }

  /** Returns the branch with the head's chain; empty if it is not found or an entry is missing. */
  private Optional<Branch> findBranch(LogId log, Body.RosterItem.Head head) {
    // A floor keeps only accepted entries of a removed author.
    Floor.Mark mark = floor.get().mark(log);
    Branch start = new Branch(mark.chain(), 0, HybridTime.ZERO, Optional.empty());
    if (head.seq() < mark.seq()) {
      return Optional.of(start);
    } else if (logs.apply(log).held().contiguousEndAfter(mark.seq(), head.seq()) < head.seq()) {
      return Optional.empty();
    }
    List<Branch> branches = List.of(start);
    for (long from = mark.seq() + 1; from <= head.seq(); from += PAGE_ENTRIES) {
      long to = Math.min(head.seq(), from + PAGE_ENTRIES - 1);
      List<StoredEntry> page = reader.log(log, from, to, PAGE_ENTRIES + FORKED_ENTRIES_MAX);
      int next = 0;
      while (next < page.size()) {
        int begin = next;
        while (next < page.size()
            && page.get(next).entry().seq() == page.get(begin).entry().seq()) {
          next++;
        }
        branches = extend(branches, page.subList(begin, next));
      }
    }
    return branches.stream().filter(branch -> branch.chain().equals(head.chain())).findFirst();
  }

  /** Returns the branches, each extended by every entry of the next sequence number. */
  private List<Branch> extend(List<Branch> branches, List<StoredEntry> ofSeq) {
    List<Branch> extended = new ArrayList<>();
    List<Entry> candidates = new ArrayList<>();
    for (StoredEntry stored : ofSeq) {
      // An entry that lacks its required signature cannot be part of the author's log.
      if (!stored.entry().body().requiresSignature() || trust.hasValidSignature(stored)) {
        candidates.add(stored.entry());
      }
    }
    candidates.sort(LiveSelection.BY_TIME);
    for (Branch branch : branches) {
      for (int i = 0; i < candidates.size(); i++) {
        Entry entry = candidates.get(i);
        extended.add(
            new Branch(
                hash.chain(branch.chain(), entry.id()),
                branch.penaltyWith(entry, i == 0),
                entry.hlc(),
                ofSeq.size() > 1
                    ? Optional.of(new Fork(entry, branch.lastFork()))
                    : branch.lastFork()));
      }
    }
    if (extended.size() > BRANCHES_MAX) {
      extended.sort(Comparator.comparingInt(Branch::penalty));
      return new ArrayList<>(extended.subList(0, BRANCHES_MAX));
    }
    return extended;
  }
}
