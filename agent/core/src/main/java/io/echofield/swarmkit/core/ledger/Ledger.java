package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All entries that this node holds, and the task states computed from them. Only a {@link Floor}
 * removes entries.
 *
 * <p>Keeps in heap one {@link LogState} for each log, two digests, and bounded caches; the entries
 * themselves stay behind the {@link LedgerReader}. Merging is set union: order, repetition and
 * grouping do not matter. Not thread-safe.
 */
public final class Ledger implements Trust {
  /**
   * Maximum number of cached results for signatures that could not be verified when their entry
   * arrived. When full, the least recently used one is dropped and verified again on demand.
   */
  static final int SIGNATURE_CACHE_MAX = 16_384;

  /** A ledger with at most this many entries is computed in one step: about 50 ms. */
  public static final int SMALL_ENTRIES_MAX = 1_024;

  /** Maximum number of log heads per revocation, so that it fits in one entry. */
  public static final int HEADS_MAX = 16;

  // Set at construction.
  private final RosterState roster;
  private final TaskFold fold;
  private final OverlayReader reader;
  // Persistent state, rebuilt from Restored.
  private final SortedMap<LogId, LogState> logs = new TreeMap<>();
  private LiveDigest live;
  private long arrivals;
  private RosterEntries rosterEntries = new RosterEntries();
  private Floor floor;

  // In-memory state, lost on restart.
  private final ArrivingFloors arrivingFloors;
  private Optional<FloorChange> floorChange = Optional.empty();
  private long removedCount;
  // Caches.
  private final RevokedLogs revokedLogs;
  private final LiveIndex liveIndex;
  private final SkippedEntries skipped;
  private final TaskIndex index;
  private final Map<EntryId, Boolean> signatureValidById = BoundedMap.lru(SIGNATURE_CACHE_MAX);

  /**
   * The changes of a merge, which the caller stores.
   *
   * @param affectsKnownTasks whether the change in trust may alter or orphan a known task
   * @param trustChanged whether the set of accepted entries changed, which may affect any task: a
   *     new roster took effect, or a revoked author's accepted entries became known
   */
  public record MergeResult(
      StoredEntry stored,
      LogState log,
      Optional<TaskKey> task,
      List<EntryId> liveEntries,
      boolean trustChanged,
      boolean affectsKnownTasks) {}

  public Ledger(
      SwarmHash hash,
      RosterState roster,
      LedgerReader base,
      List<LogState> logs,
      LiveDigest live,
      long arrivals,
      Floor floor) {
    this.roster = roster;
    this.floor = floor;
    this.fold = new TaskFold(hash);
    this.skipped = new SkippedEntries(hash, this);
    this.reader = new OverlayReader(base);
    logs.forEach(state -> this.logs.put(state.log(), state));
    this.live = live;
    this.arrivals = arrivals;
    this.arrivingFloors = new ArrivingFloors(hash, roster, reader, floor);
    this.revokedLogs = new RevokedLogs(hash, roster, reader, this::log, this::floor, this);
    this.liveIndex = new LiveIndex(reader, () -> this.live.count());
    this.index =
        new TaskIndex(
            new TaskIndex.Source(
                reader, this::view, fold, revokedLogs::isRevoked, this::arrivals, this::taskSum));
    RosterEntries.arrivedAfter(0, reader).forEach(this::addToRoster);
    roster.update();
  }

  /** Returns a reader that sees all merges, committed or not. */
  public LedgerReader reader() {
    return reader;
  }

  /** Returns the lists, the counts and the hash of all tasks. */
  public TaskIndex index() {
    return index;
  }

  public IndexMemory indexSnapshots() {
    return new IndexMemory(this);
  }

  /** Records that all merges so far are committed. */
  public void onCommitted() {
    reader.onCommitted();
  }

  /** Starts verifying the signatures of entries that are about to be merged. */
  public void preverify(List<Entry> entries) {
    roster.preverify(
        entries.stream().filter(entry -> !log(entry.log()).held().contains(entry.seq())).toList());
  }

  /**
   * Adds an entry and returns the resulting changes; empty if the entry is already stored or was
   * pruned.
   */
  public Optional<MergeResult> merge(Entry entry) {
    return merge(entry, false);
  }

  /** Adds an entry that this node just composed with its own key: its signature needs no check. */
  public Optional<MergeResult> mergeOwn(Entry entry) {
    return merge(entry, true);
  }

