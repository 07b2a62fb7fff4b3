package io.echofield.swarmkit.app;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.LauncherCommands;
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
import io.echofield.swarmkit.app.node.VitalFiles;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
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
 * A running node: its event loop, links, health checks and API, and its broker if it has one.
 *
 * <p>{@link #start} returns once the node accepts commands; links and broker come up in the
 * background. {@link #close} sends the shutdown notice, flushes and releases all resources; it is
 * idempotent and thread-safe.
 */
public final class Agent implements NodeHost, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

  /**
   * Time that links get in one round to connect, read retained messages, reconcile, and send
   * pending entries.
   */
  private static final long LINK_SYNC_MILLIS = 3_000;

  private static final long ROUND_POLL_MILLIS = 50;

  // Set at construction.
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

  /**
   * Whether a {@code stop} call asked the agent to stop. After any other shutdown, its peers expect
   * it to return.
   */
  private volatile boolean stopRequested;

  private final List<AutoCloseable> resources = new ArrayList<>();
  private Optional<FolderLock> folderLock = Optional.empty();
  private Optional<HttpServers> servers = Optional.empty();
  private Optional<AgentRegistration> registration = Optional.empty();

  /** The loaded settings with their sources; empty if an embedding program built the settings. */
  private volatile Optional<SettingsResult.Loaded> loaded = Optional.empty();

  private volatile Optional<SettingsSource> source = Optional.empty();

  /** The current settings. A reload replaces them. */
  private volatile Settings settings;

  // The current node. It is replaced when it changes its swarm or reloads its settings.
  private volatile AgentNode node;
  private volatile boolean changing;

  private Agent(Settings settings, Optional<BrokerFactory> brokers, boolean live) {
    this.settings = settings;
    this.brokers = brokers;
    this.live = live;
  }

  /**
   * Starts a node without an embedded broker. The same user can manage it with the {@code
   * echofield} command.
   *
   * @throws AgentException if the node cannot start; nothing is left running
   */
  public static Agent start(Settings settings) throws AgentException {
    return start(settings, RunningAgents.of(Surroundings.ofThisProcess()), Optional.empty());
  }

  /**
   * Like {@link #start(Settings)}, but the node can run an embedded broker.
   *
   * @param brokers creates the broker if the settings enable it
   * @throws AgentException if the node cannot start; nothing is left running
   */
  public static Agent start(Settings settings, BrokerFactory brokers) throws AgentException {
    return start(settings, RunningAgents.of(Surroundings.ofThisProcess()), Optional.of(brokers));
  }

  /**
   * Starts a node.
   *
   * @param registry the registry in which the command line finds the agent
   * @param brokers creates the embedded broker; required only if the settings enable it
   * @throws AgentException if the node cannot start; nothing is left running
   */
  public static Agent start(
      Settings settings, RunningAgents registry, Optional<BrokerFactory> brokers)
      throws AgentException {
    return start(new Agent(settings, brokers, true), Optional.of(registry));
  }

  /**
   * Like {@link #start(Settings, RunningAgents, Optional)}, but also records the source of each
   * setting. Waits up to a minute if the disk of the data folder is not mounted yet.
   *
   * @throws AgentException if the node cannot start; nothing is left running
   */
  public static Agent start(
      SettingsResult.Loaded loaded, RunningAgents registry, Optional<BrokerFactory> brokers)
      throws AgentException {
    MountWait.await(loaded);
    Agent agent = new Agent(loaded.settings(), brokers, true);
    agent.loaded = Optional.of(loaded);
    return start(agent, Optional.of(registry));
  }

  /** Starts a node with additional features. For tests. */
  static Agent startWith(
      List<FeatureModule> extraFeatures, Settings settings, RunningAgents registry)
      throws AgentException {
    Agent agent = new Agent(settings, Optional.empty(), true);
    agent.features.addAll(extraFeatures);
    return start(agent, Optional.of(registry));
  }

  /** Sets the source from which {@code agent reload} reads the settings. */
  public void reloadFrom(SettingsSource files) {
    source = Optional.of(files);
  }

  private static Agent start(Agent agent, Optional<RunningAgents> registry) throws AgentException {
    try {
      agent.lockDataFolder();
      agent.open();
      if (registry.isPresent()) {
        agent.startServers(registry.get());
      }
      return agent;
    } catch (AgentException | RuntimeException e) {
      agent.close();
      throw e;
    }
  }

  /**
   * Opens the store of a stopped node for reading and writing. Starts no links, checks or tasks.
   *
   * @throws AgentException if another agent has locked the store, or it cannot be opened
   */
  public static Agent offline(Settings settings) throws AgentException {
    return start(new Agent(settings, Optional.empty(), false), Optional.empty());
  }

  /**
   * Locks the data folder before reading anything in it: two processes that start a new node at the
   * same time would each make a key for it.
   */
  private void lockDataFolder() throws AgentException {
    Path folder = settings.dataDir();
    NodeFolders folders = new NodeFolders(folder);
    folders.requireDisk();
    try {
      FileDates.repair(folder);
      // Refusing to start would not protect keys that are already on a disk without permissions,
      // so the status command warns instead.
      folders.create(settings.unprotectedData() || Files.exists(folders.keys()));
      String holder = settings.nodeId().text();
      folderLock =
          Optional.of(
              live
                  ? FolderLock.acquire(folder, holder)
                  : FolderLock.acquireForReading(folder, holder));
    } catch (StoreException e) {
      throw StoreErrors.toAgentException(e);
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
    // Completes a move to another swarm that a crash may have interrupted.
    Optional<Path> unusedArchive = SwarmMove.finish(new NodeFolders(settings.dataDir()));
    new VitalFiles(new NodeFolders(settings.dataDir())).repair();
    AgentNode opened =
        live
            ? AgentNode.start(settings, features, brokers, brokerSlot, jobs, this::requestStop)
            : AgentNode.offline(settings, features, this::requestStop);
    node = opened;
    var _ =
        opened
            .driver()
            .ended()
            .thenAccept(cause -> {
              if (node == opened && !changing) {
                ended.complete(cause);
              }
            });
  }

  /**
   * Completes {@link #ended()} on another thread. The owner may close the agent from a callback,
   * and closing waits for calls in progress.
   */
  private void requestStop() {
    stopRequested = true;
    var _ = ended.completeAsync(Optional::empty);
  }

  @Override
  public <T> T change(AgentNode from, Change<T> change) throws AgentException {
    return withoutCalls(() -> restart(from, false, change));
  }

  @Override
  public Optional<SettingsSource> settingsSource() {
    return source;
  }

  @Override
  public void restartWith(AgentNode from, SettingsResult.Loaded next) throws AgentException {
    Settings now = from.settings();
    Settings then = StoredSettings.read(new NodeFolders(now.dataDir())).applyTo(next.settings());
    boolean endsBroker =
        !now.broker().equals(then.broker()) || !now.topicRoot().equals(then.topicRoot());
    var _ = withoutCalls(() -> restart(from, endsBroker, () -> openWith(next)));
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
    gate.restartLock().lock();
    try {
      return steps.apply();
    } finally {
      gate.restartLock().unlock();
    }
  }

  private synchronized <T> T restart(AgentNode from, boolean endsBroker, Change<T> change)
      throws AgentException {
    requireOpen();
    if (node != from) {
      throw new AgentException(
          Exit.UNAVAILABLE, "this node was restarted meanwhile", "echofield status");
    }
    changing = true;
    try {
      if (endsBroker) {
        // The messages that it holds while the sources are away would end with it.
        brokerSlot.disconnectDevices();
      }
      node.close(true);
      try {
        return change.apply();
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

  /** Whether the node is being restarted, for example to change its swarm. */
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

  /** Returns the node's API for calls from this process. */
  public AgentCalls api() {
    return api;
  }

  /**
   * Registers a listener for future events: a task changed, a machine's state changed, or a problem
   * began or ended. Events are delivered in order on a dedicated thread. The listener may call the
   * API.
   *
   * @return a handle that removes the listener; closing the agent also removes it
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
    long before = countEntries();
    Reply.Result result = node.driver().command(new Command.ImportEntries(entries, proofs)).join();
    if (result instanceof Reply.Refused refused) {
      throw new IllegalStateException(refused.reason());
    }
    return countEntries() - before;
  }

  private long countEntries() {
    return node.driver()
        .query(n -> n.ledger().logs().values().stream().mapToLong(LogState::count).sum())
        .join();
  }

  /** Lets the launcher script run commands in this process. An offline agent ignores this. */
  public void serveCommands(LauncherCommands commands) {
    servers.ifPresent(running -> running.serveCommands(commands));
  }

  /** Returns the port of the HTTP API, or 0 for an offline agent. */
  public int httpPort() {
    return servers.map(HttpServers::port).orElse(0);
  }

  /**
   * Returns the result of the embedded broker's first start: its endpoints, or a {@link
   * BrokerException}. Empty if there is no broker, or if a command that closed the swarm enabled it
   * rather than the configuration; the node can run without such a broker.
   */
  public Optional<CompletableFuture<BrokerEndpoints>> brokerStart() {
    boolean configured = node.settings().broker().equals(settings.broker());
    if (!configured) {
      return Optional.empty();
    }
    return node.broker().map(BrokerHost::firstStart);
  }

  /**
   * Returns a future that completes when the agent must shut down: with an empty value after a stop
   * request, otherwise with the fatal error. The owner must then close the agent.
   */
  public CompletableFuture<Optional<Throwable>> ended() {
    return ended;
  }

  /**
   * Checks whether the node's event loop is running. The future completes with true when the loop
   * responds, and with false if it has ended. It does not complete while the loop hangs.
   *
   * <p>A node with a full or failing disk is considered alive: it retries, and stops if the disk
   * cannot recover. So is a node that is changing its swarm. Links and health checks are ignored,
   * since the loop never waits for them.
   */
  public CompletableFuture<Boolean> alive() {
    if (changing) {
      return CompletableFuture.completedFuture(true);
    }
    return node.driver()
        .query(n -> true)
        .exceptionally(failure -> changing || failure instanceof StoreRefusedException);
  }

  /**
   * Waits until a health cycle has ended, due tasks have run, and each connected link has had time
   * to sync.
   *
   * @return whether the round completed before the timeout
   */
  public boolean awaitRound(long timeoutMillis) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    long syncDeadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LINK_SYNC_MILLIS);
    while (System.nanoTime() < deadline && !ended.isDone()) {
      if (isIdle() && System.nanoTime() > syncDeadline) {
        return true;
      }
      Thread.sleep(ROUND_POLL_MILLIS);
    }
    return false;
  }

  private boolean isIdle() {
    try {
      return node.driver().query(n -> n.report().isPresent() && !n.hasActiveWork()).join();
    } catch (CompletionException e) {
      return false; // The store is unavailable, or the node has stopped.
    }
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    listeners.close();
    synchronized (this) {
      // Stop scripts first, while the node can still record their results and answer their cleanup
      // calls.
      jobs.hold().begin();
      jobs.scripts().stopAll();
      brokerSlot.disconnectDevices();
      if (node != null) {
        node.close(stopRequested);
      }
      jobs.scripts().stopAll(); // Another script may have started in the meantime.

      brokerSlot.stop();
    }
    folderLock.ifPresent(resources::add);
    for (AutoCloseable resource : resources) {
      try {
        resource.close();
      } catch (Exception e) {
        LOG.warn(
            "stop resource={} reason=\"{}\"", resource.getClass().getSimpleName(), e.getMessage());
      }
    }
    ended.complete(Optional.empty());
  }

  private void startServers(RunningAgents registry) throws AgentException {
    HttpServers opened = HttpServers.open(settings, features, api, () -> node.driver());
    resources.add(opened);
    servers = Optional.of(opened);
    AgentRegistration newRegistration =
        new AgentRegistration(
            registry, settings.dataDir(), new HostPort(settings.http().host(), opened.port()));
    resources.add(newRegistration);
    registration = Optional.of(newRegistration);
    newRegistration.register(name());
  }

  @Override
  public boolean isOneOfSeveral() {
    return registration.filter(AgentRegistration::isOneOfSeveral).isPresent();
  }
}
