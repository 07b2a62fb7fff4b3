package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the broker's child process whenever it dies, until the supervisor is stopped. Uses one
 * daemon thread.
 *
 * <p>The store needs free space even to open. So on a full disk the child is replaced by one that
 * keeps its messages in RAM, until there is room again.
 */
final class ChildSupervisor {
  private static final long STOP_TIMEOUT_MILLIS = 15_000;

  /** Delay before the first restart. It doubles after each further failure. */
  private static final long RESTART_MILLIS_MIN = 250;

  /** Maximum delay between restarts. */
  private static final long RESTART_MILLIS_MAX = 30_000;

  /** Uptime after which a child is considered healthy and the backoff is reset. */
  private static final long HEALTHY_UPTIME_MILLIS = 60_000;

  /** Interval at which a slow start logs what it is waiting for. */
  private static final long PROGRESS_LOG_INTERVAL_MILLIS = 5_000;

  private static final long DISK_POLL_MILLIS = 5_000;

  /**
   * The broker returns to its disk once this much was free at {@link #RETURN_POLLS} consecutive
   * polls.
   */
  private static final long RETURN_FREE_BYTES = 4 * BrokerFolders.FREE_BYTES_MIN;

  private static final int RETURN_POLLS = 3;

  private static final Logger LOG = LoggerFactory.getLogger(ChildBroker.class);

  // Set at construction.
  private final String classPath;
  private final BrokerFolders folders;
  private final Duration startTimeout;
  private final RandomGenerator random;
  private final Consumer<BrokerState> onChange;
  private final BiConsumer<String, MissedMessages> onMissed;
  private final CountDownLatch stopSignal = new CountDownLatch(1);

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private ChildProcess child;

  @GuardedBy("this")
  private Thread thread;

  @GuardedBy("this")
  private BrokerAccess access;

  @GuardedBy("this")
  private Optional<BrokerEndpoints> boundEndpoints = Optional.empty();

  /**
   * Lock held while sending an account table to the child, so that the latest table arrives last.
   */
  private final Object accountsLock = new Object();

  // This lock guards the flag below, so that no state is reported after STOPPED.
  private final Object listenerLock = new Object();
  private boolean stopReported;

  private volatile boolean inMemory;

  ChildSupervisor(
      String classPath,
      BrokerFolders folders,
      Duration startTimeout,
      RandomGenerator random,
      BrokerAccess access,
      Consumer<BrokerState> onChange,
      BiConsumer<String, MissedMessages> onMissed) {
    this.classPath = classPath;
    this.folders = folders;
    this.startTimeout = startTimeout;
    this.random = random;
    this.access = access;
    this.onChange = onChange;
    this.onMissed = onMissed;
  }

  /** Starts the first child and, once it listens, the thread that watches it. */
  BrokerEndpoints start(BrokerSettings settings) throws BrokerException {
    BrokerEndpoints endpoints = launch(settings);

    synchronized (this) {
      boundEndpoints = Optional.of(endpoints);
      thread = Daemons.start("broker-child-supervisor", () -> watch(settings));
    }
    return endpoints;
  }

  synchronized List<String> droppedTopics(String account) {
    return child == null ? List.of() : child.droppedTopics(account);
  }

  /** Sends a new table of accounts to the current child and all later ones. */
  void updateAccounts(BrokerAccess next) {
    synchronized (accountsLock) {
      ChildProcess current;
      synchronized (this) {
        access = next;
        current = child;
      }
      if (current != null) {
        current.updateAccounts(next);
      }
    }
  }

  /**
   * Ends the child and the watching thread. May be called again; each caller returns when both have
   * ended.
   */
  void stop() {
    stopSignal.countDown();
    ChildProcess last;
    Thread watcher;
    synchronized (this) {
      last = child;
      watcher = thread;
    }
    if (last != null) {
      last.stop(STOP_TIMEOUT_MILLIS);
    }
    if (watcher != null && watcher != Thread.currentThread()) {
      // The watcher exits as soon as its child has exited.
      Daemons.awaitEnd(watcher, STOP_TIMEOUT_MILLIS);
    }
    notifyListener(BrokerState.STOPPED);
  }

  private BrokerEndpoints launch(BrokerSettings settings) throws BrokerException {
    inMemory = folders.lacksBytes(BrokerFolders.FREE_BYTES_MIN) || folders.refusesFiles();
    if (!inMemory) {
      return StoreFallback.launch(
          settings.folder(), () -> launchIn(settings.folder(), settings), this::isStopping);
    }
    LOG.warn("broker=child store=memory reason=\"the disk is full\"");
    // The child needs its folder only to start.
    try (WorkFolder folder = WorkFolder.inMemory()) {
      return launchIn(folder.path(), settings);
    } catch (IOException e) {
      throw new BrokerException(
          Reason.FOLDER_NOT_WRITABLE, "no space left in broker folder " + settings.folder(), e);
    }
  }

