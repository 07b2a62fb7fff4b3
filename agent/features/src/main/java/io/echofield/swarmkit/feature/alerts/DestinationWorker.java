package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.DeliveryException.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends alerts to one destination, with a rate limit and backoff. Thread-safe: it makes one
 * delivery at a time, during which its state can be read.
 */
final class DestinationWorker {
  private static final Logger LOG = LoggerFactory.getLogger(DestinationWorker.class);

  /**
   * Maximum number of possibly delivered messages per {@link AlertClass} and hour. Further ones
   * wait for a summary.
   */
  static final int HOUR_MAX = 20;

  private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final long PAUSE_MILLIS_MIN = 5_000;

  /** A reachable destination is probed again after this time. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long PAUSE_MILLIS_MAX = 300_000;

  /** Time after the end of the backoff within which a queued message is certain to be retried. */
  private static final long TRYING_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * PAUSE_MILLIS_MAX);

  /** If no attempt follows the backoff within this time, probably no message is queued. */
  private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Overall timeout of a call; each sender has shorter timeouts for its steps. */
  private static final long CALL_NANOS_MAX = TimeUnit.MINUTES.toNanos(30);

  // Set at construction.
  private final AlertSender sender;
  private final LongSupplier nanos;

  /** Held during a call, which may take many minutes. */
  private final Lock calls = new ReentrantLock();

  // guarded by this object's monitor
  private final Map<AlertClass, Deque<Long>> sent = new EnumMap<>(AlertClass.class);
  private Optional<String> fault = Optional.empty();
  private boolean lasting;

  /** Whether the error is only that no connection was possible. */
  private boolean unreachable;

  private long failingNanos;
  private long failedNanos;
  private int failures;
  private long againNanos;

  /** End of the delay that the service requested. */
  private long quietNanos;

  private boolean sending;
  private boolean looking;
  private Optional<String> refusedReceiver = Optional.empty();
  private long lookedNanos;
  private OptionalLong openNanos = OptionalLong.empty();

  DestinationWorker(AlertSender sender, LongSupplier nanos) {
    this.sender = sender;
    this.nanos = nanos;
    this.againNanos = nanos.getAsLong();
    this.quietNanos = againNanos;
  }

  /** Returns the deadline for a call that begins now. */
  static long deadline() {
    return System.nanoTime() + CALL_NANOS_MAX;
  }

  String name() {
    return sender.name();
  }

  /** Returns why the last message was not accepted; empty if it was. */
  synchronized Optional<String> fault() {
    return fault;
  }

  /**
   * Returns whether a user has to do something: correct the address, or find out why it was
   * unreachable for an hour.
   */
  synchronized boolean needsSomebody() {
    long until = quietNanos - failedNanos > 0 ? quietNanos : failedNanos;
    return refuses() || (isFailing(TRYING_NANOS) && until - failingNanos >= HOUR_NANOS);
  }

  /**
   * Whether the last attempt failed and a retry is in progress or less than {@code overdueNanos}
   * overdue.
   */
  private synchronized boolean isFailing(long overdueNanos) {
    return fault.isPresent() && (sending || nanos.getAsLong() - againNanos < overdueNanos);
  }

  /** Whether a message would probably be accepted now. */
  synchronized boolean isWorking() {
    return openNanos.isPresent() && !refuses() && !isFailing(RETRY_NANOS);
  }

  /** Returns the reason if the last mail was accepted, but permanently refused for a recipient. */
  synchronized Optional<String> refusedReceiver() {
    return refusedReceiver;
  }

  /** Returns whether the destination refuses messages until a user corrects something. */
  synchronized boolean refuses() {
    return fault.isPresent() && lasting;
  }

  /**
   * Returns the time since which the destination has been reachable; empty if it is not known to
   * be.
   */
  synchronized OptionalLong openNanos() {
    return openNanos;
  }

  /** Whether the backoff and the rate limit allow an attempt. */
  synchronized boolean isReady(AlertClass quota) {
    long now = nanos.getAsLong();
    sent(quota).removeIf(at -> now - at >= HOUR_NANOS);
    return now - againNanos >= 0 && sent(quota).size() < HOUR_MAX;
  }

  /** Whether the backoff and the rate limit allow an attempt to send an incident alert. */
  boolean isReady() {
    return isReady(AlertClass.INCIDENTS);
  }

  private synchronized Deque<Long> sent(AlertClass quota) {
    return sent.computeIfAbsent(quota, each -> new ArrayDeque<>());
  }

  private synchronized void count(Alert alert) {
    sent(AlertClass.of(alert)).addLast(nanos.getAsLong());
  }

  /** Allows the next attempt now, unless the service asked for a delay. */
  synchronized void endBackoff() {
    long now = nanos.getAsLong();
    againNanos = quietNanos - now > 0 ? quietNanos : now;
  }

  /** Begins the backoff for a recipient that a mail server deferred on another route. */
  synchronized void defer(String reason) {
    if (!isFailing(RETRY_NANOS)) {
      fails(reason, false, false);
    }
  }

  /**
   * Sends an alert, unless the service asked for a delay.
   *
   * @return the service's response
   */
  String send(Alert alert, long deadlineNanos) throws DeliveryException {
    calls.lock();
    try {
      begin();
      return call(alert, deadlineNanos);
    } finally {
      end();
      calls.unlock();
    }
  }

  private synchronized void begin() throws DeliveryException {
    long left = quietNanos - nanos.getAsLong();
    if (left > 0) {
      throw DeliveryException.busy(fault.orElse(""), Duration.ofNanos(left));
    }
    sending = true;
  }

  private synchronized void end() {
    sending = false;
  }

  private String call(Alert alert, long deadlineNanos) throws DeliveryException {
    try {
      String answer = sender.send(alert, deadlineNanos);
      count(alert);
      works(Optional.empty());
      return answer;
    } catch (DeliveryException e) {
      if (e.isPartial() || e.outcome() == Outcome.UNKNOWN) {
        count(alert);
      }
      ended(e);
      throw e;
    } catch (RuntimeException e) {
      // A bug in one sender must not block the other destinations.
      LOG.warn("notice=failed to=\"{}\"", sender.name(), e);
      fails(sender.name() + " cannot be used: see the log", true, false);
      throw new DeliveryException(sender.name() + " cannot be used: see the log", true, e);
    }
  }

  private synchronized void ended(DeliveryException e) {
    if (e.isPartial()) {
      works(e.outcome() == Outcome.PARTLY_REFUSED ? Optional.of(e.getMessage()) : Optional.empty());
      return;
    }
    fails(e.getMessage(), e.isLasting(), false);
    quietNanos = failedNanos + e.retryAfter().toNanos();
    againNanos = quietNanos - againNanos > 0 ? quietNanos : againNanos;
  }

  /** Probes whether the destination is reachable, if a probe is due. */
  void look(long deadlineNanos) {
    synchronized (this) {
      if (!isDue()) {
        return;
      }
      looking = true;
    }
    try {
      if (sender.isOpen(deadlineNanos)) {
        looksOpen();
      } else {
        cannotBeReached();
      }
    } finally {
      synchronized (this) {
        looking = false;
      }
    }
  }

  /** Whether a reachability probe is due. */
  synchronized boolean isDue() {
    long now = nanos.getAsLong();
    return !looking
        && now - againNanos >= 0
        && (openNanos.isEmpty() || now - lookedNanos >= LOOK_NANOS);
  }

  private synchronized void looksOpen() {
    lookedNanos = nanos.getAsLong();
    // Only the next message shows whether a refusal still applies.
    fault = unreachable ? Optional.empty() : fault;
    unreachable = false;
    opens();
  }

  private synchronized void opens() {
    openNanos = openNanos.isEmpty() ? OptionalLong.of(nanos.getAsLong()) : openNanos;
  }

  private synchronized void works(Optional<String> refused) {
    refusedReceiver = refused;
    fault = Optional.empty();
    unreachable = false;
    failures = 0;
    againNanos = nanos.getAsLong();
    opens();
  }

  private synchronized void cannotBeReached() {
    if (sending || quietNanos - nanos.getAsLong() > 0) {
      // Ignore the failed probe: a delivery is a better test, and may be using the server's only
      // connection.
      return;
    }
    boolean only = unreachable || fault.isEmpty();
    fails(fault.orElseGet(() -> sender.name() + " cannot be reached"), refuses(), only);
  }

  private synchronized void fails(String reason, boolean isLasting, boolean isUnreachable) {
    long now = nanos.getAsLong();
    failingNanos = fault.isEmpty() ? now : failingNanos;
    failedNanos = now;
    fault = Optional.of(reason);
    lasting = isLasting;
    unreachable = isUnreachable;
    failures++;
    long pauseMillis = Backoff.delayMillis(failures, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
    againNanos = now + TimeUnit.MILLISECONDS.toNanos(pauseMillis);
    openNanos = OptionalLong.empty();
  }
}
