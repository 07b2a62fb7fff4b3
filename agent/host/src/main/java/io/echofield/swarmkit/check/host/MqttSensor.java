package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.time.Spans;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A sensor that publishes its values on an MQTT topic.
 *
 * @param withinMillis how long a value is valid; empty if the last message applies at any age, also
 *     a retained one
 * @param unit the unit that the check states
 */
public record MqttSensor(
    SensorTopic source, Optional<Long> withinMillis, SensorLimits limits, Optional<String> unit)
    implements NamedCheck.Subject {
  public static final String LONGEST_SUFFIX = "_starting";

  /** Why a check without a broker address fails on a node without an embedded broker. */
  public static final String NO_BROKER =
      "the embedded broker is off; set broker.enabled: true, or give the check broker: mqtt://127.0.0.1";

  /** Returns the sources of the sensors among these checks. */
  public static List<SensorTopic> sources(List<NamedCheck> checks) {
    List<SensorTopic> sources = new ArrayList<>();
    for (NamedCheck check : checks) {
      if (check.subject() instanceof MqttSensor sensor) {
        sources.add(sensor.source());
      }
    }
    return sources;
  }

  /** Returns the {@link Reading#unit} of the value. Only two endings of a name imply a unit. */
  public Optional<String> unitOf(String name) {
    boolean mayMislead = name.contains("_") && !name.endsWith("_pct") && !name.endsWith("_c");
    return unit.isEmpty() && mayMislead ? Optional.of("") : unit;
  }

  @Override
  public String kind() {
    return "mqtt";
  }

  @Override
  public String text() {
    StringBuilder text = new StringBuilder(source.text());
    withinMillis.ifPresent(millis -> text.append(" within ").append(Spans.exact(millis)));
    limits.thresholds().forEach(threshold -> text.append(", ").append(threshold.text()));
    unit.ifPresent(stated -> text.append(", unit ").append(stated));
    return text.toString();
  }

  @Override
  public long usualTimeoutMillis(long cycleMillis) {
    return cycleMillis;
  }

  /**
   * Returns a check for a process without subscriptions. An agent uses {@link SensorStates#check}.
   */
  @Override
  public DetailedCheck check(String name) {
    return deadlineNanos ->
        NamedFindings.detail(
            new Reading(name + "_waits", 1_000, HealthState.OK),
            "only a running agent reads " + source.topic());
  }
}
