package io.echofield.swarmkit.check.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;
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
  private List<SensorLimits.Threshold> crossed = List.of();

  SensorCheck(
      String name,
      MqttSensor sensor,
      Function<SensorTopic, SensorState> states,
      SensorDownFile downFile) {
    this.name = name;
    this.sensor = sensor;
    this.states = states;
    this.downFile = downFile;
  }

  @Override
  public Findings look(long deadlineNanos) {
    SensorState.Status status = states.apply(sensor.source()).status(sensor.withinMillis());
    if (status.milli().isPresent()) {
      downFile.set(false);
      return NamedFindings.of(new Reading(name + "_up", 1_000, HealthState.OK), status.reason())
          .and(rate(status.milli().get()));
    }
    if (status.isOverdue() || downFile.isDown()) {
      // Without a deadline, the message that would end this state may never come.
      downFile.set(sensor.withinMillis().isPresent());
      return NamedFindings.of(new Reading(name + "_up", 0, HealthState.CRITICAL), status.reason());
    }
    return NamedFindings.detail(
        new Reading(name + "_starting", 1_000, HealthState.OK), status.reason());
  }

  private synchronized Findings rate(long milli) {
    crossed = sensor.limits().crossedBy(milli, crossed);
    return crossed.isEmpty()
        ? NamedFindings.detail(new Reading(name, milli, HealthState.OK), "")
        : NamedFindings.of(new Reading(name, milli, crossed.get(0).state()), crossed.get(0).text());
  }
}
