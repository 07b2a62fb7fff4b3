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
 * <p>If a commit or a read fails, the whole batch is void: its commands are refused, and the core
 * is rebuilt from what is durable. {@link StoreGuard} decides when the store works again. Until
 * then the core runs read-only, or not at all while the store cannot be read. The node's thread.
 */
final class CommitLoop {
  /** Most bytes of writes that one event may cause; an event that causes more is refused. */
  static final long OUTCOME_BYTES_MAX = NodeStore.BATCH_BYTES_MAX - Batch.BYTES_MAX;

  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);
  private static final long SLEEP_MILLIS_MAX = 60_000;

  /** How long a due timer of the core waits while there are items in the inbox. */
  private static final long LATE_MILLIS_MAX = 2_000;

  /** A step takes no further item after this time. Those that it took share one fsync. */
  private static final long ITEMS_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

  /** During a burst in a large group, the frames of this time share one step and one fsync. */
  private static final long GATHER_MILLIS = 100;

  // fixed
  private final StoreGuard store;
  private final ContinuityStore keeper;
  private final NodeLinks links;
  private final Supplier<Now> clocks;
  private final ToLongBiFunction<SwarmNode, Now> hook;
  private final Inbox inbox;

  private final Batch batch = new Batch();
  private final List<Runnable> refits = new ArrayList<>();
  private final List<Gauge> gauges = new ArrayList<>();
  private final RunningJobs runningJobs = new RunningJobs();
  private final SortedMap<Long, CompletableFuture<Reply.Result>> waiting = new TreeMap<>();
  // until the settings change
  private NodeFactory factory;
  private Jobs jobs;

  private SwarmNode node;
  private Optional<ReadOnly> reported = Optional.empty();
  private Optional<ContinuityBreak> lastBreak = Optional.empty();
  private long wakeMono;
  private long companionMono = Long.MAX_VALUE;
  private long nextCommandId;

  /** {@code companion}: see {@link AfterCommitHook#attend}. */
  CommitLoop(
      StoreGuard store,
      ContinuityStore keeper,
      NodeFactory factory,
      NodeLinks links,
      Jobs jobs,
      Supplier<Now> clocks,
      ToLongBiFunction<SwarmNode, Now> hook,
      Inbox inbox) {
    this.store = store;
    this.keeper = keeper;
    this.factory = factory;
    this.links = links;
    this.jobs = jobs;
    this.clocks = clocks;
    this.hook = hook;
    this.inbox = inbox;
  }

  /**
   * Opens the store and builds the core. Before the node's thread starts.
   *
   * @throws StoreException if the store cannot be opened or read; it is closed then
   */
  void open() throws StoreException {
    Restored restored = store.open();
    try {
      ContinuityFound found = keeper.look();
      lastBreak = found.kept().flatMap(Continuity::lastBreak);
      node = factory.create(restored, store.reader(), found);
    } catch (UncheckedIOException e) {
      store.close();
      throw StoreGuard.unreadable(e);
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Makes the new session durable, which links need. After {@link #open}.
   *
   * @throws StoreException if that fails; the store is closed then
   */
  void commitSession() throws StoreException {
    try {
      apply(Event.Tick::new);
      if (batch.broken().isPresent()) {
        throw StoreGuard.unreadable(batch.broken().get());
      }
      store.commitFirst(batch.writes());
    } catch (StoreException | RuntimeException e) {
      store.close();
      throw e;
    }
    node.committed(clocks.get());
    batch.written();
    batch.takeKept().ifPresent(this::keep);
  }

  long session() {
    return node.session();
  }

  /** Returns how long the thread may wait for an item, in milliseconds; may be negative. */
  long waitMillis() {
    long core = Math.min(wakeMono, companionMono);
    long wake = Math.min(store.isDown() ? Long.MAX_VALUE : core, store.retryMono());
    return Math.min(SLEEP_MILLIS_MAX, wake - mono());
  }

  /** Returns for how long further frames may gather before the next step, in milliseconds. */
  long gatherMillis() {
    return node.isBusy() ? GATHER_MILLIS : 0;
  }

  /**
   * Does what the next items of the inbox ask for, and what is due.
   *
   * @throws StoreException if the store is damaged, which ends the node
   */
  void step() throws StoreException {
    store.retry(mono()).ifPresent(this::rebuild);
    reportStore();
    gauges.forEach(this::measure);
    runItems();
    if (!store.isDown()) {
      runningJobs.due(store.readOnly().isEmpty()).forEach(this::apply);
    }
    // Items first: a timer that is due because nothing came may be needless after them.
    if (!takesFrame() && mono() - (inbox.isEmpty() ? 0 : LATE_MILLIS_MAX) >= wakeMono) {
      apply(Event.Tick::new);
    }
    commitAll();
    while (!refits.isEmpty()) {
      refits.remove(0).run();
      commitAll();
    }
    if (!store.isDown()) {
      try {
        companionMono = hook.applyAsLong(node, clocks.get());
      } catch (UncheckedIOException e) {
        batch.breakOff(e);
      }
      commitAll();
    }
  }

  /** See {@link NodeDriver#watch}. */
  void watch(Gauge gauge) {
    gauges.add(gauge);
  }

  /** Reports to the core how much it uses of a resource, if that changed. */
  private void measure(Gauge gauge) {
    Usage usage = gauge.look(mono());
    if (!node.limits().isNews(usage)) {
      return;
    }
    boolean before = node.limits().isFull(usage.resource());
    apply(now -> new Event.UsageMeasured(now, usage));
    if (before != node.limits().isFull(usage.resource())) {
      LOG.warn(
          "new-tasks={} {}={} detail=\"{}\"",
          before ? "accepted" : "refused",
          usage.resource().percentReading(),
          usage.percent(),
          usage.detail());
    }
  }

  private void runItems() throws StoreException {
    long end = System.nanoTime() + ITEMS_NANOS_MAX;
    do {
      Optional<Inbox.Item> item = next();
      if (item.isEmpty()) {
        return;
      }
      item.get().run(this);
      if (batch.full() || batch.isOver()) {
        commit();
      }
    } while (System.nanoTime() - end < 0);
  }

  /** Ticks make the core go on with a large frame; further frames wait for that. */
  private Optional<Inbox.Item> next() {
    return takesFrame()
        ? inbox.takeNotOfLinks().or(() -> Optional.of(loop -> loop.apply(Event.Tick::new)))
        : inbox.take();
  }

  private boolean takesFrame() {
    return !store.isDown() && node.takesFrame();
  }

  private long mono() {
    return clocks.get().monoMillis();
  }

  /**
   * Applies an event; its effects follow after the batch's commit. The event is dropped while the
   * store cannot be read.
   */
  void apply(Function<Now, Event> event) {
    if (store.isDown() || batch.isOver()) {
      return;
    }
    try {
      node.unreadFrames(inbox.frames());
      Outcome outcome = node.apply(event.apply(clocks.get()));
      long bytes = WriteBytes.of(outcome.writes());
      if (bytes > OUTCOME_BYTES_MAX) {
        batch.refuse(bytes);
      } else {
        batch.add(outcome, bytes);
        wakeMono = outcome.wakeAtMonoMillis();
      }
    } catch (UncheckedIOException e) {
      batch.breakOff(e);
    }
  }

  /** Runs this after the batch's commit, or after the core was rebuilt if the store failed. */
  void afterwards(Runnable last) {
    batch.last(last);
  }

  /** Applies a command; see {@link NodeDriver#command}. */
  void command(Command command, CompletableFuture<Reply.Result> result) {
    if (store.isDown()) {
      result.completeExceptionally(store.refusal());
      return;
    }
    long id = nextCommandId++;
    waiting.put(id, result);
    apply(now -> new Event.CommandReceived(now, id, command));
  }

  /** Answers a question after the batch's commit; see {@link NodeDriver#query}. */
  <T> void query(Function<SwarmNode, T> question, CompletableFuture<T> answer) {
    afterwards(() -> answer(question, answer, false));
  }

  /** {@code again}: whether the disk already failed on this question. */
  private <T> void answer(
      Function<SwarmNode, T> question, CompletableFuture<T> answer, boolean again) {
    if (store.isDown()) {
      answer.completeExceptionally(store.refusal());
    } else if (batch.isOver()) {
      inbox.put(loop -> loop.afterwards(() -> answer(question, answer, again)));
    } else {
      try {
        answer.complete(question.apply(node));
      } catch (UncheckedIOException e) {
        batch.breakOff(e);
        if (again) {
          answer.completeExceptionally(refusal(StoreGuard.unreadable(e)));
        } else {
          inbox.put(loop -> loop.afterwards(() -> answer(question, answer, true)));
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
    } while (batch.isOver());
  }

  /** Commits the batch and then does what follows from it. */
  private void commit() throws StoreException {
    Optional<CoreReset> reset = settle();
    while (reset.isPresent()) {
      fallBack(reset.get());
      reset = settle();
    }
    batch.takeLasts().forEach(Runnable::run);
  }

  /** Commits the batch and hands its effects over; returns what went wrong, if anything. */
  private Optional<CoreReset> settle() throws StoreException {
    if (store.isDown()) {
      return Optional.empty();
    }
    Optional<UncheckedIOException> broken = batch.broken();
    if (broken.isPresent()) {
      return Optional.of(store.readFailed(broken.get(), mono()));
    }
    Optional<CoreReset> reset = store.commit(batch.writes(), mono());
    if (reset.isPresent()) {
      return reset;
    }
    node.committed(clocks.get());
    long refusedBytes = batch.refusedBytes();
    handOver();
    return refusedBytes == 0
        ? Optional.empty()
        : Optional.of(store.tooLarge(refusedBytes, OUTCOME_BYTES_MAX, mono()));
  }

  /** Sends, replies and starts jobs, now that the batch is durable. */
  private void handOver() {
    runningJobs.committed();
    batch.written();
    batch.takeKept().ifPresent(this::keep);
    batch.takeSends().forEach(links::send);
    batch.takeReplies().forEach(this::reply);
    batch.takeJobs().forEach(this::begin);
  }

  private void reply(Reply reply) {
    CompletableFuture<Reply.Result> result = waiting.remove(reply.id());
    if (result != null) {
      result.complete(reply.result());
    }
  }

  private void begin(Job job) {
    runningJobs.begun(job);
    Jobs runner = jobs;
    runner.start(
        job,
        event ->
            inbox.put(
                loop -> {
                  // What the checks of earlier settings found is void.
                  if (runner == jobs || job instanceof Job.RunRemedy) {
                    runningJobs.ended(job, event);
                  }
                }));
  }

  /** Returns what runs the checks and actions now. */
  Jobs jobs() {
    return jobs;
  }

  /** Whether an action runs that is no script, or its end is not durable yet. */
  boolean acts() {
    return !runningJobs.running().stream().allMatch(Job.RunRemedy::isScript);
  }

  /** See {@link NodeDriver#reload}. */
  void reload(NodeFactory otherFactory, Jobs otherJobs, CompletableFuture<Boolean> done) {
    refits.add(() -> done.complete(refitNow(otherFactory, otherJobs)));
  }

  /** Call when everything is committed. */
  private boolean refitNow(NodeFactory otherFactory, Jobs otherJobs) {
    if (acts() || takesFrame() || store.readOnly().isPresent()) {
      return false;
    }
    SwarmNode next;
    try {
      next = otherFactory.create(store.restored(), store.reader(), keeper.look());
      // Otherwise it would compute every task again.
      next.ledger().memory().takeOver(node.ledger());
    } catch (UncheckedIOException e) {
      batch.breakOff(e);
      return false;
    }
    factory = otherFactory;
    jobs = otherJobs;
    runningJobs.forgetChecks();
    continueWith(next);
    return true;
  }

  /**
   * Writes the continuity record. A failure costs only the proof of continuity: the store is
   * already committed and holds the same data.
   */
  private void keep(Continuity record) {
    try {
      keeper.keep(record);
      node.continuityKept(record);
    } catch (IOException e) {
      LOG.warn("continuity=not-kept reason=\"{}\"", e.getMessage());
      node.continuityNotKept(String.valueOf(e.getMessage()));
    }
    if (!record.lastBreak().equals(lastBreak)) {
      lastBreak = record.lastBreak();
      lastBreak.ifPresent(
          seen ->
              LOG.warn(
                  "continuity={} epoch={} reason=\"{}\"",
                  seen.kind().word(),
                  Long.toHexString(record.epoch()),
                  seen.detail()));
    }
  }

  /** Refuses the commands of a void batch and rebuilds the core from what is durable. */
  private void fallBack(CoreReset reset) {
    if (reset.kept()) {
      handOver();
    }
    StoreRefusedException refused = refusal(reset.cause());
    List<CompletableFuture<Reply.Result>> refuse = new ArrayList<>(waiting.values());
    waiting.clear();
    refuse.forEach(result -> result.completeExceptionally(refused));
    runningJobs.rolledBack();
    batch.rollBack();
    reset.restored().ifPresent(this::rebuild);
  }

  private void rebuild(Restored restored) {
    try {
      continueWith(factory.create(restored, store.reader(), keeper.look()));
    } catch (UncheckedIOException e) {
      batch.breakOff(e);
    }
  }

  private void continueWith(SwarmNode next) {
    SwarmNode earlier = node;
    node = next;
    node.resume(earlier, runningJobs.running());
    if (store.readOnly().isPresent()) {
      reported = Optional.empty();
    }
    reportStore();
    apply(Event.Tick::new);
    links.introduce(this, Optional.empty());
  }

  /** Reports to the core whether writes can be made durable, if that changed. */
  private void reportStore() {
    Optional<ReadOnly> now = store.readOnly();
    if (now.equals(reported)) {
      return;
    }
    reported = now;
    if (store.isDown()) {
      // The core cannot run, so its last health goes out with the fault added.
      Reading fault = new Reading(now.orElseThrow().cause().reading(), 1_000, HealthState.CRITICAL);
      links.publish(node.session(), node.report().map(report -> report.and(fault)));
    } else {
      apply(
          at ->
              now.isPresent()
                  ? new Event.StoreReadOnly(at, now.get())
                  : new Event.StoreWritable(at));
    }
  }
}
