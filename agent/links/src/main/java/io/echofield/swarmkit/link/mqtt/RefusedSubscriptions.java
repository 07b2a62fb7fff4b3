package io.echofield.swarmkit.link.mqtt;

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

  private final Map<Filter, MqttFault> refused = new LinkedHashMap<>();
  private int attempts;
  private long attemptMillis;

  /** Records a refused subscription. Returns whether it is new. */
  synchronized boolean add(Filter filter, MqttFault fault, long monoMillis) {
    boolean added = refused.put(filter, fault) == null;
    if (added && (attempts > 1 || refused.size() == 1)) {
      attempts = 1;
      attemptMillis = monoMillis;
    }
    return added;
  }

  synchronized void removeIf(Predicate<Filter> settled) {
    refused.keySet().removeIf(settled);
  }

  /** Returns the subscriptions to request again now. */
  synchronized List<Filter> takeDue(long backoffMillisMax, long monoMillis) {
    long backoffMillis = Backoff.delayMillis(attempts, BACKOFF_MILLIS_MIN, backoffMillisMax);
    if (refused.isEmpty() || monoMillis - attemptMillis < backoffMillis) {
      return List.of();
    }
    attempts++;
    attemptMillis = monoMillis;
    return List.copyOf(refused.keySet());
  }

  /** Returns the newest refusal. */
  synchronized Optional<MqttFault> shown() {
    return refused.values().stream().reduce((older, newer) -> newer);
  }
}
