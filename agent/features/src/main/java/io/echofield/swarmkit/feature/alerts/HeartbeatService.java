package io.echofield.swarmkit.feature.alerts;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.host.HeartbeatCall;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the dead man's switch of {@code notices.alive}, a service that raises an alarm when these
 * calls stop. Runs on its own thread; its state can be read from any thread.
 */
public final class HeartbeatService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatService.class);
  private static final Duration PERIOD = Duration.ofMinutes(5);

  /**
   * Initial retry delay. The monitoring service raises its alarm after two periods, so a failed
   * heartbeat is retried several times per period.
   */
  private static final Duration RETRY_MIN = Duration.ofSeconds(10);

  private static final Duration RETRY_MAX = Duration.ofMinutes(1);
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);

  // Set at construction.
  private final String url;
  private final HeartbeatCall service;
  private final BooleanSupplier canSendAlerts;
  private final LongSupplier nanoClock;
  private final ScheduledExecutorService executor = Daemons.timer("notices-alive");

  // guarded by this object's monitor
  @GuardedBy("this")
  private Optional<DeliveryException> lastError = Optional.empty();

  @GuardedBy("this")
  private long firstFailureNanos;

  @GuardedBy("this")
  private int failures;

  @GuardedBy("this")
  private boolean suppressed;

  /** Creates the service. {@code canSendAlerts} reports whether this node could send an alert. */
  HeartbeatService(
      String url, HeartbeatCall service, BooleanSupplier canSendAlerts, LongSupplier nanoClock) {
    this.url = url;
    this.service = service;
    this.canSendAlerts = canSendAlerts;
    this.nanoClock = nanoClock;
  }

  /** Starts the service if a dead man's switch is configured. */
  static Optional<HeartbeatService> start(
      AlertOptions options, AlertDispatcher dispatcher, AlertService alerts) {
    BooleanSupplier canSendAlerts =
        () ->
            alerts.isWorking() && (!dispatcher.hasDestinations() || dispatcher.probeDestinations());
    Optional<HeartbeatService> started =
        options
            .heartbeatUrl()
            .map(url ->
                new HeartbeatService(
                    url, new HeartbeatCall(options.proxies()), canSendAlerts, System::nanoTime));
    started.ifPresent(each -> each.schedule(INITIAL_DELAY));
    return started;
  }

  private synchronized void schedule(Duration delay) {
    if (!executor.isShutdown()) {
      var _ = executor.schedule(this::runAndReschedule, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void runAndReschedule() {
    Duration delay = PERIOD;
    try {
      delay = sendHeartbeat();
    } catch (RuntimeException e) {
      LOG.warn("alive=failed", e);
    }
    schedule(delay);
  }

  /**
   * Sends a heartbeat if this node is able to send alerts. Returns the delay until the next
   * attempt.
   */
  Duration sendHeartbeat() {
    boolean healthy = canSendAlerts.getAsBoolean();
    setSuppressed(!healthy);
    if (!healthy) {
      return RETRY_MAX;
    }
    try {
      var _ = call();
      return PERIOD;
    } catch (DeliveryException e) {
      Duration backoff = e.isPermanent() ? PERIOD : backoff();
      return backoff.compareTo(e.retryAfter()) < 0 ? e.retryAfter() : backoff;
    }
  }

  private synchronized void setSuppressed(boolean suppress) {
    if (suppress && !suppressed) {
      LOG.info("alive=not-called reason=\"this node cannot send alerts\"");
    }
    suppressed = suppress;
  }

  private synchronized Duration backoff() {
    return Duration.ofMillis(
        Backoff.delayMillis(failures, RETRY_MIN.toMillis(), RETRY_MAX.toMillis()));
  }

  private String call() throws DeliveryException {
    try {
      String answer = service.call(url, System.nanoTime() + CALL_TIMEOUT.toNanos());
      recordResult(Optional.empty());
      return answer;
    } catch (DeliveryException e) {
      recordResult(Optional.of(e));
      throw e;
    }
  }

  private synchronized void recordResult(Optional<DeliveryException> failure) {
    if (failure.isPresent() && lastError.isEmpty()) {
      LOG.warn("alive=not-called reason=\"{}\"", failure.get().getMessage());
      firstFailureNanos = nanoClock.getAsLong();
    }
    failures = failure.isPresent() ? failures + 1 : 0;
    lastError = failure;
  }

  /** Calls the service now; returns a row like those of {@link AlertDispatcher#test}. */
  public Map<String, Object> test() {
    try {
      return AlertReport.testRow(HeartbeatCall.name(url), true, call());
    } catch (DeliveryException e) {
      return AlertReport.testRow(HeartbeatCall.name(url), false, e.getMessage());
    }
  }

  /**
   * Returns a row like those of {@link AlertDispatcher#rows}, without {@code waiting}; {@code
   * held_back} is whether the node makes no calls because it cannot send alerts.
   */
  public Map<String, Object> row() {
    Row row = new Row().with("to", HeartbeatCall.name(url));
    synchronized (this) {
      boolean refuses = lastError.filter(DeliveryException::isPermanent).isPresent();
      boolean missed =
          lastError.isPresent() && nanoClock.getAsLong() - firstFailureNanos >= PERIOD.toNanos();
      return row.with("fault", lastError.map(DeliveryException::getMessage))
          .with("refuses", refuses)
          .with("needs_you", refuses || (missed && !suppressed))
          .with("held_back", suppressed);
    }
  }

  @Override
  public synchronized void close() {
    executor.shutdownNow();
  }
}