  private BrokerEndpoints launchIn(Path folder, BrokerSettings settings) throws BrokerException {
    BrokerFolders used = BrokerFolders.of(folder);
    used.prepare();
    used.sweepTemporary();
    BrokerSettings given = nextSettings(settings, folder);
    List<String> arguments =
        new ArrayList<>(ChildCommand.arguments(classPath, used, Runtime.version().feature()));
    if (inMemory) {
      arguments.add(ChildCommand.IN_MEMORY);
    }
    ChildProcess newChild = ChildProcess.launch(arguments, given, onMissed);
    synchronized (accountsLock) {
      BrokerAccess latest;
      synchronized (this) {
        child = newChild;
        latest = access;
      }
      if (!latest.equals(given.access())) {
        newChild.updateAccounts(latest);
      }
    }
    if (isStopping()) {
      newChild.kill();
      throw new BrokerException(Reason.FAILED, "broker was stopped during startup");
    }
    return newChild.awaitReady(startTimeout.toMillis(), PROGRESS_LOG_INTERVAL_MILLIS);
  }

  /**
   * Returns the settings for the next child process. A restarted child reuses the previous ports.
   */
  private synchronized BrokerSettings nextSettings(BrokerSettings first, Path folder) {
    Optional<Integer> tlsPort = boundEndpoints.flatMap(BrokerEndpoints::tlsPort);
    return new BrokerSettings(
        first.bind(),
        boundEndpoints.map(BrokerEndpoints::port).orElse(first.port()),
        folder,
        first.topicRoot(),
        first.anonymous(),
        first
            .tls()
            .map(tls ->
                new TlsListener(
                    tls.bind(), tlsPort.orElse(tls.port()), tls.keyStore(), tls.password())),
        first.insecure(),
        access);
  }

  private void watch(BrokerSettings settings) {
    int failures = 0;
    try {
      while (true) {
        long startNanos = System.nanoTime();
        ChildProcess current = currentChild();
        boolean changesStore = awaitDiskChange(current);
        if (changesStore) {
          current.stop(STOP_TIMEOUT_MILLIS);
        }
        int code = current.awaitExit();
        if (isStopping()) {
          return;
        }
        long uptimeMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        failures = uptimeMillis >= HEALTHY_UPTIME_MILLIS ? 1 : failures + 1;
        if (!changesStore) {
          LOG.warn("broker=child state=died code={} last=\"{}\"", code, current.lastLines());
        }
        notifyListener(BrokerState.RESTARTING);
        failures = restartWithBackoff(settings, failures);
        if (isStopping()) {
          return;
        }
        notifyListener(BrokerState.RUNNING);
      }
    } catch (InterruptedException e) {
      // Nothing should interrupt this thread. If it happens, do not leave a child without
      // supervision.
      currentChild().kill();
      notifyListener(BrokerState.STOPPED);
    }
  }

  /**
   * Retries until a child listens or the broker is stopped. Returns the number of consecutive
   * failures, including this one.
   */
  private int restartWithBackoff(BrokerSettings settings, int failuresBefore)
      throws InterruptedException {
    int failures = failuresBefore;
    while (true) {
      long waitMillis =
          Backoff.delayMillis(
              failures, RESTART_MILLIS_MIN, RESTART_MILLIS_MAX, random.nextDouble());
      if (stopSignal.await(waitMillis, TimeUnit.MILLISECONDS)) {
        return failures;
      }
      try {
        BrokerEndpoints endpoints = launch(settings);
        LOG.info("broker=child state=running port={} pid={}", endpoints.port(), endpoints.pid());
        return failures;
      } catch (BrokerException e) {
        failures++;
        LOG.warn("broker=child state=restarting failures={} why=\"{}\"", failures, e.getMessage());
      }
    }
  }

  /** Waits until the disk becomes full or has room again. Returns false if the child ends first. */
  private boolean awaitDiskChange(ChildProcess current) throws InterruptedException {
    int pollsWithRoom = 0;
    String logged = current.lastLines();
    while (!current.endsWithin(DISK_POLL_MILLIS)) {
      String before = logged;
      logged = current.lastLines();
      // The probe writes to the disk, so a broker that logs no errors gets none.
      boolean probes = inMemory || !logged.equals(before);
      boolean full =
          folders.lacksBytes(inMemory ? RETURN_FREE_BYTES : BrokerFolders.FREE_BYTES_MIN)
              || (probes && folders.refusesFiles());
      pollsWithRoom = full ? 0 : pollsWithRoom + 1;
      if (inMemory ? pollsWithRoom == RETURN_POLLS : full) {
        return true;
      }
    }
    return false;
  }

  private void notifyListener(BrokerState state) {
    synchronized (listenerLock) {
      if (stopReported) {
        return;
      }
      stopReported = state == BrokerState.STOPPED;
      onChange.accept(state);
    }
  }

  private boolean isStopping() {
    return stopSignal.getCount() == 0;
  }

  synchronized ChildProcess currentChild() {
    return child;
  }
}
