package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.Labels;
import io.echofield.swarmkit.core.node.claim.LeaseView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.context.Rejections;
import io.echofield.swarmkit.core.node.context.ResourceLimits;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.PendingEntries;
import io.echofield.swarmkit.core.sync.engine.Reachability;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * A node of the swarm: a deterministic core that turns each event into an outcome and performs no
 * I/O.
 *
 * <p>Equal constructor arguments and equal events give equal outcomes. {@link #apply} never throws
 * because of bad data from a peer or a file. Not thread-safe. The owner makes the writes of one or
 * more outcomes durable, calls {@link #onCommitted}, and only then sends, replies and starts jobs.
 */
public final class SwarmNode {
  /** Maximum number of intervals between two reports of a peer's ledger state. */
  private static final int REPORT_INTERVALS = 2;

  /** Time allowed for a ledger change to reach a peer and appear in that peer's statistics. */
  private static final long SETTLE_MILLIS = 3_000;

  private final NodeCore core;
  private final NodeContext node;
  private final EventHandler handler;
  private final FailureDates failureDates;

  // In-memory state.
  private boolean hasStarted;

  /** The wall-clock start time, adjusted whenever the clock is set. */
  private long startedWall;

  /**
   * Creates a node from what its store restored.
   *
   * @param storedContinuity the continuity record read at startup
   */
  public SwarmNode(
      NodeSettings settings, NodeParts parts, Restored restored, ContinuityFound storedContinuity) {
    this.core = new NodeCore(settings, parts, restored, storedContinuity);
    this.node = core.node;
    this.failureDates = new FailureDates(restored.arrivals());
    this.handler = new EventHandler(core, node);
  }

  /** Applies an event and returns the resulting writes, messages, replies and jobs. */
  public Outcome apply(Event event) {
    Now before = node.now;
    Now now = event.now();
    node.now = now;
    core.writer.runner().expireClaims(now);
    if (hasStarted) {
      detectClockStep(before, now);
    } else {
      begin(now);
    }
    if (event instanceof Event.StoreReadOnly fault) {
      // Switch to read-only mode first: if this is the first event, the continuity check would
      // otherwise write.
      node.storeMode.set(Optional.of(fault.why()));
    }
    core.checkContinuity();
    boolean tookEntries = event instanceof Event.Tick && core.messages.processNextSlice();
    handler.handle(event);
    core.peers.syncWithRoster();
    pump(now, event instanceof Event.Tick && !tookEntries);
    node.out.setUsesReserve(node.storeMode.usesReserve());
    return node.out.buildAndReset(wakeMono(now), node.storeMode.writable());
  }

  /** Runs the due work of each component. */
  private void pump(Now now, boolean tick) {
    boolean writable = node.storeMode.writable();
    node.engine.updateCatchUp(now.monoMillis());
    if (writable && now.monoMillis() >= core.writer.signDueMono()) {
      core.writer.sign();
    }
    if (writable && !core.shuttingDown) {
      if (tick && !node.storeMode.usesReserve()) {
        core.floors.step();
      }
      DisruptionGuard guard = core.repairs.guard();
      guard.updateLinkState(node.engine.reachability().isAnyLinkUp(), now);
      core.writer.runner().pump(now, tick);
      if (guard.pollTurnChanged()) {
        core.reporter.report(uptimeSeconds(), now);
      }
    }
    if (!core.shuttingDown) {
      core.reporter.pump(now, tick);
    }
    node.engine.pump(now.monoMillis());
    if (!core.shuttingDown) {
      core.gateway.pump(now.monoMillis());
      core.feeds.pump(now);
    }
    if (writable) {
      core.continuity.pump(now);
    }
  }

  private long wakeMono(Now now) {
    boolean writable = node.storeMode.writable();
    long wake = isProcessingFrame() ? now.monoMillis() : node.engine.wakeMono(now.monoMillis());
    if (writable) {
      wake = Math.min(wake, Math.min(core.writer.signDueMono(), core.continuity.dueMono()));
    }
    if (core.shuttingDown) {
      return wake;
    }
    if (writable) {
      wake =
          Math.min(
              wake,
              core.floors.isBusy() && !node.storeMode.usesReserve()
                  ? now.monoMillis()
                  : core.writer.runner().wakeMono(now.monoMillis()));
    }
    wake = Math.min(wake, core.feeds.dueMono());
    return Math.min(wake, Math.min(core.reporter.wakeMono(now), core.gateway.dueMono()));
  }

  /** Shifts recorded timestamps if the wall clock was set, so that ages stay correct. */
  private void detectClockStep(Now before, Now now) {
    long step = now.wallMillis() - before.wallMillis() - (now.monoMillis() - before.monoMillis());
    if (Math.abs(step) >= ClockStep.STEP_MILLIS_MIN) {
      ClockStep set = new ClockStep(startedWall, before.wallMillis(), step);
      startedWall += step;
      core.writer.entriesAhead().onClockStep();
      core.writer.runner().clocks().onClockStep();
      core.peers.onClockStep(set);
      node.rejections.onClockStep(set);
      core.reporter.onClockStep();
      core.continuity.onClockStep(set);
    }
  }

  private void begin(Now now) {
    hasStarted = true;
    core.startedMono = Math.min(core.startedMono, now.monoMillis());
    startedWall = now.wallMillis();
    node.board.expect(node.settings.expectedPeers(), now.wallMillis());
  }

  /**
   * Takes over from an earlier instance in this process, whose uncommitted changes are discarded.
   * Keeps its session and message stamps, which peers know, its health report and its peer state.
   * Call before any event.
   *
   * @param running the jobs that still run
   */
  public void resume(SwarmNode predecessor, List<Job.RunAction> running) {
    NodeCore earlier = predecessor.core;
    node.ledger.indexSnapshots().resume(earlier.node.ledger);
    node.ownLog.resume(earlier.node.ownLog);
    node.engine.resume(earlier.node.engine);
    node.out.counter(Write.Counter.Name.SESSION, node.engine.session());
    node.board.resume(earlier.node.board);
    core.peers.dropRemoved();
    earlier.node.board.peers().forEach(peer -> core.writer.learnPublicKey(peer.publicKey()));
    predecessor.failureDates.saved().ifPresent(failureDates::restore);
    core.gateway.resume(earlier.gateway);
    core.reporter.resume(earlier.reporter);
    node.storeMode.resume(earlier.node.storeMode);
    node.limits.resume(earlier.node.limits);
    core.startedMono = earlier.startedMono;
    core.shuttingDown = earlier.shuttingDown;
    core.isPlannedShutdown = earlier.isPlannedShutdown;
    core.writer.runner().resume(earlier.writer.runner(), running);
  }

  /** Sets the number of received frames still queued. Call before each event. */
  public void setUnreadFrames(int frames) {
    node.engine.setUnreadFrames(frames);
  }

  /** See {@link SyncEngine#isBusy}. */
  public boolean isBusy() {
    return node.engine.isBusy(node.now.monoMillis());
  }

  /** Call when the writes of all outcomes so far are durable and visible to the reader. */
  public void onCommitted(Now now) {
    node.ledger.onCommitted();
    core.writer.runner().leases().markSent(now);
  }

  /** Call when the continuity record of an outcome is durable. */
  public void onContinuitySaved(Continuity record) {
    core.continuity.onSaved(record);
  }

  /** Called when writing the continuity record failed. The previous record remains. */
  public void onContinuitySaveFailed(String reason) {
    core.continuity.onSaveFailed(reason);
  }

  /** Returns whether this node's log was interrupted, for example by a restored data folder. */
  public ContinuityView continuity(long nowWallMillis) {
    return core.continuity.view(nowWallMillis);
  }

  public Author self() {
    return node.self;
  }

  /** Returns the version that this program reports to others; empty if it is not known. */
  public String version() {
    return node.settings.version();
  }

  /**
   * Returns a node's rank for a subject, such as a task ID (M-6). All nodes compute the same rank;
   * compare ranks as unsigned.
   */
  public long rank(Bytes subject, Author author) {
    return node.parts.hash().rank(subject, author);
  }

  /**
   * Returns how long a machine on a link may be silent before that is reported: the given default,
   * or at least about an hour on a radio link.
   */
  public long silenceTimeoutMillis(LinkName link, long defaultMillis) {
    return isRadio(link)
        ? Math.max(defaultMillis, node.engine.reachability().silenceMillisMax(link))
        : defaultMillis;
  }

  /** Whether this node publishes a feed for metered members on a link. */
  public boolean publishesFeed(LinkName link) {
    return node.engine.reachability().publishesFeed(link);
  }

  /** See {@link Reachability#hopTo(LinkName, Author, long)}. */
  public Optional<Hop> hopTo(LinkName link, Author member) {
    return node.engine.reachability().hopTo(link, member, node.now.monoMillis());
  }

  /** See {@link Reachability#hopTo(Author, Predicate, long)}. */
  public Optional<Hop> hopTo(Author member, Predicate<LinkName> usable) {
    return node.engine.reachability().hopTo(member, usable, node.now.monoMillis());
  }

  /**
   * Returns a hop to a member that has not spoken since a link came up: over the link on which it
   * is pausing, or which reached it before a break.
   */
  public Optional<Hop> likelyHopTo(Author member, Predicate<LinkName> usable) {
    Reachability reachability = node.engine.reachability();
    return node.board
        .linkOfPause(member, node.now.wallMillis())
        .filter(usable)
        .flatMap(link -> reachability.hopTo(link, member, node.now.monoMillis()))
        .or(() -> reachability.formerHopTo(member, usable, node.now.monoMillis()));
  }

  /** Whether messages to a member may take a minute. */
  public boolean isSlowToReach(Author member) {
    return core.writer.runner().claims().distances().isSlowToReach(member);
  }

  /** Whether the last known route to a member uses no slow or metered link. */
  public boolean isLocal(Author member) {
    return core.writer.runner().claims().distances().isLocal(member);
  }

  /** Whether a link is a radio that is up. */
  public boolean isRadio(LinkName link) {
    return core.gateway.isRadio(link);
  }

  /**
   * Whether it is normal that a member has never reported its health. That is so if its entries
   * arrive anyway, for example in bundles, or if this node has only radio links, which do not relay
   * reports.
   */
  public boolean needsNoReport(PeerView view) {
    return view.peer().isEmpty()
        && view.author().isPresent()
        && (node.ledger.hasLogOf(view.author().get()) || hasOnlyRadios());
  }

  private boolean hasOnlyRadios() {
    List<LinkView> links = links();
    return !links.isEmpty() && links.stream().allMatch(link -> isRadio(link.name()));
  }

  /**
   * Returns the time of the latest event, which is the reference for all other times of this node.
   */
  public Now now() {
    return node.now;
  }

  /** Returns a node's labels, mode and actions; empty if it has not reported them. */
  public Optional<NodeProfile> profile(Author author) {
    return author.equals(self())
        ? core.profile.get()
        : node.board.peer(author).flatMap(Peer::profile);
  }

  /** Whether a peer's profile shows all labels of a task. */
  public boolean hasLabelsOf(Peer peer, TaskView task) {
    return Labels.of(peer).filter(labels -> labels.firstMissing(task).isEmpty()).isPresent();
  }

  public long session() {
    return node.engine.session();
  }

  /** Returns the log epoch that this node writes in, as an unsigned 32-bit number. */
  public long epoch() {
    return node.ownLog.epoch();
  }

  public Ledger ledger() {
    return node.ledger;
  }

  /** Whether a floor is about to be applied, or pruned entries may still be stored. */
  public boolean isPruning() {
    return core.floors.isBusy();
  }

  /** Returns the chain value at {@code seq} on the verified branch of a forked log, if known. */
  public Optional<Bytes> verifiedChain(LogId log, long seq) {
    return node.proofs.verifiedChain(log, seq);
  }

  public SwarmHash hash() {
    return node.parts.hash();
  }

  public RosterState roster() {
    return node.roster;
  }

  public FailureDates failureDates() {
    return failureDates;
  }

  public HealthBoard board() {
    return node.board;
  }

  /**
   * Returns the base's wall clock minus this node's monotonic one, as of its latest report. On the
   * base and in an open swarm, any peer's clock is used.
   */
  public OptionalLong referenceClockOffset() {
    return core.reporter.referenceClockOffset();
  }

  /** Returns the state of this node's remediation rules. */
  public Healer healer() {
    return core.repairs.healer();
  }

  /**
   * Returns why a rule is in report-only mode and how to enable it; empty if it runs its actions.
   */
  public Optional<Reason> whyPassive(Episode episode) {
    return core.repairs.whyPassive(episode);
  }

  /**
   * Returns the state of the rules at the latest event, including their actions of the last week.
   */
  public HealingState healingState() {
    return hasStarted ? core.repairs.state(node.now) : core.repairs.restoredState();
  }

  /** Returns this node's newest health report; empty before the first cycle has ended. */
  public Optional<HealthReport> report() {
    return core.reporter.report();
  }

  /** Returns the record that a peer would have of this node if it had just heard everything. */
  public Peer asPeer() {
    Message.Stamp stamp = node.engine.stamp();
    return new Peer(
        self(),
        nameOf(self()),
        Bytes.EMPTY,
        stamp.session(),
        stamp.counter(),
        report(),
        node.now.wallMillis(),
        false,
        version(),
        profile(self()));
  }

  /** Whether a health cycle has ended since this core was built. */
  public boolean hasChecked() {
    return core.reporter.hasChecked();
  }

  /** Returns what the checks found in the newest cycle, with reasons and details for this node. */
  public Findings findings() {
    return core.reporter.findings();
  }

  /** Returns the checks that failed to run in the newest cycle, one line each. */
  public List<String> checkErrors() {
    return core.reporter.checkErrors();
  }

  public List<LinkView> links() {
    return node.engine.views();
  }

  /** See {@link SyncEngine#pending}. */
  public PendingEntries pending(LinkName link, int oldestMax) {
    return node.engine.pending(link, oldestMax);
  }

  /**
   * Whether a link is in the current configuration. The store may also contain links from earlier
   * configurations.
   */
  public boolean isConfigured(LinkName link) {
    return node.settings.links().contains(link);
  }

  public Reachability reachability() {
    return node.engine.reachability();
  }

  /** See {@link SyncEngine#headsHash}. */
  public Bytes headsHash() {
    return node.engine.headsHash();
  }

  /** See {@link SyncEngine#hasConfirmed}. */
  public boolean hasConfirmed(Author member, StoredEntry entry) {
    return node.engine.hasConfirmed(member, entry);
  }

  /** Returns the number of entries that are pending on some link. */
  public long pendingEntries() {
    return node.engine.pending();
  }

  /** Returns the links that {@link #pendingEntries} takes into account. */
  public List<LinkName> countedLinks() {
    return node.engine.countedLinks();
  }

  /**
   * Whether this node was restored from a backup and is waiting for peers to resend its lost
   * entries (C-19).
   */
  public boolean awaitsLostEntries() {
    return core.writer.runner().nextSteps().restoreGate().isHolding();
  }

  public Rejections rejections() {
    return node.rejections;
  }

  /** Returns the number of entries that name this node as author, but that it did not write. */
  public long forgedEntries() {
    return core.writer.forgedEntries();
  }

  /** Returns the entries of each peer whose clock is still far ahead of this node's. */
  public List<EntriesAhead.FutureEntries> entriesAhead() {
    return core.writer.entriesAhead().current();
  }

  /** Returns why the store is read-only; empty if it is writable. */
  public Optional<ReadOnly> readOnly() {
    return node.storeMode.readOnly();
  }

  /** Returns the share of the store's reserve that pays for these writes, if any. */
  public Optional<ReserveShare> shareOf(List<Write> writes) {
    return core.writer.fullDisk().shareOf(writes);
  }

  /** Returns how close heap and disk are to their limits. */
  public ResourceLimits limits() {
    return node.limits;
  }

  /**
   * Returns how many entries and head signatures were deferred, because the store was read-only,
   * heap or disk were at their limit, or a single frame brought too many. Peers resend them.
   */
  public long deferredCount() {
    return node.storeMode.deferredCount();
  }

  /** Returns the number of unsettled tasks that are for this node or for any node. */
  int dueTasks() {
    return core.writer.runner().dueCount();
  }

  /** Returns how long this process had run at its latest event, in seconds. */
  public long uptimeSeconds() {
    return core.uptimeSeconds();
  }

  /** Whether a check or an action is running or about to start. */
  public boolean hasActiveWork() {
    boolean running =
        node.storeMode.writable()
            ? core.writer.runner().isBusy()
            : core.writer.runner().runningActions().isAnyRunning();
    return core.reporter.isChecking() || running;
  }

  /** Returns which node holds an any-node task, and until when; empty if none does. */
  public Optional<LeaseView> lease(TaskKey key) {
    return core.writer.runner().lease(key, node.now);
  }

  /** Returns why a task that this node could run is waiting; empty if it is not blocked. */
  public Optional<Reason> waitReason(TaskKey key) {
    return node.storeMode
        .waitReason()
        .filter(reason -> !node.storeMode.writable())
        .or(() -> core.writer.runner().waitingTasks().waitReason(key));
  }

  /** Returns whether {@link Command.StartRun} would start an action now, or why not. */
  public ExecutionGate.Verdict judgeWithoutTask(
      ActionName action, SortedMap<String, String> parameters, boolean parallel) {
    return core.writer.runner().nextSteps().judgeWithoutTask(action, parameters, parallel);
  }

  /** Whether the run that {@link Command.StartRun} started with this ID has not ended. */
  public boolean isRunning(TaskId run) {
    return core.writer.runner().runningActions().findRun(run.key()).isPresent();
  }

  /**
   * Returns the unsettled transfers that this node created or is the target of. The same list
   * instance is returned until one changes. The list may be incomplete shortly after startup.
   */
  public List<TaskView> transfers() {
    return core.writer.runner().nextSteps().transfers().list();
  }

  /** Returns whether a task for this node may run now. */
  public ExecutionGate.Verdict judge(TaskView task) {
    return core.writer.runner().nextSteps().judge(task, node.now);
  }

  /** Whether a task has expired by its creator's clock, as far as this node can tell. */
  public boolean isExpired(TaskView task, long nowWallMillis) {
    return core.writer.runner().clocks().isExpired(task, nowWallMillis);
  }

  /** Returns the tasks that are waiting on this node for the given reason. */
  public List<TaskKey> tasksWaitingFor(WaitCode code) {
    return core.writer.runner().waitingTasks().tasksWaitingFor(code);
  }

  /**
   * Whether the ledger has been unchanged long enough for every reachable peer to report its
   * current ledger state.
   */
  public boolean canCompareLedgers() {
    long reported =
        REPORT_INTERVALS
            * (node.settings.healthMillis() + node.engine.reachability().beaconIntervalMillisMax());
    return node.engine.quietMillis(node.now.monoMillis()) > reported;
  }

  /** Whether a peer has sent something since this ledger last changed. */
  public boolean hasReportedSinceChange(PeerView peer) {
    long changedMillis =
        node.now.wallMillis() - node.engine.quietMillis(node.now.monoMillis()) + SETTLE_MILLIS;
    return peer.peer().filter(known -> known.lastSeenWallMillis() > changedMillis).isPresent();
  }

  /**
   * Returns an author's name from the roster, its beacons or a bundle that it exported, in that
   * order. Falls back to its key ID.
   */
  public String nameOf(Author author) {
    return core.nameOf(author);
  }

  /**
   * Whether a large frame still has unprocessed entries. Each tick processes a slice; a new frame
   * would force all of them to be processed first.
   */
  public boolean isProcessingFrame() {
    return core.messages.hasRemainingSlices();
  }
}
