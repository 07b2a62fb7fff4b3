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
  private static final int MAKERS_MAX = 1_024;

  /**
   * Delay before this node signs its new entries, so that a burst needs only one head signature.
   */
  static final long SIGN_PAUSE_MILLIS = 100;

  /**
   * Signing delay after a task starts in a busy swarm. Most tasks end within it, so one signature
   * covers both start and end.
   */
  private static final long START_SIGN_PAUSE_MILLIS = 5_000;

  private static final long NEVER = Long.MAX_VALUE;

  // Set at construction.
  private final NodeContext node;
  private final TaskRunner runner;

  // In-memory state.

  private long signDueMono;
  private final Map<Author, String> makers = new TreeMap<>();
  private long forgedEntries;
  private boolean leftBranches;
  private final EntriesAhead ahead;

  LedgerWriter(NodeContext node, RepairRecorder repairs, Restored restored) {
    this.node = node;
    this.ahead = new EntriesAhead(node);
    this.runner = new TaskRunner(node, repairs, this::writeStep, restored.due());
    if (restored.counter(Write.Counter.Name.ROSTER_VERSION) != node.roster.version()) {
      // The previous process ended before it had searched all tasks for due ones.
      runner.rosterChanged(true);
    }
    node.out.counter(Write.Counter.Name.EPOCH, node.own.epoch());
    signDueMono = NEVER;
    signBy(0);
  }

  /** Schedules a signature for this time at the latest if there is something to sign. */
  private void signBy(long mono) {
    if (node.own.lastSeq() > node.ledger.log(node.own.id()).provenSeq()) {
      signDueMono = Math.min(signDueMono, mono);
    }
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

  EntriesAhead ahead() {
    return ahead;
  }

  /** Begins a new epoch if this node's log cannot be continued with what is here. */
  void checkContinuity() {
    if (node.own.chain().isEmpty()) {
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    } else if (!leftBranches && Proofs.hasTooManyBranches(node.ledger.log(node.own.id()))) {
      // Peers can verify nothing more in a log with this many forks. Leave it only once per
      // process, so that a forger cannot use up epochs.
      leftBranches = true;
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    }
  }

  /**
   * Merges an entry and returns whether it was added; {@code from} is empty for this node's own. If
   * the heap or disk is at its limit, an entry of a new task is only counted as deferred; peers
   * resend it.
   */
  boolean merge(Entry entry, Optional<LinkName> from) {
    // An entry in this node's own log must be noticed: it shows a restored or duplicate node.
    if (!node.limits.admits(entry, node.ledger) && !entry.log().equals(node.own.id())) {
      node.mode.defer();
      return false;
    }
    return merge(entry, from, from, from.isPresent());
  }

  /**
   * Adds an entry of this node that a transport retained from an earlier incarnation. No member has
   * confirmed it, so it is pending on that link as on every other.
   */
  boolean mergeKept(Entry entry, LinkName from) {
    return merge(entry, Optional.of(from), Optional.empty(), true);
  }

  /**
   * Returns the name that a node gave in a bundle, if one was imported since the process started.
   */
  Optional<String> makerName(Author author) {
    return Optional.ofNullable(makers.get(author));
  }

  /**
   * Merges one part of a bundle. Its entries become pending on every link, like this node's own.
   */
  void takeCarried(Command.TakeCarried carried) {
    node.ledger.expect(carried.entries());
    carried.entries().forEach(entry -> merge(entry, Optional.empty(), Optional.empty(), true));
    carried.proofs().forEach(sig -> admit(sig, Optional.empty()));
    runner.clocks().carried(carried, this::writeStep);
    if (carried.entries().stream().map(Entry::body).anyMatch(Body::isOfTask)
        || !carried.heads().isEmpty()) {
      runner.claims().backlog().carried(carried.heads());
    }
    if (!carried.maker().equals(node.self)) { // This node's own bundle confirms no delivery.
      if (!carried.makerName().isEmpty() && makers.size() < MAKERS_MAX) {
        makers.put(carried.maker(), carried.makerName());
      }
      carried
          .heads()
          .forEach(
              heads ->
                  node.engine.carried(
                      carried.link(), carried.maker(), heads, node.now.monoMillis()));
    }
  }

  /** Merges entries from a snapshot, or new roster entries. */
  void takeImported(Command.ImportEntries imported) {
    node.ledger.expect(imported.entries());
    for (Entry entry : imported.entries()) {
      Optional<Ledger.Merged> merged = node.ledger.merge(entry);
      merged.ifPresent(added -> added(added, Optional.empty(), Optional.empty(), false));
      if (merged.isPresent() && entry.body().isOfTask()) {
        merged.get().task().ifPresent(key -> runner.merged(key, entry, Optional.empty(), true));
        runner.claims().backlog().imported();
      }
    }
    imported.proofs().forEach(sig -> admit(sig, Optional.empty()));
  }

  /**
   * Adds an entry.
   *
   * @param heldThere the link whose members already hold the entry; if empty, the entry is pending
   *     on all links
   * @param foreign whether another process wrote it, perhaps with this node's key
   */
  private boolean merge(
      Entry entry, Optional<LinkName> from, Optional<LinkName> heldThere, boolean foreign) {
    Optional<Ledger.Merged> merged = node.ledger.merge(entry);
    merged.ifPresent(added -> added(added, from, heldThere, foreign));
    return merged.isPresent();
  }

  /** Stores a newly merged entry and notifies the sync engine, the proofs and the task runner. */
  private void added(
      Ledger.Merged merged,
      Optional<LinkName> from,
      Optional<LinkName> heldThere,
      boolean foreign) {
    Entry entry = merged.stored().entry();
    write(merged);
    if (foreign) {
      witness(merged.stored());
    }
    node.engine.merged(merged.stored(), heldThere, node.now.monoMillis());
    long provenSeq = node.ledger.log(entry.log()).provenSeq();
    node.proofs.retry(entry).ifPresent(log -> signed(log, provenSeq, from));
    if (merged.newStanding()) {
      if (!merged.task().equals(Optional.of(TaskKey.ROSTER))) {
        // If the process ends before all tasks are searched, the next one must start again. The
        // roster's version cannot show that, since it did not change.
        node.out.counter(Write.Counter.Name.ROSTER_VERSION, 0);
      }
      runner.rosterChanged(merged.reopens());
      signBy(node.now.monoMillis() + SIGN_PAUSE_MILLIS);
    }
    Optional<TaskKey> task = merged.task().filter(key -> !key.equals(TaskId.ROSTER.key()));
    task.ifPresent(runner::changed);
    task.ifPresent(key -> runner.merged(key, entry, from, foreign));
  }

  private void write(Ledger.Merged merged) {
    node.out.append(new Write.Append(merged.stored()));
    merged.task().ifPresent(key -> node.out.live(new Write.Live(key, merged.liveEntries())));
    node.out.log(new Write.Log(merged.log()));
    node.out.digest(new Write.Digest(node.ledger.live()));
  }

  private void witness(StoredEntry stored) {
    Entry entry = stored.entry();
    ahead.witnessed(entry, node.clock.witness(entry.hlc(), node.now.wallMillis()));
    node.out.counter(Write.Counter.Name.HYBRID_TIME, node.clock.last().bits());
    if (entry.author().equals(node.self)) {
      witnessOwn(entry);
    }
  }

  /** Examines an entry in this node's name that this process did not write. */
  private void witnessOwn(Entry entry) {
    boolean genuine = node.roster.valid(entry);
    boolean atHand = entry.log().equals(node.own.id());
    if (genuine && atHand) {
      node.incarnations.contradicted(entry.seq(), node.now);
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    } else if (atHand) {
      forgedEntries++;
    }
    if (genuine) {
      node.incarnations.entry(entry, node.now);
    }
  }

  /**
   * Signs the current epoch and continues in a new one.
   *
   * @param known an earlier epoch and the sequence number that it reached, even if the ledger holds
   *     fewer of its entries
   */
  void openEpoch(Body.EpochStart.Cause cause, Optional<Body.EpochStart.Earlier> known) {
    sign();
    runner.nextSteps().restore().doubt();
    Entry start = node.own.newEpoch(cause, known, node.now.wallMillis());
    node.out.counter(Write.Counter.Name.EPOCH, node.own.epoch());
    mergeOwn(start);
  }

  private void writeStep(TaskView task, Body body) {
    writeOwn(body instanceof Body.Cancel ? task.id().bytes() : task.id().key().bytes(), body);
  }

  /** Writes an entry of this node. */
  Entry writeOwn(Bytes task, Body body) {
    Entry entry = node.own.compose(task, body, node.now.wallMillis());
    mergeOwn(entry);
    return entry;
  }

  private void mergeOwn(Entry entry) {
    node.out.counter(Write.Counter.Name.OWN_SEQ, node.own.lastSeq());
    node.out.counter(Write.Counter.Name.HYBRID_TIME, node.clock.last().bits());
    node.ledger
        .mergeOwn(entry)
        .ifPresent(merged -> added(merged, Optional.empty(), Optional.empty(), false));
    long mono = node.now.monoMillis();
    boolean starts = entry.body() instanceof Body.Life life && life.phase() == Phase.RUNNING;
    long pause = starts && node.engine.isBusy(mono) ? START_SIGN_PAUSE_MILLIS : SIGN_PAUSE_MILLIS;
    signDueMono = Math.min(signDueMono, mono + pause);
  }

  /**
   * Signs what this node wrote since its last head signature, and publishes the signature. Waits
   * for a roster that names this node: until then no other node could check the signature, and
   * HEADS would differ.
   */
  void sign() {
    signDueMono = NEVER;
    Optional<Bytes> chain = node.own.chain();
    if (chain.isEmpty() || !node.roster.vouchesFor(node.self)) {
      return;
    }
    Optional<LogState> signed = node.proofs.sign(node.own.id(), node.own.lastSeq(), chain.get());
    if (signed.isPresent()) {
      node.out.log(new Write.Log(signed.get()));
      node.engine.signed(node.own.id(), Optional.empty(), node.now.monoMillis());
    }
  }

  /** Verifies and stores a head signature made by another process. */
  void admit(HeadSig sig, Optional<LinkName> from) {
    keysMayHaveChanged(sig.publicKey());
    boolean atHand =
        sig.log().equals(node.own.id())
            && !node.ledger.log(node.own.id()).signature().equals(Optional.of(sig));
    if (atHand && genuineOwn(sig) && node.own.contradictedBy(sig)) {
      node.incarnations.contradicted(sig.seq(), node.now);
      openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    }
    long provenSeq = node.ledger.log(sig.log()).provenSeq();
    node.proofs.admit(sig).ifPresent(log -> signed(log, provenSeq, from));
  }

  /** Stores and publishes a log's new signature or proof. */
  private void signed(LogState log, long provenBefore, Optional<LinkName> from) {
    node.out.log(new Write.Log(log));
    node.engine.signed(log.log(), from, node.now.monoMillis());
    runner.clocks().verified(log.log().author());
    if (log.log().author().equals(node.self) && log.provenSeq() > provenBefore) {
      node.incarnations.proven(log, node.now);
    }
  }

  private boolean genuineOwn(HeadSig sig) {
    Bytes input = node.parts.hash().headSignInput(sig.log(), sig.seq(), sig.chain());
    return node.parts.verifier().verify(node.parts.signer().publicKey(), input, sig.signature());
  }

  /**
   * Accepts a received public key if that is safe, and re-examines the tasks that the key may
   * verify.
   */
  void keysMayHaveChanged(Bytes publicKey) {
    if (!publicKey.isEmpty() && node.roster.learn(publicKey)) {
      node.ledger.keyLearned(node.parts.verifier().author(publicKey));
      runner.waiting().lookAgain();
    }
  }

  /** Writes a new task of this node. */
  TaskId addTask(Command.AddTask add) {
    return TaskId.of(writeOwn(Bytes.EMPTY, create(add)).id());
  }

  /** Adds a task for this node itself, with one attempt. */
  TaskId addOwn(ActionName action, Map<String, String> parameters) {
    return addTask(new Command.AddTask(action, node.self, Spec.of(parameters), false));
  }

  /** Writes a task of this node that is already done. */
  TaskId recordTask(Command.RecordTask fact) {
    TaskId task = addOwn(fact.action(), fact.parameters());
    writeOwn(task.key().bytes(), TaskSteps.done(0, 1));
    return task;
  }

  /** Writes a task of this node for a run that has ended. */
  TaskId recordRun(Command.RecordRun run) {
    TaskId task = addOwn(run.action(), run.parameters());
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
    node.own.check(create(add));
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
        ? (int) node.own.epoch()
        : TargetEpochs.newest(node.ledger, target);
  }
}