  private Optional<MergeResult> merge(Entry entry, boolean selfSigned) {
    LogState state = log(entry.log());
    if (knows(entry)) {
      return Optional.empty();
    }
    arrivingFloors.onMerged(entry);
    floorChange.ifPresent(counting -> counting.onMerged(entry));
    boolean proven =
        entry.body().requiresSignature() && (selfSigned || roster.hasValidSignature(entry));
    StoredEntry stored = new StoredEntry(entry, ++arrivals, proven);
    LogState updated = state.plus(entry);
    Optional<TaskKey> key = entry.key();
    boolean acceptanceChanged = add(stored, updated);
    if (key.filter(TaskKey.ROSTER::equals).isPresent()) {
      return Optional.of(mergeRoster(stored, updated, acceptanceChanged));
    }
    List<EntryId> liveEntries = updateLiveEntries(key, stored);
    // Compute the task now, while its entries are in memory. Later, thousands would have to be read
    // from disk again.
    if (!isSmall()) {
      key.ifPresent(index::computeNow);
    }
    return Optional.of(
        new MergeResult(stored, updated, key, liveEntries, acceptanceChanged, acceptanceChanged));
  }

  /** Whether an entry is stored or was pruned by the floor. */
  public boolean knows(Entry entry) {
    return floor.forgets(entry)
        || (log(entry.log()).held().contains(entry.seq()) && reader.contains(entry.id()));
  }

  /** Adds a roster entry to the live set and applies any roster versions that are now complete. */
  private MergeResult mergeRoster(StoredEntry stored, LogState updated, boolean acceptanceChanged) {
    live = live.plus(stored.entry().id());
    liveIndex.replace(TaskKey.ROSTER, List.of(), List.of(stored));
    boolean newRoster = false;
    boolean affectsKnownTasks = false;
    int removedCount = roster.revoked().size();
    if (addToRoster(stored)) {
      SortedMap<LogId, Rights> before = new TreeMap<>();
      logs.keySet().forEach(log -> before.put(log, rights(log.author())));
      newRoster = roster.update();
      affectsKnownTasks =
          newRoster
              && (isSmall() || !before.entrySet().stream().allMatch(this::hasEquivalentRights));
    }
    if (newRoster) {
      revokedLogs.invalidateAll();
    }
    if (affectsKnownTasks) {
      onTrustChanged();
    }
    return new MergeResult(
        stored,
        updated,
        Optional.of(TaskKey.ROSTER),
        rosterEntries.liveList(),
        newRoster || acceptanceChanged,
        affectsKnownTasks || acceptanceChanged || roster.revoked().size() > removedCount);
  }

  /** Registers a roster entry. Returns whether the roster must be updated. */
  private boolean addToRoster(StoredEntry stored) {
    rosterEntries.add(stored.entry().id());
    return roster.add(stored);
  }

  /** Adds an entry; returns whether it changes which other entries are accepted. */
  private boolean add(StoredEntry stored, LogState updated) {
    Entry entry = stored.entry();
    Runnable add =
        () -> {
          logs.put(entry.log(), updated);
          reader.add(stored);
        };
    if (!revokedLogs.isRevoked(entry.author())) {
      add.run();
      return false;
    }
    boolean acceptanceChanged = revokedLogs.addEntry(entry, add);
    if (acceptanceChanged) {
      onTrustChanged();
    }
    // Recompute the task: this entry may be accepted even if a rejected one displaces it from the
    // live set.
    entry.key().ifPresent(index::invalidate);
    return acceptanceChanged;
  }

  /** Returns the current floor, below which entries are pruned. */
  public Floor floor() {
    return floor;
  }

  /** Returns the floors found in the ledger's notes, including those not yet applied. */
  public ArrivingFloors floors() {
    return arrivingFloors;
  }

  /** Returns the pending transition to a fully received new floor, if any. */
  public Optional<FloorChange> floorChange() {
    if (floorChange.isEmpty() && !arrivingFloors.combinedFloor().equals(floor)) {
      floorChange = Optional.of(new FloorChange(reader, floor, arrivingFloors));
    }
    return floorChange;
  }

  /**
   * Applies the floor of a finished change; the caller stores it with the log states. Forgotten
   * entries are ignored from now on, but stay stored until {@link #remove}.
   */
  public void applyFloor(FloorChange finished) {
    finished.changedLogs().forEach(log -> logs.put(log, finished.newState(log(log))));
    floor = finished.floor();
    floorChange = Optional.empty();
    revokedLogs.invalidateAll();
    if (finished.changedLogs().stream()
        .anyMatch(log -> revokedLogs.isRevoked(log.author()) && log(log).isForked())) {
      onTrustChanged();
    }
  }

  /** Removes a pruned entry that belongs to no task. */
  public void remove(StoredEntry forgotten) {
    reader.remove(forgotten);
    removedCount++;
  }

