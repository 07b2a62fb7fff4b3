package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.store.ContinuityStore;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a batch of events to the core, commits it once, and only then sends, replies and starts
 * jobs.
 *
 * <p>If a commit or a read fails, the whole batch is discarded: its commands are refused, and the
 * core is rebuilt from what is durable. {@link StoreGuard} decides when the store works again.
 * Until then the core runs read-only, or not at all while the store cannot be read. Confined to the
 * driver thread.
 */
final class CommitLoop {
  /** Maximum size of the writes that one event may cause; an event that causes more is refused. */
  static final long OUTCOME_BYTES_MAX = NodeStore.BATCH_BYTES_MAX - Batch.BYTES_MAX;

  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);
  private static final long SLEEP_MILLIS_MAX = 60_000;

  /** Maximum delay of a due core timer while the inbox has items. */
  private static final long TIMER_DELAY_MILLIS_MAX = 2_000;

  /**
   * Maximum time for which one step takes items from the inbox. All items of a step share one
   * fsync.
   */
  private static final long ITEMS_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * How long frames are collected during a burst in a large group, so that they share one step and
   * one fsync.
   */
  private static final long GATHER_MILLIS = 100;

  // Set at construction.
  private final StoreGuard store;
  private final ContinuityStore continuityStore;
  private final NodeLinks links;
  private final Supplier<Now> clocks;
  private final ToLongBiFunction<SwarmNode, Now> hook;
  private final Inbox inbox;

  private final Batch batch = new Batch();
  private final List<Runnable> pendingReloads = new ArrayList<>();
  private final List<Gauge> gauges = new ArrayList<>();
  private final RunningJobs runningJobs = new RunningJobs();
  private final SortedMap<Long, CompletableFuture<Reply.Result>> resultByCommandId =
      new TreeMap<>();
  // replaced when the settings are reloaded
  private NodeFactory factory;
  private Jobs jobs;

  private SwarmNode node;
  private Optional<ReadOnly> reportedReadOnly = Optional.empty();
  private Optional<ContinuityBreak> lastBreak = Optional.empty();
  private long wakeMono;
  private long hookWakeMono = Long.MAX_VALUE;
  private long nextCommandId;

  /** The share of the latest entries, which also pays for the head signature that follows them. */
  private Optional<ReserveShare> share = Optional.empty();

  /** Creates the loop. For {@code hook}, see {@link AfterCommitHook#afterCommit}. */
  CommitLoop(
      StoreGuard store,
      ContinuityStore continuityStore,
      NodeFactory factory,
      NodeLinks links,
      Jobs jobs,
      Supplier<Now> clocks,
      ToLongBiFunction<SwarmNode, Now> hook,
      Inbox inbox) {
    this.store = store;
    this.continuityStore = continuityStore;
    this.factory = factory;
    this.links = links;
    this.jobs = jobs;
    this.clocks = clocks;
    this.hook = hook;
    this.inbox = inbox;
  }

  /**
   * Opens the store and builds the core. Call before the driver thread starts.
   *
   * @throws StoreException if the store cannot be opened or read; it is closed then
   */
  void open() throws StoreException {
    Restored restored = store.open();
    try {
      ContinuityFound found = continuityStore.load();
      lastBreak = found.savedRecord().flatMap(Continuity::lastBreak);
      node = factory.create(restored, store.reader(), found);
    } catch (UncheckedIOException e) {
      store.close();
      throw StoreGuard.readException(e);
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Makes the new session durable, as required before links start. Call after {@link #open}.
   *
   * @throws StoreException if that fails; the store is closed then
   */
  void commitSession() throws StoreException {
    try {
      reportStore();
      apply(Event.Tick::new);
      if (batch.readFailure().isPresent()) {
        throw StoreGuard.readException(batch.readFailure().get());
      }
      store.commitFirst(batch.writes());
    } catch (StoreException | RuntimeException e) {
      store.close();
      throw e;
    }
    node.onCommitted(clocks.get());
    batch.clearWrites();
    batch.takeContinuity().ifPresent(this::saveContinuity);
  }

  long session() {
    return node.session();
  }

  /** Returns how long the thread may wait for an item, in milliseconds; may be negative. */
  long waitMillis() {
    long core = Math.min(wakeMono, hookWakeMono);
    long wake = Math.min(store.isDown() ? Long.MAX_VALUE : core, store.retryMono());
    return Math.min(SLEEP_MILLIS_MAX, wake - monoMillis());
  }

  /** Returns how long to collect further frames before the next step, in milliseconds. */
  long gatherMillis() {
    return node.isBusy() ? GATHER_MILLIS : 0;
  }

  /**
   * Runs the next inbox items and any due timers, and commits the result.
   *
   * @throws StoreException if the store is damaged, which ends the node
   */
  void step() throws StoreException {
    store.retry(monoMillis()).ifPresent(this::rebuild);
    reportStore();
    gauges.forEach(this::measure);
    runItems();
    if (!store.isDown()) {
      runningJobs.takeDueResults(store.isWritable()).forEach(this::apply);
    }
    // Inbox items run before timers, because an item may make a due timeout unnecessary.
    if (!isProcessingFrame()
        && monoMillis() - (inbox.isEmpty() ? 0 : TIMER_DELAY_MILLIS_MAX) >= wakeMono) {
      apply(Event.Tick::new);
    }
    commitAll();
    while (!pendingReloads.isEmpty()) {
      pendingReloads.removeFirst().run();
      commitAll();
    }
    if (!store.isDown()) {
      try {
        hookWakeMono = hook.applyAsLong(node, clocks.get());
      } catch (UncheckedIOException e) {
        batch.abort(e);
      }
      commitAll();
    }
  }

  /** See {@link NodeDriver#addGauge}. */
  void addGauge(Gauge gauge) {
    gauges.add(gauge);
  }

  /** Reports a gauge's resource usage to the core if it has changed. */
  private void measure(Gauge gauge) {
    Usage usage = gauge.measure(monoMillis());
    if (!node.limits().changesReading(usage)) {
      return;
    }
    boolean wasFull = node.limits().isFull(usage.resource());
    apply(now -> new Event.UsageMeasured(now, usage));
    if (wasFull != node.limits().isFull(usage.resource())) {
      LOG.warn(
          "new-tasks={} {}={} detail=\"{}\"",
          wasFull ? "accepted" : "refused",
          usage.resource().percentReading(),
          usage.percent(),
          usage.detail());
    }
  }

  private void runItems() throws StoreException {
    long end = System.nanoTime() + ITEMS_NANOS_MAX;
    do {
      Optional<Inbox.Item> item = nextItem();
      if (item.isEmpty()) {
        return;
      }
      item.get().run(this);
      // In the reserve, each item is charged to its own share before the next one runs.
      if (batch.isFull() || batch.needsRebuild() || store.usesReserve()) {
        commit();
      }
    } while (System.nanoTime() - end < 0);
  }

  /**
   * Returns the next item to run. While the core is part-way through a large frame, further frames
   * wait and ticks advance the current one.
   */
  private Optional<Inbox.Item> nextItem() {
    return isProcessingFrame()
        ? inbox.takeNonLinkItem().or(() -> Optional.of(loop -> loop.apply(Event.Tick::new)))
        : inbox.take();
  }

  private boolean isProcessingFrame() {
    return !store.isDown() && node.isProcessingFrame();
  }

  private long monoMillis() {
    return clocks.get().monoMillis();
  }

  /**
   * Applies an event; its effects follow after the batch's commit. The event is dropped while the
   * store cannot be read.
   */
  void apply(Function<Now, Event> event) {
    if (store.isDown() || batch.needsRebuild()) {
      return;
    }
    try {
      node.setUnreadFrames(inbox.frameCount());
      Outcome outcome = node.apply(event.apply(clocks.get()));
      long bytes = WriteBytes.of(outcome.writes());
      if (bytes > OUTCOME_BYTES_MAX) {
        batch.refuse(bytes);
      } else {
        batch.add(outcome, bytes);
        wakeMono = outcome.wakeAtMonoMillis();
        if (store.usesReserve()) {
          share = node.shareOf(batch.writes()).or(() -> share);
        }
      }
    } catch (UncheckedIOException e) {
      batch.abort(e);
    }
  }

  /**
   * Runs the callback after the batch's commit, or after the core was rebuilt if the store failed.
   */
  void runAfterCommit(Runnable callback) {
    batch.addCallback(callback);
  }

  /** Applies a command; see {@link NodeDriver#command}. */
  void command(Command command, CompletableFuture<Reply.Result> result) {
    if (store.isDown()) {
      result.completeExceptionally(store.refusal());
      return;
    }
    long id = nextCommandId++;
    resultByCommandId.put(id, result);
    apply(now -> new Event.CommandReceived(now, id, command));
  }

  /** Answers a query after the batch's commit; see {@link NodeDriver#query}. */
  <T> void query(Function<SwarmNode, T> query, CompletableFuture<T> answer) {
    runAfterCommit(() -> answer(query, answer, false));
  }

  /**
   * Runs a query, and retries it once after a read failure. {@code isRetry} is true for that retry.
   */
  private <T> void answer(
      Function<SwarmNode, T> query, CompletableFuture<T> answer, boolean isRetry) {
    if (store.isDown()) {
      answer.completeExceptionally(store.refusal());
    } else if (batch.needsRebuild()) {
      inbox.put(loop -> loop.runAfterCommit(() -> answer(query, answer, isRetry)));
    } else {
      try {
        answer.complete(query.apply(node));
      } catch (UncheckedIOException e) {
        batch.abort(e);
        if (isRetry) {
          answer.completeExceptionally(refusal(StoreGuard.readException(e)));
        } else {
          inbox.put(loop -> loop.runAfterCommit(() -> answer(query, answer, true)));
        }
      } catch (RuntimeException e) {
        answer.completeExceptionally(e);
      }
    }
  }

  private static StoreRefusedException refusal(StoreException e) {
    return new StoreRefusedException(e.reason(), e.getMessage());
  }

  private void commitAll() throws StoreException {
    do {
      commit();
    } while (batch.needsRebuild());
  }

  /** Commits the batch, rebuilds the core if that fails, and runs the batch's callbacks. */
  private void commit() throws StoreException {
    Optional<CoreReset> reset = tryCommit();
    while (reset.isPresent() || !store.readOnly().equals(reportedReadOnly)) {
      reset.ifPresentOrElse(this::recover, this::reportStore);
      reset = tryCommit();
    }
    batch.takeCallbacks().forEach(Runnable::run);
  }

  /** Commits the batch and dispatches its effects. Returns the failure, if any. */
  private Optional<CoreReset> tryCommit() throws StoreException {
    if (store.isDown()) {
      return Optional.empty();
    }
    Optional<UncheckedIOException> broken = batch.readFailure();
    if (broken.isPresent()) {
      return Optional.of(store.onReadFailure(broken.get(), monoMillis()));
    }
    Optional<CoreReset> reset = store.commit(batch.writes(), monoMillis());
    if (reset.isPresent()) {
      return reset;
    }
    if (!batch.writes().isEmpty()) {
      share.ifPresent(store::charge);
    }
    node.onCommitted(clocks.get());
    long refusedBytes = batch.refusedBytes();
    dispatchEffects();
    return refusedBytes == 0
        ? Optional.empty()
        : Optional.of(store.refuseTooLarge(refusedBytes, OUTCOME_BYTES_MAX, monoMillis()));
  }

  /** Sends, replies and starts jobs, now that the batch is durable. */
  private void dispatchEffects() {
    runningJobs.onCommitted();
    batch.clearWrites();
    batch.takeContinuity().ifPresent(this::saveContinuity);
    batch.takeSends().forEach(links::send);
    batch.takeReplies().forEach(this::reply);
    batch.takeJobs().forEach(this::startJob);
  }

  private void reply(Reply reply) {
    CompletableFuture<Reply.Result> result = resultByCommandId.remove(reply.id());
    if (result != null) {
      result.complete(reply.result());
    }
  }

  private void startJob(Job job) {
    runningJobs.onStarted(job);
    Jobs runner = jobs;
    runner.start(
        job,
        event ->
            inbox.put(loop -> {
              // Ignore the results of health checks that were started before a reload.
              if (runner.equals(jobs) || job instanceof Job.RunAction) {
                runningJobs.onEnded(job, event);
              }
            }));
  }

  /** Returns the current runner of health checks and actions. */
  Jobs jobs() {
    return jobs;
  }

  /** Whether an action other than a script is running, or its result is not durable yet. */
  boolean isRunningAction() {
    return !runningJobs.runningActions().stream().allMatch(Job.RunAction::isScript);
  }

  /** See {@link NodeDriver#reload}. */
  void reload(NodeFactory newFactory, Jobs newJobs, CompletableFuture<Boolean> done) {
    pendingReloads.add(() -> done.complete(tryReload(newFactory, newJobs)));
  }

  /**
   * Rebuilds the core with new settings; returns false if that is not possible now. Call when
   * everything is committed.
   */
  private boolean tryReload(NodeFactory newFactory, Jobs newJobs) {
    if (isRunningAction() || isProcessingFrame() || !store.isWritable()) {
      return false;
    }
    SwarmNode next;
    try {
      next = newFactory.create(store.restored(), store.reader(), continuityStore.load());
      // Reuse the cached task states, so that the new core need not recompute them.
      next.ledger().indexSnapshots().takeOver(node.ledger());
    } catch (UncheckedIOException e) {
      batch.abort(e);
      return false;
    }
    factory = newFactory;
    jobs = newJobs;
    runningJobs.discardCheckResults();
    replaceCore(next);
    return true;
  }

  /**
   * Writes the continuity record. A failure loses no data, only the continuity check: the store is
   * already committed and holds the same data.
   */
  private void saveContinuity(Continuity record) {
    try {
      continuityStore.save(record);
      node.onContinuitySaved(record);
    } catch (IOException e) {
      LOG.warn("continuity=not-kept reason=\"{}\"", e.getMessage());
      node.onContinuitySaveFailed(String.valueOf(e.getMessage()));
    }
    if (!record.lastBreak().equals(lastBreak)) {
      lastBreak = record.lastBreak();
      lastBreak.ifPresent(seen ->
          LOG.warn(
              "continuity={} epoch={} reason=\"{}\"",
              seen.kind().word(),
              Long.toHexString(record.epoch()),
              seen.detail()));
    }
  }

  /** Refuses the commands of a discarded batch and rebuilds the core from what is durable. */
  private void recover(CoreReset reset) {
    if (reset.writesDurable()) {
      dispatchEffects();
    }
    StoreRefusedException refused = refusal(reset.cause());
    List<CompletableFuture<Reply.Result>> refuse = new ArrayList<>(resultByCommandId.values());
    resultByCommandId.clear();
    refuse.forEach(result -> result.completeExceptionally(refused));
    runningJobs.onRolledBack();
    batch.rollBack();
    reset.restored().ifPresent(this::rebuild);
  }

  private void rebuild(Restored restored) {
    try {
      replaceCore(factory.create(restored, store.reader(), continuityStore.load()));
    } catch (UncheckedIOException e) {
      batch.abort(e);
    }
  }

  private void replaceCore(SwarmNode next) {
    SwarmNode earlier = node;
    node = next;
    node.resume(earlier, runningJobs.runningActions());
    if (store.readOnly().isPresent()) {
      reportedReadOnly = Optional.empty();
    }
    reportStore();
    apply(Event.Tick::new);
    links.introduce(this, Optional.empty());
  }

  /** Reports to the core whether writes can be made durable, if that changed. */
  private void reportStore() {
    Optional<ReadOnly> now = store.readOnly();
    if (now.equals(reportedReadOnly)) {
      return;
    }
    reportedReadOnly = now;
    if (store.isDown()) {
      // The core cannot run, so publish its last health report with the store failure added.
      Reading fault = new Reading(now.orElseThrow().cause().reading(), 1_000, HealthState.CRITICAL);
      links.publish(node.session(), node.report().map(report -> report.plusReading(fault)));
    } else {
      apply(at ->
          now.isPresent() ? new Event.StoreReadOnly(at, now.get()) : new Event.StoreWritable(at));
    }
  }
}
