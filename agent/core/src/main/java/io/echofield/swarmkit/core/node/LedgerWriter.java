package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.Proofs;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds entries and head signatures to the ledger, both this node's own and those of others.
 *
 * <p>Collects the writes that must become durable, and notifies the sync engine and the task runner
 * of each change. Not thread-safe.
 */
final class LedgerWriter {
  /** Maximum number of bundle exporters whose names are remembered. */
  private static final int EXPORTER_NAMES_MAX = 1_024;

  /**
   * Delay before this node signs its new entries, so that a burst needs only one head signature.
   */
  static final long SIGN_DELAY_MILLIS = 100;

  /**
   * Signing delay after a task starts in a busy swarm. Most tasks end within it, so one signature
   * covers both start and end.
   */
  private static final long START_SIGN_DELAY_MILLIS = 5_000;

  private static final long NEVER = Long.MAX_VALUE;

  // Set at construction.
  private final NodeContext node;
  private final TaskRunner runner;
  private final FullDiskPolicy fullDisk;

  // In-memory state.

  private long signDueMono;
  private final Map<Author, String> exporterNameByAuthor = new TreeMap<>();
  private long forgedEntries;
  private boolean hasLeftForkedLog;
  private final EntriesAhead entriesAhead;

  LedgerWriter(NodeContext node, RepairRecorder repairs, Restored restored) {
    this.node = node;
    this.fullDisk = repairs.fullDisk();
    this.entriesAhead = new EntriesAhead(node);
    this.runner = new TaskRunner(node, repairs, this::writeStep, restored.due());
    if (restored.counter(Write.Counter.Name.ROSTER_VERSION) != node.roster.version()) {
      // The previous process ended before it had searched all tasks for due ones.
      runner.onRosterChanged(true);
    }
    node.out.counter(Write.Counter.Name.EPOCH, node.ownLog.epoch());
    signDueMono = NEVER;
    scheduleSigning(0);
  }

  /** Schedules a head signature no later than the given time, if there are unsigned entries. */
  private void scheduleSigning(long mono) {
    if (node.ownLog.lastSeq() > node.ledger.log(node.ownLog.id()).verifiedSeq()) {
      signDueMono = Math.min(signDueMono, mono);
    }
  }

  FullDiskPolicy fullDisk() {
    return fullDisk;
  }

  TaskRunner runner() {
    return runner;
  }

  /** Returns when {@link #sign} is due. */
  long signDueMono() {
    return signDueMono;
  }

  long forgedEntries() {
    return forgedEntries;
  }

  EntriesAhead entriesAhead() {
    return entriesAhead;
  }

  /** Begins a new epoch if the stored entries are insufficient to continue this node's log. */
  void checkContinuity() {
    if (node.ownLog.chain().isEmpty()) {
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    } else if (!hasLeftForkedLog && Proofs.hasTooManyBranches(node.ledger.log(node.ownLog.id()))) {
      // Peers can verify nothing more in a log with this many forks. Leave it only once per
      // process, so that a forger cannot use up epochs.
      hasLeftForkedLog = true;
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    }
  }

  /**
   * Merges an entry and returns whether it is new; {@code from} is empty for this node's own. If
   * the heap or disk is at its limit, an entry of a new task is only counted as deferred; peers
   * resend it.
   */
  boolean merge(Entry entry, Optional<LinkName> from) {
    // Accept entries of this node's own log even at a resource limit, because they reveal a restore
    // or a duplicate node.
    if (!fullDisk.admits(entry) && !entry.log().equals(node.ownLog.id())) {
      return fullDisk.skip(entry);
    }
    return merge(entry, from, from, from.isPresent());
  }

  /**
   * Adds an entry of this node that a transport retained from an earlier incarnation. No member has
   * confirmed it, so it is pending on that link as on every other.
   */
  boolean mergeRetained(Entry entry, LinkName from) {
    return merge(entry, Optional.of(from), Optional.empty(), true);
  }

  /**
   * Returns the name that a node gave in a bundle, if one was imported since the process started.
   */
  Optional<String> exporterName(Author author) {
    return Optional.ofNullable(exporterNameByAuthor.get(author));
  }