  /**
   * Removes the pruned entries of a task.
   *
   * @param history all entries of the task
   * @return the task's remaining live entries
   */
  public List<EntryId> remove(TaskKey key, List<StoredEntry> history) {
    boolean isRoster = key.equals(TaskKey.ROSTER);
    Map<Long, StoredEntry> loadedByArrival = new TreeMap<>();
    history.forEach(stored -> loadedByArrival.put(stored.arrival(), stored));
    List<StoredEntry> before =
        isRoster ? LiveSelection.sortById(history) : reader.live(key, loadedByArrival);
    List<StoredEntry> rest = new ArrayList<>();
    for (StoredEntry stored : history) {
      if (floor.forgets(stored.entry())) {
        remove(stored);
      } else {
        rest.add(stored);
      }
    }
    List<StoredEntry> after = isRoster ? LiveSelection.sortById(rest) : LiveSelection.select(rest);
    index.moveToHeap(key, before);
    replaceLiveEntries(key, before, after);
    if (isRoster) {
      // This happens only if a member has written roster items under its own key.
      rosterEntries = RosterEntries.of(reader);
      return rosterEntries.liveList();
    }
    index.computeNow(key);
    return after.stream().map(stored -> stored.entry().id()).toList();
  }

  /** Returns how many entries this object has removed. */
  public long removedEntries() {
    return removedCount;
  }

  /** Returns the end of a log's gap-free run of sequence numbers above the floor. */
  long contiguousSeq(LogState log) {
    return log.held().contiguousEndAfter(floor.mark(log.log()).seq(), log.maxSeq());
  }

  /** Stores a verified head signature as the proof of its log. */
  public LogState storeProof(HeadSig proof) {
    LogState proven = log(proof.log()).withProof(proof);
    logs.put(proof.log(), proven);
    return proven;
  }

  /** Stores a valid head signature, even if it cannot be verified against the stored entries. */
  public void storeSignature(HeadSig signature) {
    logs.put(signature.log(), log(signature.log()).withSignature(signature));
  }

  /** Returns the state of a log; an empty one if nothing is held. */
  public LogState log(LogId log) {
    LogState state = logs.get(log);
    return state != null ? state : LogState.empty(log);
  }

  /** Returns whether there is an entry of this author. */
  public boolean hasLogOf(Author author) {
    SortedMap<LogId, LogState> from = logs.tailMap(new LogId(author, 0));
    return !from.isEmpty() && from.firstKey().author().equals(author);
  }

  /** Returns all logs with at least one entry, ordered by log ID. */
  public SortedMap<LogId, LogState> logs() {
    return Collections.unmodifiableSortedMap(logs);
  }

  public LiveDigest live() {
    return live;
  }

  /** Returns the index for ranges of the live set. */
  public LiveIndex liveIndex() {
    return liveIndex;
  }

  /** Returns the number of stored entries, excluding those pruned by the floor. */
  public long entries() {
    return logs.values().stream().mapToLong(LogState::count).sum() - floor.forgottenEntries();
  }

  /** Returns the last arrival number. */
  public long arrivals() {
    return arrivals;
  }

  public Optional<TaskView> task(TaskKey key) {
    return view(key, reader.live(key));
  }

  public boolean isDone(TaskId id) {
    return task(id.key()).filter(task -> task.status() == TaskStatus.DONE).isPresent();
  }

  /** Returns the state of a task whose entries are not in this ledger, but in an archive. */
  public Optional<TaskView> taskOf(List<StoredEntry> entries) {
    return fold.fold(entries, this);
  }

  private Optional<TaskView> view(TaskKey key, List<StoredEntry> live) {
    return fold.fold(revokedLogs.withDisplacedEntries(key, live), this);
  }

  /** Returns the low 64 bits of the sum of all live entry IDs, excluding the roster. */
  private long taskSum() {
    return live.sum().w3() - rosterEntries.digest().sum().w3();
  }

  /**
   * Returns a fingerprint of the roster and the known public keys, which determine the accepted
   * entries.
   */
  public long trustFingerprint() {
    return roster.keyFingerprint() + rosterEntries.digest().sum().w3();
  }

  /** Invalidates the task states that may differ now that the key of an author is known. */
  public void onKeyLearned(Author author) {
    if (isSmall() || hasLogOf(author)) {
      onTrustChanged();
    }
  }

  /**
   * Invalidates all task states: keys or the roster changed, so they may differ without a new
   * entry.
   */
  private void onTrustChanged() {
    signatureValidById.clear();
    index.invalidateAll();
  }

  /** Returns whether new entries of an author are accepted. */
  public boolean mayWrite(Author author) {
    return roster.isOpen() || roster.member(author).isPresent();
  }

