package io.echofield.swarmkit.check.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reports a sensor's value as {@code NAME}, and whether it has one as {@code NAME_up}. While the
 * first value is awaited, there is only {@code NAME_starting}. A value within its limits is a
 * detail, so it is published only if it is named.
 */
final class SensorCheck implements DetailedCheck {
  private final String name;
  private final MqttSensor sensor;
  private final Function<SensorTopic, SensorState> states;
  private final SensorDownFile downFile;

  @GuardedBy("this")
  private final SensorMessageFile messageFile;

  @GuardedBy("this")
  private List<SensorLimits.Threshold> crossed;

  SensorCheck(
      String name,
      MqttSensor sensor,
      Function<SensorTopic, SensorState> states,
      SensorDownFile downFile,
      SensorMessageFile messageFile) {
    this.name = name;
    this.sensor = sensor;
    this.states = states;
    this.downFile = downFile;
    this.messageFile = messageFile;
    this.crossed = messageFile.get().map(SensorMessageFile.Rated::crossed).orElse(List.of());
  }

  @Override
  public synchronized Findings look(long deadlineNanos) {
    boolean hasSpoken = states.apply(sensor.source()).hasSpoken();
    SensorState.Status status = update();
    if (status.milli().isPresent() && !downFile.isDown()) {
      Findings value = rate(status.milli().get());
      return NamedFindings.of(new Reading(name + "_up", 1_000, HealthState.OK), status.reason())
          .and(hasSpoken ? value : value.asRemembered());
    }
    if (downFile.isDown()) {
      return NamedFindings.of(new Reading(name + "_up", 0, HealthState.CRITICAL), status.reason());
    }
    return NamedFindings.detail(
        new Reading(name + "_starting", 1_000, HealthState.OK), status.reason());
  }

  /** Saves what has arrived since the last cycle, because the agent stops. */
  synchronized void save() {
    update();
    messageFile.flush();
  }

  SensorTopic source() {
    return sensor.source();
  }

  /** Rates the latest message, and brings both files up to date. */
  @GuardedBy("this")
  @CanIgnoreReturnValue
  private SensorState.Status update() {
    SensorState state = states.apply(sensor.source());
    boolean expires = sensor.withinMillis().isPresent();
    SensorState.Status status =
        state.status(
            sensor.withinMillis(), messageFile.get().map(SensorMessageFile.Rated::message));
    if (status.milli().isPresent()) {
      crossed = sensor.limits().crossedBy(status.milli().get(), crossed);
    }
    // Without a deadline, no message may follow a reconnection.
    boolean hasRecovered = expires ? status.milli().isPresent() : state.isConnected();
    downFile.set(status.isOverdue() || (downFile.isDown() && !hasRecovered));
    // A restart hides a value's age, so one that expires is kept only for its alarm.
    List<SensorLimits.Threshold> limits = crossed;
    boolean isKept = !expires || (status.milli().isPresent() && !limits.isEmpty());
    messageFile.set(
        status
            .message()
            .filter(message -> isKept)
            .map(message -> new SensorMessageFile.Rated(message, limits)));
    return status;
  }

  @GuardedBy("this")
  private Findings rate(long milli) {
    Optional<String> unit = sensor.unitOf(name);
    return crossed.isEmpty()
        ? NamedFindings.detail(new Reading(name, milli, HealthState.OK, unit), "")
        : NamedFindings.of(
            new Reading(name, milli, crossed.getFirst().state(), unit), crossed.getFirst().text());
  }
}
