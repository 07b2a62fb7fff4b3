package io.echofield.swarmkit.app;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.agents.AgentRegistration;
import io.echofield.swarmkit.app.agents.MountWait;
import io.echofield.swarmkit.app.calls.CallRouter;
import io.echofield.swarmkit.app.calls.ChangeGate;
import io.echofield.swarmkit.app.features.Features;
import io.echofield.swarmkit.app.folder.FileDates;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.folder.StoreErrors;
import io.echofield.swarmkit.app.jobs.AgentJobs;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.BrokerSlot;
import io.echofield.swarmkit.app.membership.calls.SwarmMove;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.HttpServers;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.node.SettingsSource;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.driver.StoreRefusedException;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.events.EventFeed;
import io.echofield.swarmkit.feature.events.EventListeners;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node: the loop, its links and checks, its API, and its broker if it has one.
 *
 * <p>{@link #start} returns once the node accepts commands; links and broker come up in the
 * background. {@link #close} sends the shutdown notice, flushes and releases everything:
 * idempotent, any thread.
 */
public final class Agent implements NodeHost, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

  /**
   * Time for links in one round: to come up, read retained messages, reconcile, and send pending
   * entries.
   */
  private static final long LINK_TURN_MILLIS = 3_000;

  private static final long ROUND_POLL_MILLIS = 50;

  // fixed
  private final Optional<BrokerFactory> brokers;
  private final BrokerSlot brokerSlot = new BrokerSlot();
  private final AgentJobs jobs = new AgentJobs();
  private final boolean live;
  private final List<FeatureModule> features = new ArrayList<>(Features.modules());
  private final ChangeGate gate = new ChangeGate();
  private final CallRouter api = new CallRouter(this, gate);
  private final EventListeners listeners = new EventListeners();
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();
  private final AtomicBoolean closed = new AtomicBoolean();

  /** Whether a {@code stop} call ends the agent. After any other end its peers expect it back. */
  private volatile boolean askedToStop;

  private final List<AutoCloseable> beside = new ArrayList<>();
  private Optional<FolderLock> hold = Optional.empty();
  private Optional<HttpServers> servers = Optional.empty();
  private Optional<AgentRegistration> registration = Optional.empty();

  /** Where the settings come from; empty if a program made them. */
  private volatile Optional<SettingsResult.Loaded> loaded = Optional.empty();

  private volatile Optional<SettingsSource> source = Optional.empty();

  /** A reload replaces them. */
  private volatile Settings settings;

  // while it lives: another one once the node changes its swarm
  private volatile AgentNode node;
  private volatile boolean changing;

  private Agent(Settings settings, Optional<BrokerFactory> brokers, boolean live) {
    this.settings = settings;
    this.brokers = brokers;
    this.live = live;
  }

  /**
   * Starts a node without a broker of its own. The {@code echofield} command of this process's user
   * finds it.
   *
   * @throws AgentException if it cannot start; nothing is left running then
   */
  public static Agent start(Settings settings) throws AgentException {
    return start(settings, RunningAgents.of(Surroundings.ofThisProcess()), Optional.empty());
  }

  /**
   * Starts a node that can run a broker of its own, as {@link #start(Settings)} does otherwise.
   *
   * @param brokers makes the broker if the settings switch it on
   * @throws AgentException if it cannot start; nothing is left running then
   */
  public static Agent start(Settings settings, BrokerFactory brokers) throws AgentException {
    return start(settings, RunningAgents.of(Surroundings.ofThisProcess()), Optional.of(brokers));
  }

  /**
   * Starts a node.
   *
   * @param known where the agent makes itself known to the command line
   * @param brokers makes the node's own broker; needed only if the settings switch it on
   * @throws AgentException if it cannot start; nothing is left running then
   */
  public static Agent start(Settings settings, RunningAgents known, Optional<BrokerFactory> brokers)
      throws AgentException {
    return start(new Agent(settings, brokers, true), Optional.of(known));
  }

  /**
   * As {@link #start(Settings, RunningAgents, Optional)}, for a node that knows the sources of its
   * settings. Waits a minute if the disk of the data folder is not mounted yet.
   *
   * @throws AgentException if it cannot start; nothing is left running then
   */
  public static Agent start(
      SettingsResult.Loaded loaded, RunningAgents known, Optional<BrokerFactory> brokers)
      throws AgentException {
    MountWait.await(loaded);
    Agent agent = new Agent(loaded.settings(), brokers, true);
    agent.loaded = Optional.of(loaded);
    return start(agent, Optional.of(known));
  }

  /** Starts a node with further features, for tests. */
  static Agent startWith(List<FeatureModule> more, Settings settings, RunningAgents known)
      throws AgentException {
    Agent agent = new Agent(settings, Optional.empty(), true);
    agent.features.addAll(more);
    return start(agent, Optional.of(known));
  }

  /** Tells the agent where {@code agent reload} gets its settings. */
  public void reloadFrom(SettingsSource files) {
    source = Optional.of(files);
  }

  private static Agent start(Agent agent, Optional<RunningAgents> known) throws AgentException {
    try {
      agent.hold();
      agent.open();
      if (known.isPresent()) {
        agent.serve(known.get());
      }
      return agent;
    } catch (AgentException | RuntimeException e) {
      agent.close();
      throw e;
    }
  }

  /**
   * Opens the store of a node that does not run, to read it and add to it. Starts no links, checks
   * or tasks.
   *
   * @throws AgentException if an agent holds it, or it cannot be opened
   */
  public static Agent offline(Settings settings) throws AgentException {
    return start(new Agent(settings, Optional.empty(), false), Optional.empty());
  }

  /**
   * Locks the data folder before reading anything in it: two processes that start a new node at the
   * same time would each make a key for it.
   */
  private void hold() throws AgentException {
    Path folder = settings.dataDir();
    NodeFolders folders = new NodeFolders(folder);
    folders.requireDisk();
    try {
      FileDates.mend(folder);
      // The first release put keys on any disk. A refusal would not protect those; status warns.
      folders.make(settings.unprotectedData() || Files.exists(folders.keys()));
      String holder = settings.nodeId().text();
      hold =
          Optional.of(
              live ? FolderLock.take(folder, holder) : FolderLock.takeToRead(folder, holder));
    } catch (StoreException e) {
      throw StoreErrors.refusal(e);
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot write in the data folder " + folder + ": " + FileErrors.of(e),
          Files.exists(folders.keys())
              ? "make that disk writable or free some space there, then start the node again"
              : "make it writable, or choose another one with --data-dir",
          e);
    }
  }

  private void open() throws AgentException {
    // A crash may have stopped a move to another swarm.
    Optional<Path> unusedArchive = SwarmMove.finish(new NodeFolders(settings.dataDir()));
    AgentNode opened =
        live
            ? AgentNode.start(settings, features, brokers, brokerSlot, jobs, this::endSoon)
            : AgentNode.offline(settings, features, this::endSoon);
    node = opened;
    CompletableFuture<Void> unused =
        opened
            .driver()
            .ended()
            .thenAccept(
                cause -> {
                  if (node == opened && !changing) {
                    ended.complete(cause);
                  }
                });
  }

  /** Completes on another thread: the owner may close the agent in it, which waits for answers. */
  private void endSoon() {
    askedToStop = true;
    CompletableFuture<Optional<Throwable>> unused = ended.completeAsync(Optional::empty);
  }

  @Override
  public <T> T change(AgentNode from, Change<T> change) throws AgentException {
    return withoutCalls(() -> restart(from, change));
  }

  @Override
  public Optional<SettingsSource> settingsSource() {
    return source;
  }

  @Override
  public void restartWith(AgentNode from, SettingsResult.Loaded next) throws AgentException {
    AgentNode unused = change(from, () -> openWith(next));
  }

  private AgentNode openWith(SettingsResult.Loaded next) throws AgentException {
    Settings before = settings;
    settings = next.settings();
    jobs.hold().end();
    try {
      open();
    } catch (AgentException | RuntimeException e) {
      settings = before;
      throw e;
    }
    loaded = Optional.of(next);
    return node;
  }

  @Override
  public <T> T withoutCalls(Change<T> steps) throws AgentException {
    gate.restart().lock();
    try {
      return steps.make();
    } finally {
      gate.restart().unlock();
    }
  }

  private synchronized <T> T restart(AgentNode from, Change<T> change) throws AgentException {
    requireOpen();
    if (node != from) {
      throw new AgentException(
          Exit.UNAVAILABLE, "this node was restarted meanwhile", "echofield status");
    }
    changing = true;
    try {
      node.close(true);
      try {
        return change.make();
      } finally {
        if (node == from) {
          reopen();
        }
      }
    } finally {
      changing = false;
    }
  }

  private void requireOpen() throws AgentException {
    if (closed.get()) {
      throw new AgentException(Exit.UNAVAILABLE, "the agent is stopping", "start it again");
    }
  }

  private void reopen() throws AgentException {
    requireOpen();
    try {
      open();
      if (registration.isPresent()) {
        registration.get().register(name());
      }
    } catch (AgentException | RuntimeException e) {
      ended.complete(Optional.of(e));
      throw e;
    }
  }

  @Override
  public NodeId name() {
    return node.settings().nodeId();
  }

  @Override
  public AgentNode node() {
    return node;
  }

  /** Whether the node is stopped for a moment, to change its swarm. */
  public boolean isChanging() {
    return changing;
  }

  @Override
  public boolean isClosed() {
    return closed.get();
  }

  @Override
  public boolean isLive() {
    return live;
  }

  @Override
  public Optional<BrokerFactory> brokers() {
    return brokers;
  }

  @Override
  public Settings configured() {
    return settings;
  }

  @Override
  public Optional<SettingsResult.Loaded> loaded() {
    return loaded;
  }

  /** Calls to this node, in this process. */
  public AgentCalls api() {
    return api;
  }

  /**
   * Calls a listener for each event from now on, in their order and on a thread of its own: a task
   * changed, a machine's state changed, a problem began or ended. The listener may make calls.
   *
   * @return ends the listening; closing the agent does so too
   */
  public AutoCloseable listen(Consumer<Map<String, Object>> listener) {
    return listeners.add(new EventFeed(api, () -> node.driver()), listener);
  }

  /** Returns notices for the operator about the store, oldest first. */
  public List<String> storeNotices() {
    return node.driver().storeNotices();
  }

  /**
   * Merges entries from a file.
   *
   * @return how many entries were new
   */
  public long take(List<Entry> entries, List<HeadSig> proofs) {
    long before = entries();
    Reply.Result result = node.driver().command(new Command.ImportEntries(entries, proofs)).join();
    if (result instanceof Reply.Refused refused) {
      throw new IllegalStateException(refused.reason());
    }
    return entries() - before;
  }

  private long entries() {
    return node.driver()
        .query(n -> n.ledger().logs().values().stream().mapToLong(LogState::count).sum())
        .join();
  }

  /** The port of the API; 0 if this is no running agent. */
  public int httpPort() {
    return servers.map(HttpServers::port).orElse(0);
  }

  /**
   * The endpoints of the node's own broker, or a {@link BrokerException} if its first start failed.
   * Empty if it has none, or one that no configuration asked for but a command that closed the
   * swarm: without that one the node still runs.
   */
  public Optional<CompletableFuture<BrokerEndpoints>> brokerStart() {
    boolean configured = node.settings().broker().equals(settings.broker());
    if (!configured) {
      return Optional.empty();
    }
    return node.broker().map(BrokerHost::firstStart);
  }

  /**
   * Completes when the agent is to end: empty after a request to stop, else with the error that
   * broke the node. The owner then closes it.
   */
  public CompletableFuture<Optional<Throwable>> ended() {
    return ended;
  }

  /**
   * Checks whether the node's loop runs: true as soon as it answers, false if it has ended. Does
   * not complete while the loop hangs.
   *
   * <p>A node whose disk is full or fails is alive: it retries the disk, and ends if that is
   * hopeless. Links and health checks do not count, since the loop never waits for them. A node
   * that changes its swarm is alive.
   */
  public CompletableFuture<Boolean> alive() {
    if (changing) {
      return CompletableFuture.completedFuture(true);
    }
    return node.driver()
        .query(n -> true)
        .exceptionally(why -> changing || why instanceof StoreRefusedException);
  }

  /**
   * Waits for one round of everything: a health cycle ended, due tasks ran, and every link that
   * came up has had its turn to compare and send.
   *
   * @return whether all of it happened within the time
   */
  public boolean awaitRound(long timeoutMillis) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    long turnOver = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LINK_TURN_MILLIS);
    while (System.nanoTime() < deadline && !ended.isDone()) {
      if (rested() && System.nanoTime() > turnOver) {
        return true;
      }
      Thread.sleep(ROUND_POLL_MILLIS);
    }
    return false;
  }

  private boolean rested() {
    try {
      return node.driver().query(n -> n.report().isPresent() && !n.busy()).join();
    } catch (CompletionException e) {
      return false; // the store is down, or the node ended
    }
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    listeners.close();
    synchronized (this) {
      // While the node still records results, and answers scripts that clean up.
      jobs.hold().begin();
      jobs.scripts().endAll();
      if (node != null) {
        node.close(askedToStop);
      }
      jobs.scripts().endAll(); // one may have been about to start

      brokerSlot.stop();
    }
    hold.ifPresent(beside::add);
    for (AutoCloseable resource : beside) {
      try {
        resource.close();
      } catch (Exception e) {
        LOG.warn(
            "stop resource={} reason=\"{}\"", resource.getClass().getSimpleName(), e.getMessage());
      }
    }
    ended.complete(Optional.empty());
  }

  private void serve(RunningAgents where) throws AgentException {
    HttpServers opened = HttpServers.open(settings, features, api, () -> node.driver());
    beside.add(opened);
    servers = Optional.of(opened);
    AgentRegistration made =
        new AgentRegistration(
            where, settings.dataDir(), new HostPort(settings.http().host(), opened.port()));
    beside.add(made);
    registration = Optional.of(made);
    made.register(name());
  }

  @Override
  public boolean isOneOfSeveral() {
    return registration.filter(AgentRegistration::isOneOfSeveral).isPresent();
  }
}
