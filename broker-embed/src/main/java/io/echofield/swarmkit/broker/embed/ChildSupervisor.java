package io.echofield.swarmkit.broker.embed;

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
 * Restarts the broker's child process whenever it dies, from one start to one stop. Uses one daemon
 * thread.
 */
final class ChildSupervisor {
  private static final long STOP_MILLIS_MAX = 15_000;

  /** Delay before the first restart. It doubles after each further failure. */
  private static final long RESTART_MILLIS_MIN = 250;

  /** Maximum delay between restarts. */
  private static final long RESTART_MILLIS_MAX = 30_000;

  /** Uptime after which a child is considered healthy and the backoff is reset. */
  private static final long HEALTHY_MILLIS = 60_000;

  /** Interval at which a slow start logs what it is waiting for. */
  private static final long SILENT_MILLIS_MAX = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(ChildBroker.class);

  // Set at construction.
  private final String classPath;
  private final BrokerFolders folders;
  private final Duration startMax;
  private final RandomGenerator random;
  private final Consumer<BrokerState> onChange;
  private final CountDownLatch stopping = new CountDownLatch(1);

  // Guarded by this object's monitor.
  private ChildProcess child;
  private Thread thread;
  private BrokerAccess access;
  private Optional<BrokerEndpoints> listening = Optional.empty();

  /**
   * Lock held while sending an account table to the child, so that the latest table arrives last.
   */
  private final Object admitting = new Object();

  // This lock guards the flag below, so that no state is reported after STOPPED.
  private final Object notifying = new Object();
  private boolean silent;

  ChildSupervisor(
      String classPath,
      BrokerFolders folders,
      Duration startMax,
      RandomGenerator random,
      BrokerAccess access,
      Consumer<BrokerState> onChange) {
    this.classPath = classPath;
    this.folders = folders;
    this.startMax = startMax;
    this.random = random;
    this.access = access;
    this.onChange = onChange;
  }

  /** Starts the first child and, once it listens, the thread that watches it. */
  BrokerEndpoints start(BrokerSettings settings) throws BrokerException {
    BrokerEndpoints endpoints = launch(settings);

    synchronized (this) {
      listening = Optional.of(endpoints);
      thread = Daemons.start("broker-child-supervisor", () -> watch(settings));
    }
    return endpoints;
  }

  /** Sends a new table of accounts to the current child and all later ones. */
  void admit(BrokerAccess next) {
    synchronized (admitting) {
      ChildProcess current;
      synchronized (this) {
        access = next;
        current = child;
      }
      if (current != null) {
        current.admit(next);
      }
    }
  }

  /**
   * Ends the child and the watching thread. May be called again; each caller returns when both have
   * ended.
   */
  void stop() {
    stopping.countDown();
    ChildProcess last;
    Thread watcher;
    synchronized (this) {
      last = child;
      watcher = thread;
    }
    if (last != null) {
      last.stop(STOP_MILLIS_MAX);
    }
    if (watcher != null && watcher != Thread.currentThread()) {
      // The watcher exits as soon as its child has exited.
      Daemons.awaitEnd(watcher, STOP_MILLIS_MAX);
    }
    tell(BrokerState.STOPPED);
  }

  private BrokerEndpoints launch(BrokerSettings settings) throws BrokerException {
    folders.prepare();
    folders.sweepTemporary();
    BrokerSettings given = next(settings);
    ChildProcess fresh =
        ChildProcess.launch(
            ChildCommand.arguments(classPath, folders, Runtime.version().feature()), given);
    synchronized (admitting) {
      BrokerAccess latest;
      synchronized (this) {
        child = fresh;
        latest = access;
      }
      if (!latest.equals(given.access())) {
        fresh.admit(latest);
      }
    }
    if (isStopping()) {
      fresh.kill();
      throw new BrokerException(Reason.FAILED, "broker was stopped during startup");
    }
    return fresh.awaitReady(startMax.toMillis(), SILENT_MILLIS_MAX);
  }

  /** Returns the settings for the next child. One that is restarted listens where it did before. */
  private synchronized BrokerSettings next(BrokerSettings first) {
    Optional<Integer> tlsPort = listening.flatMap(BrokerEndpoints::tlsPort);
    return new BrokerSettings(
        first.bind(),
        listening.map(BrokerEndpoints::port).orElse(first.port()),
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
        long bornNanos = System.nanoTime();
        ChildProcess current = current();
        int code = current.awaitExit();
        if (isStopping()) {
          return;
        }
        long livedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - bornNanos);
        failures = livedMillis >= HEALTHY_MILLIS ? 1 : failures + 1;
        LOG.warn("broker=child state=died code={} last=\"{}\"", code, current.lastLines());
        tell(BrokerState.RESTARTING);
        failures = revive(settings, failures);
        if (isStopping()) {
          return;
        }
        tell(BrokerState.RUNNING);
      }
    } catch (InterruptedException e) {
      // Nothing should interrupt this thread. If it happens, do not leave a child without
      // supervision.
      current().kill();
      tell(BrokerState.STOPPED);
    }
  }

  /**
   * Retries until a child listens or the broker is stopped. Returns the number of failures in a
   * row, including this death.
   */
  private int revive(BrokerSettings settings, int failuresBefore) throws InterruptedException {
    int failures = failuresBefore;
    while (true) {
      long waitMillis =
          Backoff.delayMillis(
              failures, RESTART_MILLIS_MIN, RESTART_MILLIS_MAX, random.nextDouble());
      if (stopping.await(waitMillis, TimeUnit.MILLISECONDS)) {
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

  private void tell(BrokerState state) {
    synchronized (notifying) {
      if (silent) {
        return;
      }
      silent = state == BrokerState.STOPPED;
      onChange.accept(state);
    }
  }

  private boolean isStopping() {
    return stopping.getCount() == 0;
  }

  private synchronized ChildProcess current() {
    return child;
  }
}
