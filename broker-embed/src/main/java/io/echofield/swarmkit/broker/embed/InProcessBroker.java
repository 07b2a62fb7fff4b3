package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.embedded.EmbeddedExtension;
import com.hivemq.embedded.EmbeddedHiveMQ;
import com.hivemq.extension.sdk.api.services.admin.AdminService;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.LocalBroker;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.LinkThread;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the broker in this JVM, for tests and as a library.
 *
 * <p>The broker starts about 60 threads, sets process-wide options, and may call {@code
 * System.exit} if its files are damaged. So nodes use {@link ChildBroker}. Only one may run in a
 * JVM. After {@code stop} the same object can start again.
 */
public final class InProcessBroker implements LocalBroker {
  private static final Logger LOG = LoggerFactory.getLogger(InProcessBroker.class);

  /** Startup timeout, needed because the broker does not report every failure to start. */
  static final long START_TIMEOUT_SECONDS = 90;

  // Set at construction.
  private final BrokerSettings settings;
  private final boolean inMemory;
  private final Consumer<NavigableMap<String, String>> configurationEditor;
  private final Consumer<String> stepListener;
  private final Consumer<DroppedTopic> dropListener;
  private final BiConsumer<String, MissedMessages> missListener;
  private final BiConsumer<String, Boolean> unknownListener;
  private final Qos0Deliveries deliveries = new Qos0Deliveries();

  /**
   * Lock for the account table. It is held only briefly, even while the broker starts or removes
   * old data.
   */
  private final Object accountsLock = new Object();

  // Guarded by accountsLock.
  private BrokerAccess access;
  private Optional<AccessControl> accessControl = Optional.empty();

  // Set while the broker is running. Guarded by this object's monitor.
  @GuardedBy("this")
  private RunningBroker runningBroker;

  @GuardedBy("this")
  private Consumer<BrokerState> listener;

  /** The access policy, which exists before the broker listens. */
  private record AccessControl(AccessPolicy policy, List<Bytes> ownPins) {}

  /** A running broker and its resources. */
  private record RunningBroker(
      EmbeddedHiveMQ broker, AccessExtension extension, ExecutorService loginTimer) {}

  public InProcessBroker(BrokerSettings settings) {
    this(settings, configuration -> {});
  }

  /**
   * Creates a broker with a modified configuration file, for tests.
   *
   * @param configurationEditor modifies the configuration before it is written
   */
  InProcessBroker(
      BrokerSettings settings, Consumer<NavigableMap<String, String>> configurationEditor) {
    this(
        settings,
        /* inMemory= */ false,
        configurationEditor,
        step -> {},
        dropped -> {},
        (client, missed) -> {},
        (node, admitted) -> {});
  }

  /**
   * @param stepListener receives a description of each startup step
   * @param unknownListener receives each name that is not in the roster, and whether it was
   *     admitted
   */
  InProcessBroker(
      BrokerSettings settings,
      boolean inMemory,
      Consumer<NavigableMap<String, String>> configurationEditor,
      Consumer<String> stepListener,
      Consumer<DroppedTopic> dropListener,
      BiConsumer<String, MissedMessages> missListener,
      BiConsumer<String, Boolean> unknownListener) {
    this.unknownListener = unknownListener;
    this.inMemory = inMemory;
    this.settings = settings;
    this.configurationEditor = configurationEditor;
    this.stepListener = stepListener;
    this.dropListener = dropListener;
    this.missListener = missListener;
    this.access = settings.access();
  }

  @Override
  public synchronized BrokerEndpoints start(Consumer<BrokerState> onChange) throws BrokerException {
    if (runningBroker != null) {
      throw new IllegalStateException("this broker is already running");
    }
    Listeners requested = Listeners.of(settings);
    List<Bytes> pins = requested.ownKey().map(OwnKey::allPins).orElse(List.of());
    BrokerFolders folders = BrokerFolders.of(settings.folder());
    AccessExtension extension =
        new AccessExtension(
            createAccessControl(pins),
            new UnstoredAcknowledgements(folders, inMemory),
            new DropLog(dropListener, LinkThread::monoMillis),
            new ExpectedSubscribers(folders.subscribersFile()),
            deliveries,
            missListener,
            unknownListener);
    folders.prepare();
    requested.requireFree();
    NavigableMap<String, String> configuration = requested.configuration();
    if (inMemory) {
      BrokerConfiguration.storeNothing(configuration);
    }
    configurationEditor.accept(configuration);
    BrokerConfiguration.write(folders.configurationFile(), configuration);
    BrokerTuning.quietLogs();
    BrokerTuning.apply();
    EmbeddedHiveMQ broker = build(folders, extension);
    try {
      stepListener.accept("its code and stored messages to load");
      startWithTimeout(broker, requested);
      BrokerInternals internals = BrokerInternals.of(broker, extension.syncPeriod());
      extension.attach(internals);
      stepListener.accept("an answer on its own port");
      BrokerEndpoints endpoints = requested.requireLive(listeners(extension), extension.probe());
      if (pins.size() > 1) {
        InheritedKeyContexts.install(broker, internals.channels());
      }
      stepListener.accept("the removal of former accounts");
      extension.evict();
      runningBroker =
          new RunningBroker(broker, extension, StalledLogins.watch(internals.channels()));
      listener = onChange;
      return endpoints;
    } catch (BrokerException e) {
      close(broker);
      throw e;
    }
  }