  /**
   * Merges one part of a bundle. Its entries become pending on every link, like this node's own.
   */
  void mergeBundle(Command.ImportBundle bundle) {
    node.ledger.preverify(bundle.entries());
    bundle.entries().forEach(entry -> merge(entry, Optional.empty(), Optional.empty(), true));
    bundle.proofs().forEach(sig -> mergeSignature(sig, Optional.empty()));
    runner.clocks().onBundle(bundle, this::writeStep);
    if (bundle.entries().stream().map(Entry::body).anyMatch(Body::isTaskLifecycle)
        || !bundle.heads().isEmpty()) {
      runner.claims().backlog().onBundleMerged(bundle.heads());
    }
    if (!bundle.exporter().equals(node.self)) { // This node's own bundle confirms no delivery.
      if (!bundle.exporterName().isEmpty() && exporterNameByAuthor.size() < EXPORTER_NAMES_MAX) {
        exporterNameByAuthor.put(bundle.exporter(), bundle.exporterName());
      }
      bundle
          .heads()
          .forEach(heads ->
              node.engine.onBundleHeads(
                  bundle.link(), bundle.exporter(), heads, node.now.monoMillis()));
    }
  }

  /** Merges entries from a snapshot, or new roster entries. */
  void mergeImported(Command.ImportEntries imported) {
    node.ledger.preverify(imported.entries());
    for (Entry entry : imported.entries()) {
      Optional<Ledger.MergeResult> merged = node.ledger.merge(entry);
      merged.ifPresent(added -> onMerged(added, Optional.empty(), Optional.empty(), false));
      if (merged.isPresent() && entry.body().isTaskLifecycle()) {
        merged.get().task().ifPresent(key -> runner.onMerged(key, entry, Optional.empty(), true));
        runner.claims().backlog().onImported();
      }
    }
    imported.proofs().forEach(sig -> mergeSignature(sig, Optional.empty()));
  }

  /**
   * Adds an entry.
   *
   * @param confirmedLink the link whose members already hold the entry; if empty, the entry is
   *     pending on all links
   * @param foreign whether another process wrote it, perhaps with this node's key
   */
  private boolean merge(
      Entry entry, Optional<LinkName> from, Optional<LinkName> confirmedLink, boolean foreign) {
    Optional<Ledger.MergeResult> merged = node.ledger.merge(entry);
    merged.ifPresent(added -> onMerged(added, from, confirmedLink, foreign));
    return merged.isPresent();
  }

  /** Stores a newly merged entry and notifies the sync engine, the proofs and the task runner. */
  private void onMerged(
      Ledger.MergeResult merged,
      Optional<LinkName> from,
      Optional<LinkName> confirmedLink,
      boolean foreign) {
    Entry entry = merged.stored().entry();
    write(merged);
    node.ledger.skipped().onStored(entry);
    if (foreign) {
      observeForeignEntry(merged.stored());
    }
    node.engine.onMerged(merged.stored(), confirmedLink, node.now.monoMillis());
    long provenSeq = node.ledger.log(entry.log()).verifiedSeq();
    node.proofs.retry(entry).ifPresent(log -> onSigned(log, provenSeq, from));
    if (merged.trustChanged()) {
      node.ledger.skipped().clear();
      runner.onRosterChanged(merged.affectsKnownTasks());
      scheduleSigning(node.now.monoMillis() + SIGN_DELAY_MILLIS);
    }
    Optional<TaskKey> task = merged.task().filter(key -> !key.equals(TaskId.ROSTER.key()));
    task.ifPresent(runner::onTaskChanged);
    task.ifPresent(key -> runner.onMerged(key, entry, from, foreign));
  }

  private void write(Ledger.MergeResult merged) {
    node.out.append(new Write.Append(merged.stored()));
    merged.task().ifPresent(key -> node.out.live(new Write.Live(key, merged.liveEntries())));
    node.out.log(new Write.Log(merged.log()));
    node.out.digest(new Write.Digest(node.ledger.live()));
  }

