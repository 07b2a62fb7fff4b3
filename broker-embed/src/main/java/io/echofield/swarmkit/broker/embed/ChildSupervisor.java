package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.machine.Daemons;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the broker's child process whenever it dies, until the supervisor is stopped. Uses one
 * daemon thread.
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

  private static final Logger LOG = LoggerFactory.getLogger(ChildBroker.class);

  // Set at construction.
  private final String classPath;
  private final BrokerFolders folders;
  private final Duration startTimeout;
  private final RandomGenerator random;
  private final Consumer<BrokerState> onChange;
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

  ChildSupervisor(
      String classPath,
      BrokerFolders folders,
      Duration startTimeout,
      RandomGenerator random,
      BrokerAccess access,
      Consumer<BrokerState> onChange) {
    this.classPath = classPath;
    this.folders = folders;
    this.startTimeout = startTimeout;
    this.random = random;
    this.access = access;
    this.onChange = onChange;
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
    folders.prepare();
    folders.sweepTemporary();
    BrokerSettings given = nextSettings(settings);
    ChildProcess newChild =
        ChildProcess.launch(
            ChildCommand.arguments(classPath, folders, Runtime.version().feature()), given);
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
  private synchronized BrokerSettings nextSettings(BrokerSettings first) {
    Optional<Integer> tlsPort = boundEndpoints.flatMap(BrokerEndpoints::tlsPort);
    return new BrokerSettings(
        first.bind(),
        boundEndpoints.map(BrokerEndpoints::port).orElse(first.port()),
        first.folder(),
        first.topicRoot(),
        first.anonymous(),
        first
            .tls()
            .map(
                tls ->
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
        int code = current.awaitExit();
        if (isStopping()) {
          return;
        }
        long uptimeMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        failures = uptimeMillis >= HEALTHY_UPTIME_MILLIS ? 1 : failures + 1;
        LOG.warn("broker=child state=died code={} last=\"{}\"", code, current.lastLines());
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

  private synchronized ChildProcess currentChild() {
    return child;
  }
}