  @Override
  public void admit(BrokerAccess next) {
    updateAccounts(next);
    evict();
  }

  /**
   * Admits only the accounts in this table from now on. Never waits, not even for a broker that is
   * starting, because its port may already be open.
   */
  void updateAccounts(BrokerAccess next) {
    synchronized (accountsLock) {
      access = next;
      accessControl.ifPresent(
          open -> open.policy().replaceTable(new AccessTable(next, open.ownPins())));
    }
  }

  /** Removes everything that belongs to removed accounts. Waits for a broker that is starting. */
  void evict() {
    RunningBroker current;
    synchronized (this) {
      current = runningBroker;
    }
    if (current != null) {
      current.extension().evict();
    }
  }

  Qos0Deliveries deliveries() {
    return deliveries;
  }

  @Override
  public synchronized long beginLeave(String clientId) {
    return runningBroker == null
        ? 0
        : runningBroker
            .extension()
            .beginLeave(ClientIds.ofTool(BrokerAccess.AGENT_ACCOUNT, clientId));
  }

  @Override
  public synchronized void disconnectDevices() {
    if (runningBroker != null) {
      runningBroker.extension().disconnectDevices();
    }
  }

  @Override
  public synchronized void stop() {
    if (runningBroker == null) {
      return;
    }
    disconnectDevices();
    EmbeddedHiveMQ broker = runningBroker.broker();
    runningBroker.loginTimer().shutdownNow();
    runningBroker = null;
    close(broker);
    listener.accept(BrokerState.STOPPED);
  }

  private AccessPolicy createAccessControl(List<Bytes> ownPins) throws BrokerException {
    synchronized (accountsLock) {
      AccessPolicy policy = policy(new AccessTable(access, ownPins));
      accessControl = Optional.of(new AccessControl(policy, ownPins));
      return policy;
    }
  }

  private AccessPolicy policy(AccessTable table) throws BrokerException {
    try {
      return new AccessPolicy(new NodeTopics(settings.topicRoot()), settings.anonymous(), table);
    } catch (IllegalArgumentException e) {
      throw new BrokerException(Reason.FAILED, e.getMessage(), e);
    }
  }

  private static EmbeddedHiveMQ build(BrokerFolders folders, AccessExtension access) {
    EmbeddedExtension extension =
        EmbeddedExtension.builder()
            .withId("swarmkit-access")
            .withName("SwarmKit access")
            .withVersion("1")
            .withExtensionMain(access)
            .build();
    EmbeddedHiveMQ broker =
        EmbeddedHiveMQ.builder()
            .withConfigurationFolder(folders.configuration())
            .withDataFolder(folders.data())
            .withExtensionsFolder(folders.extensions())
            .withEmbeddedExtension(extension)
            .withoutLoggingBootstrap()
            .build();
    BrokerTuning.denyWithoutAuthenticator();
    return broker;
  }

  private void startWithTimeout(EmbeddedHiveMQ broker, Listeners requested) throws BrokerException {
    // HiveMQ replaces the JVM's default uncaught-exception handler with one that may exit the
    // process.
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    try {
      broker.start().get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      // Another program may have taken a port since the check.
      requested.requireFree();
      throw new BrokerException(Reason.FAILED, "broker did not start: " + rootCauseMessage(e), e);
    } catch (TimeoutException e) {
      throw new BrokerException(
          Reason.FAILED, "broker did not start within " + START_TIMEOUT_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BrokerException(Reason.FAILED, "interrupted while starting the broker", e);
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(handler);
    }
  }

  private static List<LiveListener> listeners(AccessExtension access) throws BrokerException {
    AdminService admin =
        access
            .admin()
            .orElseThrow(
                () -> new BrokerException(Reason.FAILED, "broker runs without access control"));
    List<LiveListener> live = new ArrayList<>();
    for (var found : admin.getServerInformation().getListener()) {
      live.add(
          new LiveListener(
              found.getListenerType().name(), found.getBindAddress(), found.getPort()));
    }
    return live;
  }

  private static void close(EmbeddedHiveMQ broker) {
    try {
      broker.close();
    } catch (ExecutionException e) {
      LOG.warn("broker=in-process close=failed reason=\"{}\"", rootCauseMessage(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String rootCauseMessage(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String text = root.getMessage() == null ? root.toString() : root.getMessage();
    return text.lines().findFirst().orElse("no reason given");
  }
}
