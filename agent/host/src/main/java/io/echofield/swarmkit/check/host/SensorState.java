package io.echofield.swarmkit.check.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.time.Spans;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What a subscription has received from one sensor. Thread-safe; times are monotonic milliseconds.
 */
public final class SensorState {
  /**
   * How long a broker may be unreachable before its sensors are down. It may start later than the
   * agent.
   */
  static final long BROKER_GRACE_MILLIS = 120_000;

  /** The reason that is shown until the first attempt to connect has ended. */
  public static final String NOT_CONNECTED = "not connected to the broker yet";

  private final SensorTopic source;
  private final LongSupplier clock;

  // The last message that was not about other fields, and the last one that was.
  @GuardedBy("this")
  private Optional<Decoded<Long>> lastMessage = Optional.empty();

  @GuardedBy("this")
  private Optional<Decoded<Long>> otherMessage = Optional.empty();

  // The last value that was not retained, and its time; without one, when the subscription began.
  @GuardedBy("this")
  private Optional<Long> liveMilli = Optional.empty();

  @GuardedBy("this")
  private long liveMono;

  // Why the broker is not connected, and when that makes the sensor down.
  @GuardedBy("this")
  private Optional<String> brokerError = Optional.of(NOT_CONNECTED);

  @GuardedBy("this")
  private long graceEndMono;

  /**
   * A sensor's value, or why it has none.
   *
   * @param isOverdue whether a missing value is a failure; otherwise the check is still waiting for
   *     the first one
   * @param message the message that decides the status
   */
  record Status(
      Optional<Long> milli, boolean isOverdue, String reason, Optional<Decoded<Long>> message) {}

  SensorState(SensorTopic source, LongSupplier clock) {
    this.source = source;
    this.clock = clock;
    this.liveMono = clock.getAsLong();
    this.graceEndMono = liveMono + BROKER_GRACE_MILLIS;
  }

  public synchronized void onConnected() {
    brokerError = Optional.empty();
  }

  public synchronized void onDisconnected(String reason) {
    if (brokerError.isEmpty()) {
      graceEndMono = clock.getAsLong() + BROKER_GRACE_MILLIS;
    }
    brokerError = Optional.of(reason);
  }

  /** Records that the node has no embedded broker, so that waiting is pointless. */
  public synchronized void onBrokerMissing() {
    brokerError = Optional.of(MqttSensor.NO_BROKER);
    graceEndMono = clock.getAsLong();
  }

  /**
   * Records a message. {@code retained} is true if the broker had stored it before the
   * subscription.
   */
  public void onMessage(Bytes payload, boolean retained) {
    record(SensorPayload.read(payload, source.field()), retained);
  }

  private synchronized void record(SensorPayload.Parsed parsed, boolean retained) {
    Decoded<Long> message = parsed.milli();
    if (parsed.isAboutOtherFields()) {
      otherMessage = Optional.of(message);
      return;
    }
    lastMessage = Optional.of(message);
    if (!retained && message instanceof Decoded.Accepted<Long> value) {
      liveMilli = Optional.of(value.value());
      liveMono = clock.getAsLong();
    }
  }

  /** Whether the sensor has said anything about its field since the agent started. */
  synchronized boolean hasSpoken() {
    return lastMessage.isPresent();
  }

  synchronized boolean isConnected() {
    return brokerError.isEmpty();
  }

  /** {@code saved} is a message from before the restart, which applies until the next one. */
  synchronized Status status(Optional<Long> withinMillis, Optional<Decoded<Long>> saved) {
    Optional<Decoded<Long>> known = lastMessage.isPresent() ? lastMessage : saved;
    Optional<Decoded<Long>> message = known.isPresent() ? known : otherMessage;
    if (brokerError.isPresent() && clock.getAsLong() >= graceEndMono) {
      return new Status(Optional.empty(), true, brokerError.get(), message);
    }
    if (withinMillis.isPresent()) {
      return statusWithin(withinMillis.get(), liveMilli.or(() -> valueOf(saved)), error(message));
    }
    Optional<Long> milli = valueOf(message);
    return new Status(
        milli,
        milli.isEmpty() && message.isPresent(),
        error(message).orElse(milli.isPresent() ? "" : "no message on " + source.topic() + " yet"),
        message);
  }

  private static Optional<Long> valueOf(Optional<Decoded<Long>> message) {
    return message.flatMap(read -> read.fold(Optional::of, reason -> Optional.empty()));
  }

  @GuardedBy("this")
  private Status statusWithin(long withinMillis, Optional<Long> milli, Optional<String> error) {
    long ageMillis = clock.getAsLong() - liveMono;
    boolean isOverdue = ageMillis > withinMillis;
    if (milli.isPresent() && !isOverdue) {
      return new Status(milli, false, error.orElse(""), milli.map(Decoded.Accepted::new));
    }
    String silence =
        "no new message on "
            + source.topic()
            + (isOverdue ? " for " + Spans.approximate(ageMillis) : " yet");
    boolean isOnlyRetained = liveMilli.isEmpty() && lastMessage.isPresent();
    return new Status(
        Optional.empty(),
        isOverdue,
        error.orElse(isOnlyRetained ? silence + "; the retained one may be old" : silence),
        Optional.empty());
  }

  @GuardedBy("this")
  private Optional<String> error(Optional<Decoded<Long>> message) {
    if (brokerError.isEmpty()
        && message.isPresent()
        && message.get() instanceof Decoded.Rejected<Long> unreadable) {
      return Optional.of("the last message " + unreadable.reason());
    }
    return brokerError;
  }
}
