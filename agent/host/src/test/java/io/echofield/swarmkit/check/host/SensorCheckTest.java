package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.check.host.SensorLimits.Threshold;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SensorCheckTest {
  private static final long WITHIN_MILLIS = 600_000;
  private static final SensorTopic TANK =
      new SensorTopic(Optional.empty(), "sensors/tank", Optional.empty());
  private static final SensorLimits LIMITS =
      new SensorLimits(
          List.of(
              new Threshold(HealthState.DEGRADED, Comparison.LESS, 20_000),
              new Threshold(HealthState.CRITICAL, Comparison.LESS, 10_000),
              new Threshold(HealthState.CRITICAL, Comparison.GREATER, 95_000)));
  private static final String DOWN = "tank_up 0 critical";

  @TempDir Path folder;
  private long nowMillis;
  private SensorState state;
  private SensorCheck check;

  @BeforeEach
  void start() {
    startWith(Optional.of(WITHIN_MILLIS));
  }

  private void startWith(Optional<Long> within) {
    MqttSensor sensor = new MqttSensor(TANK, within, LIMITS);
    SensorStates states = new SensorStates(() -> nowMillis);
    state = states.of(TANK);
    state.onConnected();
    check = new SensorCheck("tank", sensor, states::of, new SensorDownFile(folder, "tank", sensor));
  }

  private void receive(String payload, boolean retained) {
    state.onMessage(Bytes.copyOf(payload.getBytes(StandardCharsets.UTF_8)), retained);
  }

  private List<String> results() {
    Findings found = check.look(0);
    return Stream.concat(found.readings().stream(), found.details().stream())
        .map(Reading::text)
        .toList();
  }

  private String reason() {
    return String.join("; ", check.look(0).reasons().values());
  }

  @Test
  void aValueIsValidForItsTimeAndARetainedOneDoesNotExtendThat() {
    receive("42", false);
    nowMillis += WITHIN_MILLIS;
    receive("42", true);
    assertThat(results()).containsExactly("tank_up 1 ok", "tank 42 ok");
    nowMillis++;
    assertThat(results()).containsExactly(DOWN);
    assertThat(reason()).isEqualTo("no new message on sensors/tank for 10 min");
  }

  @Test
  void anOldRetainedValueReachesNoRule() {
    receive("5", true);
    assertThat(results()).containsExactly("tank_starting 1 ok");
    nowMillis += WITHIN_MILLIS + 1;
    assertThat(results()).containsExactly(DOWN);
    assertThat(reason()).contains("retained");
  }

  @Test
  void anUnreadableMessageIsExplainedAndIsNotNew() {
    receive("42", false);
    nowMillis += WITHIN_MILLIS;
    receive("nan", false);
    assertThat(results()).contains("tank 42 ok");
    assertThat(reason()).contains("nan");
    nowMillis++;
    assertThat(results()).containsExactly(DOWN);
  }

  @Test
  void withoutWithinTheLastMessageApplies() {
    startWith(Optional.empty());
    receive("42", true);
    nowMillis += 1_000 * WITHIN_MILLIS;
    assertThat(results()).contains("tank 42 ok");
    receive("nan", false);
    assertThat(results()).containsExactly(DOWN);
  }

  @Test
  void aBrokerMayBeAwayBriefly() {
    receive("42", false);
    state.onDisconnected("closed");
    nowMillis += SensorState.BROKER_GRACE_MILLIS - 1;
    state.onDisconnected("refused");
    assertThat(results()).contains("tank 42 ok");
    nowMillis++;
    assertThat(results()).containsExactly(DOWN);
    assertThat(reason()).isEqualTo("refused");
  }

  @Test
  void aSensorStaysDownOverARestartUntilItSends() {
    nowMillis += WITHIN_MILLIS + 1;
    assertThat(results()).containsExactly(DOWN);
    start();
    assertThat(results()).containsExactly(DOWN);
    receive("42", false);
    assertThat(results()).contains("tank_up 1 ok");
    start();
    assertThat(results()).containsExactly("tank_starting 1 ok");
  }

  @Test
  void aCorrectedCheckGetsItsWholeTime() {
    nowMillis += WITHIN_MILLIS + 1;
    assertThat(results()).containsExactly(DOWN);
    startWith(Optional.of(2 * WITHIN_MILLIS));
    assertThat(results()).containsExactly("tank_starting 1 ok");
  }

  @Test
  void limitsApplyOnBothSidesWithAMarginAndOnlyBadValuesAreReported() {
    for (String step :
        List.of(
            "20 ok",
            "19 degraded",
            "9 critical",
            "10.5 critical",
            "20.5 degraded",
            "21 ok",
            "96 critical",
            "95 ok")) {
      receive(step.substring(0, step.indexOf(' ')), false);
      assertThat(results()).contains("tank " + step);
      assertThat(check.look(0).readings()).hasSize(step.endsWith("ok") ? 1 : 2);
    }
  }
}
