package io.echofield.swarmkit.app.links;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.node.BrokerPhase;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.LocalBroker;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.UnknownLogins;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.machine.Daemons;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the node's own broker on its own thread.
 *
 * <p>Retries a start that fails for a temporary reason. If the broker cannot start as configured,
 * {@link #firstStart} fails with the cause.
 */
final class BrokerRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerRunner.class);
  private static final long RETRY_MILLIS_MIN = 1_000;
  private static final long RETRY_MILLIS_MAX = 30_000;

  private final LocalBroker broker;
  private final CompletableFuture<BrokerEndpoints> listening = new CompletableFuture<>();
  private final CompletableFuture<BrokerEndpoints> firstStart = new CompletableFuture<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Daemons.thread("broker", this::run);
  private volatile String statusText = BrokerPhase.STARTING.word();

  /** Why the broker does not run; empty while it starts or runs. */
  private volatile Optional<Exception> failure = Optional.empty();

  private volatile boolean restarting;

  private volatile boolean refusesDevices;

  /** Host and port; empty before the first successful start. */
  private volatile String address = "";

  /** The broker's settings, including the latest accounts. Guarded by {@code this}. */
  @GuardedBy("this")
  private BrokerSettings settings;

  BrokerRunner(LocalBroker broker, BrokerSettings settings) {
    this.broker = broker;
    this.settings = settings;
  }

  void start() {
    thread.start();
  }

  /**
   * Applies the accounts of the given settings to the running broker. Returns false if a new broker
   * is needed.
   */
  synchronized boolean tryReuse(BrokerSettings wanted) {
    if (failure.isPresent()
        || restarting
        || refusesDevices
        || !settingsWith(wanted.access()).equals(wanted)) {
      return false;
    }
    try {
      updateAccess(wanted.access());
      return true;
    } catch (UnsupportedOperationException e) {
      return false; // This kind of broker reads its accounts only at startup.
    }
  }

  /** Updates the broker's accounts if they have changed. */
  synchronized void updateAccess(BrokerAccess access) {
    if (!access.equals(settings.access())) {
      broker.admit(access);
      settings = settingsWith(access);
    }
  }

  @GuardedBy("this")
  private BrokerSettings settingsWith(BrokerAccess access) {
    return new BrokerSettings(
        settings.bind(),
        settings.port(),
        settings.folder(),
        settings.topicRoot(),
        settings.anonymous(),
        settings.tls(),
        settings.insecure(),
        access);
  }

  /** Returns a future that completes once the broker is listening, regardless of retries. */
  CompletableFuture<BrokerEndpoints> listening() {
    return listening;
  }

  /** Returns the endpoints, or a {@link BrokerException} if the first attempt failed. */
  CompletableFuture<BrokerEndpoints> firstStart() {
    return firstStart;
  }

  /** Returns whether the first start failed and the broker has not listened since. */
  boolean hasFailed() {
    return address.isEmpty() && firstStart.isCompletedExceptionally();
  }

  /** Returns why the last start failed; empty while the broker starts or runs. */
  Optional<Exception> failure() {
    return failure;
  }

  /** Returns whether the broker has exited and has not been restarted yet. */
  boolean isRestarting() {
    return restarting;
  }

  List<String> droppedTopics(String account) {
    return broker.droppedTopics(account);
  }

  UnknownLogins unknownLogins() {
    return broker.unknownLogins();
  }

  Optional<MissedMessages> takeMissed(String clientId) {
    return broker.takeMissed(clientId);
  }

  long beginLeave(String clientId) {
    return broker.beginLeave(clientId);
  }

  void disconnectDevices() {
    refusesDevices = true;
    broker.disconnectDevices();
  }

  /** Returns a human-readable status, such as {@code 127.0.0.1:1883 running}. */
  String statusText() {
    return statusText;
  }

  @Override
  public void close() {
    closing.countDown();
    broker.stop();
    statusText = BrokerPhase.STOPPED.word();
    failure = Optional.empty();
  }

  private void run() {
    boolean up = false;
    int failures = 0;
    while (!up && closing.getCount() > 0) {
      try {
        BrokerEndpoints endpoints = broker.start(state -> onStateChanged(state));
        address = endpoints.host() + ":" + endpoints.port();
        statusText = BrokerPhase.RUNNING.at(address);
        failure = Optional.empty();
        LOG.info("broker={} state=running pid={}", address, endpoints.pid());
        listening.complete(endpoints);
        firstStart.complete(endpoints);
        up = true;
      } catch (RuntimeException e) {
        LOG.error("broker state=broken reason=\"{}\"", e.toString(), e);
        statusText = BrokerPhase.BROKEN.because(e.getMessage());
        failure = Optional.of(e);
        firstStart.completeExceptionally(e);
        Daemons.await(closing, RETRY_MILLIS_MAX);
      } catch (BrokerException e) {
        long retryMillis = Backoff.delayMillis(++failures, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
        boolean shouldLog = firstStart.isDone() || e.reason() == BrokerException.Reason.FAILED;
        if (shouldLog && closing.getCount() > 0) {
          LOG.warn(
              "broker state=failed reason=\"{}\" retry_s={}", e.getMessage(), retryMillis / 1_000);
        }
        statusText = BrokerPhase.FAILED.because(e.getMessage());
        failure = Optional.of(e);
        firstStart.completeExceptionally(e);
        if (e.reason() == BrokerException.Reason.NOT_INSTALLED) {
          return;
        }
        Daemons.await(closing, retryMillis);
      }
    }
  }

  /** Records a state change. Also called when a broker exits after being stopped during startup. */
  private void onStateChanged(BrokerState state) {
    BrokerPhase phase =
        switch (state) {
          case RUNNING -> BrokerPhase.RUNNING;
          case RESTARTING -> BrokerPhase.RESTARTING;
          case STOPPED -> BrokerPhase.STOPPED;
        };
    statusText = phase.at(address);
    restarting = state == BrokerState.RESTARTING;
    LOG.info("broker={} state={}", address, phase.word());
  }
}
