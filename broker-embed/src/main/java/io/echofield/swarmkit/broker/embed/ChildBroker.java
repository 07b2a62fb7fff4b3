package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.LocalBroker;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.UnknownLogins;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Runs the broker in a supervised JVM of its own. Nodes use this class, because a broker that exits
 * or runs out of memory must not end the node.
 *
 * <p>A child that dies is restarted on the same port, as often as necessary, with exponential
 * back-off and jitter. It ends with this process, even if that is killed. It receives its settings,
 * including secrets, through standard input. This class loads without the broker's jars. After
 * {@code stop} the same object can start again.
 */
public final class ChildBroker implements LocalBroker {
  /** Startup timeout. A small computer with a slow SD card needs ten times the 2 s of a desktop. */
  public static final Duration START_MAX = Duration.ofSeconds(60);

  // Set at construction.
  private final BrokerSettings settings;
  private final String classPath;
  private final Duration startTimeout;
  private final RandomGenerator random;
  private final Map<String, MissedMessages> missedByClient = new ConcurrentHashMap<>();

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private BrokerAccess access;

  // Null unless running. Guarded by this object's monitor.
  @GuardedBy("this")
  private ChildSupervisor supervisor;

  /** Uses the class path of this JVM, and the broker's jars of the distribution if there is one. */
  public ChildBroker(BrokerSettings settings) {
    this(settings, ChildCommand.defaultClassPath());
  }

  /**
   * @param classPath the child's class path: this library, the agent's, and the broker's jars
   */
  public ChildBroker(BrokerSettings settings, String classPath) {
    this(settings, classPath, START_MAX, RandomGenerator.getDefault());
  }

  ChildBroker(
      BrokerSettings settings, String classPath, Duration startTimeout, RandomGenerator random) {
    this.settings = settings;
    this.classPath = classPath;
    this.startTimeout = startTimeout;
    this.random = random;
    this.access = settings.access();
  }

  /**
   * Checks in advance whether a broker can be started.
   *
   * @throws BrokerException with {@code NOT_INSTALLED} if this JVM's distribution has no broker
   */
  public static void requireInstalled() throws BrokerException {
    requireInstalled(ChildCommand.defaultClassPath());
  }

  private static void requireInstalled(String classPath) throws BrokerException {
    if (ChildCommand.lacksBroker(classPath)) {
      throw new BrokerException(
          BrokerException.Reason.NOT_INSTALLED, "the embedded broker is not installed here");
    }
  }

  @Override
  public BrokerEndpoints start(Consumer<BrokerState> onChange) throws BrokerException {
    requireInstalled(classPath);
    // Report mistakes in the settings before starting a process.
    Listeners.of(settings);
    ChildSupervisor starting;
    synchronized (this) {
      if (supervisor != null) {
        throw new IllegalStateException("this broker is already running");
      }
      starting =
          new ChildSupervisor(
              classPath,
              BrokerFolders.of(settings.folder()),
              startTimeout,
              random,
              access,
              onChange,
              (client, missed) -> missedByClient.merge(client, missed, MissedMessages::plus));
      supervisor = starting;
    }
    try {
      return starting.start(settings);
    } catch (BrokerException e) {
      clearSupervisor(starting);
      throw e;
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Returns when the child has received the account table, which it applies shortly afterwards.
   */
  @Override
  public void admit(BrokerAccess next) {
    ChildSupervisor current;
    synchronized (this) {
      access = next;
      current = supervisor;
    }
    if (current != null) {
      current.updateAccounts(next);
    }
  }

  @Override
  public synchronized List<String> droppedTopics(String account) {
    return supervisor == null ? List.of() : supervisor.droppedTopics(account);
  }

  @Override
  public UnknownLogins unknownLogins() {
    return child().map(ChildProcess::unknownLogins).orElseGet(UnknownLogins::new);
  }

  @Override
  public Optional<MissedMessages> takeMissed(String clientId) {
    return Optional.ofNullable(missedByClient.remove(clientId));
  }

  @Override
  public long beginLeave(String clientId) {
    return child().map(child -> child.beginLeave(clientId)).orElse(0L);
  }

  @Override
  public void disconnectDevices() {
    child().ifPresent(ChildProcess::disconnectDevices);
  }

  private synchronized Optional<ChildProcess> child() {
    return Optional.ofNullable(supervisor).map(ChildSupervisor::currentChild);
  }

  @Override
  public void stop() {
    ChildSupervisor ending;
    synchronized (this) {
      ending = supervisor;
    }
    if (ending != null) {
      ending.stop();
      clearSupervisor(ending);
    }
  }

  private synchronized void clearSupervisor(ChildSupervisor ended) {
    if (supervisor == ended) {
      supervisor = null;
    }
  }
}