  /** Returns whether an author may cancel, reopen and approve a task. */
  public boolean mayManage(Author author, TaskView task) {
    return task.creator().equals(author) || (mayWrite(author) && isOperator(author));
  }

  @Override
  public boolean isAccepted(Entry entry) {
    return mayWrite(entry.author())
        || (revokedLogs.isRevoked(entry.author()) && revokedLogs.isAccepted(entry));
  }

  @Override
  public boolean isOperator(Author author) {
    return roster
        .member(author)
        .or(() -> roster.formerMember(author))
        .filter(member -> member.hasCapability(Capability.OPERATOR))
        .isPresent();
  }

  /**
   * Returns the ends of the verified prefixes of an author's logs, up to which entries stay
   * accepted after a revocation. Covers the {@value #HEADS_MAX} most recently written logs, newest
   * first.
   */
  public List<Body.RosterItem.Head> headsOf(Author author) {
    return LogState.of(author, logs).stream()
        .flatMap(log -> log.proof().stream())
        .sorted(Comparator.comparing(this::lastSignedTime).reversed())
        .limit(HEADS_MAX)
        .map(proof -> new Body.RosterItem.Head(proof.log().epoch(), proof.seq(), proof.chain()))
        .toList();
  }

  /** Returns the time of the last entry that a signature covers. */
  private HybridTime lastSignedTime(HeadSig proof) {
    return reader.log(proof.log(), proof.seq(), proof.seq(), 1).stream()
        .map(stored -> stored.entry().hlc())
        .findFirst()
        .orElse(HybridTime.ZERO);
  }

  @Override
  public boolean hasValidSignature(StoredEntry stored) {
    if (stored.signatureValid()) {
      return true;
    }
    Boolean known = signatureValidById.get(stored.entry().id());
    if (known == null) {
      known = roster.hasValidSignature(stored.entry());
      signatureValidById.put(stored.entry().id(), known);
    }
    return known;
  }

  /** Recomputes a task's live entries and updates the digest of the live set. */
  private List<EntryId> updateLiveEntries(Optional<TaskKey> key, StoredEntry added) {
    if (key.isEmpty()) {
      return List.of();
    }
    TaskKey task = key.get();
    List<StoredEntry> before = reader.live(task);
    Optional<List<StoredEntry>> updated = LiveSelection.plus(before, added);
    updated.ifPresent(after -> replaceLiveEntries(task, before, after));
    List<StoredEntry> after = updated.orElse(before);
    List<EntryId> ids = new ArrayList<>(after.size());
    after.forEach(stored -> ids.add(stored.entry().id()));
    return List.copyOf(ids);
  }

  private void replaceLiveEntries(TaskKey task, List<StoredEntry> before, List<StoredEntry> after) {
    live = live.replace(before, after);
    liveIndex.replace(task, before, after);
    reader.putLive(task, after);
    index.invalidate(task);
  }

  /** Everything in the roster that affects how one author's entries change task states. */
  private record Rights(
      Optional<Bytes> key,
      boolean mayWrite,
      boolean operator,
      Optional<List<Body.RosterItem.Head>> revokedAt) {}

  private Rights rights(Author author) {
    return new Rights(
        roster.publicKey(author),
        mayWrite(author),
        isOperator(author),
        Optional.ofNullable(roster.revoked().get(author)));
  }

  /**
   * Returns whether a roster change leaves the treatment of a log's entries unchanged. That
   * includes a normal removal, which accepts everything that the member wrote.
   */
  private boolean hasEquivalentRights(Map.Entry<LogId, Rights> earlier) {
    LogState log = log(earlier.getKey());
    Rights before = earlier.getValue();
    Rights now = rights(log.log().author());
    return now.equals(before)
        || (before.mayWrite()
            && now.operator() == before.operator()
            && !log.isForked()
            && now.revokedAt().orElse(List.of()).stream()
                .anyMatch(head -> head.epoch() == log.log().epoch() && head.seq() >= log.maxSeq()));
  }

  /** Returns whether the ledger is small enough to compute all tasks in one step. */
  public boolean isSmall() {
    return arrivals <= SMALL_ENTRIES_MAX;
  }

  /** Whether a head signature covers an entry, and the log is not forked at its sequence number. */
  public boolean isVerified(Entry entry) {
    long verified = Math.max(log(entry.log()).verifiedSeq(), floor.mark(entry.log()).seq());
    return (verified >= entry.seq() || skipped.isVerified(entry)) && !isForked(entry);
  }

  /** Whether the log has another entry with the same sequence number. */
  public boolean isForked(Entry entry) {
    return log(entry.log()).isForked()
        && reader().log(entry.log(), entry.seq(), entry.seq(), 2).size() != 1;
  }

  public SkippedEntries skipped() {
    return skipped;
  }
}
