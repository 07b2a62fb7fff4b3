package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.store.ContinuityStore;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node: starts and stops its thread, and lets any thread submit work to it.
 *
 * <p>One thread owns the core and the store, and {@link CommitLoop} runs on it. Callbacks of links,
 * jobs and commands only put an item into the inbox.
 */
public final class NodeDriver {
  private static final Logger LOG = LoggerFactory.getLogger(NodeDriver.class);
  private static final long END_TIMEOUT_MILLIS = 30_000;
  private static final long STOP_GRACE_MILLIS = 1_000;

  // Set at construction.
  private final NodeId name;
  private final NodeStore store;
  private final Inbox inbox = new Inbox();
  private final PendingFutures pendingFutures = new PendingFutures();
  private final NodeLinks links;
  private final CommitLoop loop;

  // set before the thread starts
  private Watchdog watchdog;

  // owned by the driver thread
  private boolean stopping;
  private final List<AfterCommitHook> hooks = new ArrayList<>();

  /**
   * Creates a node without starting it.
   *
   * @param enrolment receives messages from machines that do not know the swarm's key
   * @param hook called after each batch, if present
   */
  public NodeDriver(
      NodeId name,
      NodeStore store,
      ContinuityStore continuityStore,
      NodeFactory factory,
      List<Link> links,
      Jobs jobs,
      HealthText healthText,
      Supplier<Now> clocks,
      Enrolment enrolment,
      FrameInterceptor interceptor,
      Optional<AfterCommitHook> hook) {
    this.name = name;
    this.store = store;
    hook.ifPresent(hooks::add);
    this.links = new NodeLinks(name, links, inbox, healthText, enrolment, interceptor);
    this.loop =
        new CommitLoop(
            new StoreGuard(store),
            continuityStore,
            factory,
            this.links,
            jobs,
            clocks,
            this::runHooks,
            inbox);
  }

  private long runHooks(SwarmNode node, Now now) {
    long wakeMono = Long.MAX_VALUE;
    for (AfterCommitHook hook : hooks) {
      wakeMono = Math.min(wakeMono, hook.afterCommit(this, node, now));
    }
    return wakeMono;
  }

  /** Adds a hook that is called after each batch. Thread-safe; returns immediately. */
  public void addHook(AfterCommitHook hook) {
    inbox.put(l -> hooks.add(hook));
  }

  /**
   * Adds a gauge, so that the node warns before the resource runs out and refuses new tasks at its
   * limit. Call before starting the node.
   */
  public void addGauge(Gauge gauge) {
    loop.addGauge(gauge);
  }

  /** Completes with whether an action other than a script is running. */
  public CompletableFuture<Boolean> isRunningAction() {
    return query(node -> loop.isRunningAction());
  }

  /**
   * Rebuilds the core from the store with new settings, while the links stay up. The rate limits of
   * repairs are stored, so they carry over. Completes with false, and changes nothing, while an
   * action is running (see {@link #isRunningAction}), a frame is partly processed or the store is
   * read-only. The caller stops the jobs that are no longer used.
   */
  public CompletableFuture<Boolean> reload(NodeFactory factory, Jobs jobs) {
    CompletableFuture<Boolean> done = pendingFutures.create();
    inbox.put(l -> loop.reload(factory, jobs, done));
    return done;
  }

  /** Returns the store's notices for operators, oldest first. Thread-safe. */
  public List<String> storeNotices() {
    return store.notices();
  }

  /**
   * Makes the store as small as possible; may take long, writes continue meanwhile. Thread-safe.
   */
  public NodeStore.CompactionResult compact() throws StoreException {
    return store.compact();
  }

  /**
   * Opens the store, makes the new session durable, and starts the thread and the links.
   *
   * @throws StoreException if the store cannot be opened, read or written; it is closed then
   */
  public void start() throws StoreException {
    loop.open();
    loop.commitSession();
    inbox.put(l ->
        l.runAfterCommit(() -> links.all().forEach(link -> links.start(link, loop.session()))));
    startThread();
  }

  /**
   * Opens the store and starts the thread of a node without links, for reading it. The node is
   * read-only if the store cannot be written.
   *
   * @throws StoreException if the store cannot be opened or read; it is closed then
   */
  public void startWithoutLinks() throws StoreException {
    if (!links.all().isEmpty()) {
      throw new IllegalStateException("links need a durable session: use start");
    }
    loop.open();
    inbox.put(l -> l.apply(Event.Tick::new));
    startThread();
  }

  private void startThread() {
    Thread thread = new Thread(this::run, "node-" + name);
    thread.setDaemon(false);
    watchdog = new Watchdog(thread, links.all(), this::reintroduce);
    watchdog.start(ended());
    thread.start();
  }

  /** Adds a link to the running node and starts it. Thread-safe. */
  public void addLink(Link link) {
    addLink(link, false);
  }

  /** Like {@link #addLink(Link)}. For {@code spare}, see {@link Event.LinkAdded}. */
  public void addLink(Link link, boolean spare) {
    inbox.put(l -> l.apply(now -> new Event.LinkAdded(now, link.name(), spare)));
    inbox.put(l -> l.runAfterCommit(() -> links.add(link, loop.session())));
  }

  /**
   * Multiplies the intervals of periodic messages on a link by a factor (1 is normal), to meet a
   * data budget that the link itself does not know. Thread-safe; returns immediately.
   */
  public void throttleLink(LinkName link, int factor) {
    inbox.put(l -> l.apply(now -> new Event.LinkSlowed(now, link, factor)));
  }