  private void observeForeignEntry(StoredEntry stored) {
    Entry entry = stored.entry();
    entriesAhead.onEntry(entry, node.clock.observe(entry.hlc(), node.now.wallMillis()));
    node.out.counter(Write.Counter.Name.HYBRID_TIME, node.clock.last().bits());
    if (entry.author().equals(node.self)) {
      checkEntryWithOwnKey(entry);
    }
  }

  /** Examines an entry in this node's name that this process did not write. */
  private void checkEntryWithOwnKey(Entry entry) {
    boolean valid = node.roster.hasValidSignature(entry);
    boolean inCurrentLog = entry.log().equals(node.ownLog.id());
    if (valid && inCurrentLog) {
      node.incarnations.onLogConflict(entry.seq(), node.now);
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    } else if (inCurrentLog) {
      forgedEntries++;
    }
    if (valid) {
      node.incarnations.onForeignEntry(entry, node.now);
    }
  }

  /**
   * Signs the current epoch and continues in a new one.
   *
   * @param earlierEpoch an earlier epoch and the sequence number that it reached, even if the
   *     ledger holds fewer of its entries
   */
  void openEpoch(Body.EpochStart.Cause cause, Optional<Body.EpochStart.EarlierEpoch> earlierEpoch) {
    sign();
    runner.nextSteps().restoreGate().onPossibleRestore();
    Entry start = node.ownLog.newEpoch(cause, earlierEpoch, node.now.wallMillis());
    node.out.counter(Write.Counter.Name.EPOCH, node.ownLog.epoch());
    mergeOwn(start);
  }

  private void writeStep(TaskView task, Body body) {
    writeOwn(body instanceof Body.Cancel ? task.id().bytes() : task.id().key().bytes(), body);
  }

  /** Writes an entry of this node. */
  Entry writeOwn(Bytes task, Body body) {
    Entry entry = node.ownLog.compose(task, body, node.now.wallMillis());
    mergeOwn(entry);
    return entry;
  }

  private void mergeOwn(Entry entry) {
    node.out.counter(Write.Counter.Name.OWN_SEQ, node.ownLog.lastSeq());
    node.out.counter(Write.Counter.Name.HYBRID_TIME, node.clock.last().bits());
    node.ledger
        .mergeOwn(entry)
        .ifPresent(merged -> onMerged(merged, Optional.empty(), Optional.empty(), false));
    long mono = node.now.monoMillis();
    boolean starts = entry.body() instanceof Body.Life life && life.phase() == Phase.RUNNING;
    long pause = starts && node.engine.isBusy(mono) ? START_SIGN_DELAY_MILLIS : SIGN_DELAY_MILLIS;
    signDueMono = Math.min(signDueMono, mono + pause);
  }

  /**
   * Signs what this node wrote since its last head signature, and publishes the signature. Waits
   * for a roster that names this node: until then no other node could check the signature, and
   * HEADS would differ.
   */
  void sign() {
    signDueMono = NEVER;
    Optional<Bytes> chain = node.ownLog.chain();
    if (chain.isEmpty() || !node.roster.isVerifiableByAll(node.self)) {
      return;
    }
    Optional<LogState> signed =
        node.proofs.sign(node.ownLog.id(), node.ownLog.lastSeq(), chain.get());
    if (signed.isPresent()) {
      node.out.log(new Write.Log(signed.get()));
      node.engine.onSigned(node.ownLog.id(), Optional.empty(), node.now.monoMillis());
    }
  }

  /** Verifies and stores a head signature made by another process. */
  void mergeSignature(HeadSig sig, Optional<LinkName> from) {
    learnPublicKey(sig.publicKey());
    boolean inCurrentLog =
        sig.log().equals(node.ownLog.id())
            && !node.ledger.log(node.ownLog.id()).signature().equals(Optional.of(sig));
    if (inCurrentLog && isSignedByOwnKey(sig) && node.ownLog.conflictsWith(sig)) {
      node.incarnations.onLogConflict(sig.seq(), node.now);
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    }
    if (fullDisk.isSelecting() && !sig.log().author().equals(node.self)) {
      node.proofs.acceptInMemory(sig);
      runner.clocks().onVerified(sig.log().author());
    }
    if (node.storeMode.usesReserve() && !sig.log().author().equals(node.self)) {
      return;
    }
    long provenSeq = node.ledger.log(sig.log()).verifiedSeq();
    node.proofs.acceptSignature(sig).ifPresent(log -> onSigned(log, provenSeq, from));
  }

