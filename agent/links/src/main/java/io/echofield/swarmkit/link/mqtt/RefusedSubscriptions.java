package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks the subscriptions that the broker refused on one connection, to report and retry them. It
 * retries after any code, because MQTT 3.1.1 uses the same one for a limit and a denial.
 * Thread-safe.
 */
final class RefusedSubscriptions {
  private static final long BACKOFF_MILLIS_MIN = 1_000;

  @GuardedBy("this")
  private final Map<Filter, MqttFault> faultByFilter = new LinkedHashMap<>();

  @GuardedBy("this")
  private int attempts;

  @GuardedBy("this")
  private long attemptMillis;

  /** Records a refused subscription. Returns whether it is new. */
  synchronized boolean add(Filter filter, MqttFault fault, long monoMillis) {
    boolean added = faultByFilter.put(filter, fault) == null;
    if (added && (attempts > 1 || faultByFilter.size() == 1)) {
      attempts = 1;
      attemptMillis = monoMillis;
    }
    return added;
  }

  synchronized void removeIf(Predicate<Filter> condition) {
    faultByFilter.keySet().removeIf(condition);
  }

  /** Returns the subscriptions to request again now. */
  synchronized List<Filter> takeDue(long backoffMillisMax, long monoMillis) {
    long backoffMillis = Backoff.delayMillis(attempts, BACKOFF_MILLIS_MIN, backoffMillisMax);
    if (faultByFilter.isEmpty() || monoMillis - attemptMillis < backoffMillis) {
      return List.of();
    }
    attempts++;
    attemptMillis = monoMillis;
    return List.copyOf(faultByFilter.keySet());
  }

  /** Returns the newest refusal. */
  synchronized Optional<MqttFault> latestFault() {
    return faultByFilter.isEmpty()
        ? Optional.empty()
        : faultByFilter.values().stream().reduce((older, newer) -> newer);
  }
}