  /**
   * Sets the members whose latest health reports this node relays. Thread-safe; returns
   * immediately.
   */
  public void setRelayedMembers(List<Author> members) {
    inbox.put(l -> l.apply(now -> new Event.RelayedMembersChanged(now, members)));
  }

  /**
   * Stops a link that {@link #addLink(Link)} added, and forgets it. Thread-safe; returns
   * immediately.
   *
   * @return a future that completes when the link's name can be reused
   */
  public CompletableFuture<Void> removeLink(LinkName link) {
    CompletableFuture<Void> gone = pendingFutures.create();
    inbox.put(l -> l.runAfterCommit(() -> remove(link, gone)));
    return gone;
  }

  private void remove(LinkName link, CompletableFuture<Void> gone) {
    Optional<Link> removed = links.remove(link);
    // Stop the link on another thread, because sending the shutdown notice may block.
    var _ =
        CompletableFuture.runAsync(() -> removed.ifPresent(one -> NodeLinks.stop(one, false)))
            .thenRun(() ->
                inbox.putAfterFrames(l -> {
                  links.forget(link);
                  l.apply(now -> new Event.LinkRemoved(now, link));
                  gone.complete(null);
                }));
  }

  /**
   * Sends an enrolment message over this link. Thread-safe; returns immediately. The message is
   * lost if the link does not exist or refuses it, so the sender repeats it until an answer comes.
   */
  public void post(LinkName link, Bytes message) {
    inbox.put(l -> l.runAfterCommit(() -> links.post(link, Channel.SYNC, message)));
  }

  /**
   * Sends frames that do not come from the core. They are lost if the link does not exist or
   * refuses them.
   */
  public void post(LinkName link, Channel channel, List<Bytes> frames) {
    inbox.put(
        l -> l.runAfterCommit(() -> frames.forEach(frame -> links.post(link, channel, frame))));
  }

  /** Sends an enrolment message over every link; see {@link #post(LinkName, Bytes)}. */
  public void postAll(Bytes message) {
    inbox.put(l -> l.runAfterCommit(() -> links.postAll(message)));
  }

  /**
   * Deletes a removed node's retained messages from the brokers. Thread-safe; returns immediately.
   */
  public void clearRetained(NodeId gone) {
    inbox.put(l -> l.runAfterCommit(() -> links.all().forEach(link -> link.clear(gone))));
  }

  /**
   * Resends all retained messages and introduces the node to every peer, as after a reconnection.
   * Thread-safe; returns immediately.
   */
  public void reintroduce() {
    inbox.put(l -> links.introduce(l, Optional.of("introduced again")));
  }

  /** Returns all links. Thread-safe. */
  public List<Link> links() {
    return List.copyOf(links.all());
  }

  /** Completes when the thread has ended: empty after {@link #stop}, else with the cause. */
  public CompletableFuture<Optional<Throwable>> ended() {
    return pendingFutures.ended();
  }

  /**
   * Submits a command to the core. Completes when its writes are durable, or exceptionally with
   * {@link StoreRefusedException} if the store failed.
   */
  public CompletableFuture<Reply.Result> command(Command command) {
    CompletableFuture<Reply.Result> result = pendingFutures.create();
    inbox.put(l -> loop.command(command, result));
    return result;
  }

  /**
   * Runs a query on the driver thread, between two batches. Completes exceptionally with {@link
   * StoreRefusedException} if the store cannot be read.
   */
  public <T> CompletableFuture<T> query(Function<SwarmNode, T> query) {
    CompletableFuture<T> answer = pendingFutures.create();
    inbox.put(l -> loop.query(query, answer));
    return answer;
  }

  /**
   * Sends a shutdown notice on all links, flushes them, closes the store, and returns when that is
   * done. Idempotent. A node that has failed sends no notice.
   *
   * @param planned whether an operator requested the stop; otherwise peers expect the node to
   *     return
   */
  public void stop(long graceMillis, boolean planned) {
    try {
      command(new Command.Shutdown(planned)).get(graceMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.info(
          "shutdown_notice=not-sent reason=\"{}\"",
          e.getCause() == null ? "timed out" : e.getCause().getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    inbox.put(l -> stopping = true);
    try {
      ended().get(END_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.error("stop=timed-out after_ms={}", END_TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    Optional<Throwable> cause = Optional.empty();
    StepTimer timer = new StepTimer();
    try {
      while (!stopping) {
        watchdog.setBusy(false);
        inbox.await(loop.waitMillis(), loop.gatherMillis());
        watchdog.setBusy(true);
        timer.begin();
        loop.step();
        timer.end();
      }
    } catch (Throwable e) {
      // Catch Errors too: callers waiting for the node to end must learn of every failure.
      LOG.error("node={} state=stopped reason=\"{}\"", name, e.getMessage(), e);
      cause = Optional.of(e);
    } finally {
      shutDown(cause.isPresent());
      pendingFutures.end(cause);
    }
  }

  private void shutDown(boolean failed) {
    runQuietly("jobs", () -> loop.jobs().stop(STOP_GRACE_MILLIS));
    links.stopAll(failed);
    runQuietly("store", store::close);
  }

  /** Runs a shutdown step and only logs its failure, so that the remaining steps still run. */
  private static void runQuietly(String component, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      LOG.warn("stop={} reason=\"{}\"", component, e.toString());
    }
  }
}