  /** Stores and publishes a log's new signature or proof. */
  private void onSigned(LogState log, long provenBefore, Optional<LinkName> from) {
    node.out.log(new Write.Log(log));
    node.engine.onSigned(log.log(), from, node.now.monoMillis());
    runner.clocks().onVerified(log.log().author());
    if (log.log().author().equals(node.self) && log.verifiedSeq() > provenBefore) {
      node.incarnations.onVerified(log, node.now);
    }
  }

  private boolean isSignedByOwnKey(HeadSig sig) {
    Bytes input = node.parts.hash().headSignInput(sig.log(), sig.seq(), sig.chain());
    return node.parts.verifier().verify(node.parts.signer().publicKey(), input, sig.signature());
  }

  /**
   * Accepts a received public key if that is safe, and re-examines the tasks that the key may
   * verify.
   */
  void learnPublicKey(Bytes publicKey) {
    if (!publicKey.isEmpty() && node.roster.learnKey(publicKey)) {
      node.ledger.onKeyLearned(node.parts.verifier().author(publicKey));
      runner.waitingTasks().recheckAll();
    }
  }

  /** Writes a new task of this node. */
  TaskId addTask(Command.AddTask add) {
    return TaskId.of(writeOwn(Bytes.EMPTY, create(add)).id());
  }

  /** Adds a task for this node itself, with one attempt. */
  TaskId addOwnTask(ActionName action, Map<String, String> parameters) {
    return addTask(new Command.AddTask(action, node.self, Spec.of(parameters), false));
  }

  /** Writes a task of this node that is already done. */
  TaskId recordTask(Command.RecordTask command) {
    TaskId task = addOwnTask(command.action(), command.parameters());
    writeOwn(task.key().bytes(), TaskSteps.done(0, 1));
    return task;
  }

  /** Records a finished run as a task of this node. */
  TaskId recordRun(Command.RecordRun run) {
    TaskId task = addOwnTask(run.action(), run.parameters());
    writeOwn(task.key().bytes(), new Body.Note(run.note()));
    writeEnd(task.key(), 0, 1, run.done(), run.text());
    return task;
  }

  /** Writes how an attempt ended. After a failure, the first line of the text is the reason. */
  void writeEnd(TaskKey task, int gen, int term, boolean done, String text) {
    String[] reasonAndOutput = done ? new String[] {"", text} : text.split("\n", 2);
    if (reasonAndOutput.length > 1) {
      writeOwn(
          task.bytes(),
          new Body.Result(gen, term, Utf8.clip(reasonAndOutput[1], Body.TEXT_BYTES_MAX)));
    }
    String reason = Utf8.clip(reasonAndOutput[0], Body.REASON_BYTES_MAX);
    writeOwn(task.bytes(), done ? TaskSteps.done(gen, term) : TaskSteps.failed(gen, term, reason));
  }

  /**
   * Checks a task as {@link #addTask} does, without writing it.
   *
   * @throws IllegalArgumentException if {@link #addTask} would throw it
   */
  void checkTask(Command.AddTask add) {
    node.ownLog.check(create(add));
  }

  private Body.Create create(Command.AddTask add) {
    return new Body.Create(
        add.salt().orElseGet(this::salt),
        add.action(),
        add.target(),
        add.exclusive() ? add.target().map(this::epochOf).orElse(0) : 0,
        add.spec(),
        add.exclusive(),
        add.labels(),
        add.after().map(TaskId::bytes).orElse(Bytes.EMPTY));
  }

  private Bytes salt() {
    byte[] salt = new byte[Body.Create.SALT_BYTES];
    node.parts.random().nextBytes(salt);
    return Bytes.copyOf(salt);
  }

  /** Returns a node's current log epoch according to the ledger; 0 if unknown. */
  private int epochOf(Author target) {
    return target.equals(node.self)
        ? (int) node.ownLog.epoch()
        : TargetEpochs.newest(node.ledger, target);
  }
}
