package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.check.host.SensorLimits.Threshold;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.ReadingText;
import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    startWith(TANK, within);
    state.onConnected();
  }

  private void startWith(SensorTopic topic, Optional<Long> within) {
    SensorStates states = new SensorStates(() -> nowMillis);
    state = states.of(topic);
    check = states.check("tank", new MqttSensor(topic, within, LIMITS, Optional.empty()), folder);
  }

  private void startWithField() {
    startWith(new SensorTopic(Optional.empty(), "relay", Optional.of("a.level")), Optional.empty());
    state.onConnected();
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

  @Test
  void aCrossedLimitSurvivesRestartsWithItsMarginUntilTheValueExpires() {
    receive("5", false);
    assertThat(results()).contains("tank 5 critical");
    start();
    assertThat(results()).contains("tank 5 critical");
    receive("10.5", false);
    check.save();
    start();
    assertThat(results()).contains("tank 10.5 critical");
    nowMillis += WITHIN_MILLIS + 1;
    assertThat(results()).containsExactly(DOWN);
    start();
    assertThat(results()).containsExactly(DOWN);
  }

  @Test
  void aRecoveryIsSavedImmediatelyAndAnotherValueLater() {
    startWith(Optional.empty());
    for (String value : List.of("5", "50", "60")) {
      receive(value, false);
      assertThat(results()).contains("tank_up 1 ok");
    }
    startWith(Optional.empty());
    assertThat(results()).contains("tank 50 ok");
    for (String value : List.of("70", "80")) {
      receive(value, false);
      assertThat(results()).contains("tank_up 1 ok");
    }
    nowMillis += SensorMessageFile.WRITE_INTERVAL_MILLIS;
    assertThat(results()).contains("tank 80 ok");
    startWith(Optional.empty());
    assertThat(results()).contains("tank 80 ok");
    startWithField();
    assertThat(results()).containsExactly("tank_starting 1 ok");
  }

  @Test
  void aGoodValueFromBeforeARestartIsNoMeasurement() {
    startWith(Optional.empty());
    receive("50", false);
    assertThat(check.look(0).measured().details()).hasSize(1);
    startWith(Optional.empty());
    assertThat(results()).contains("tank 50 ok");
    assertThat(check.look(0).measured().details()).isEmpty();
    receive("50", true);
    assertThat(check.look(0).measured().details()).hasSize(1);
  }

  @Test
  void otherFieldsAreAFaultOnlyUntilTheFieldWasSeenAlsoAcrossRestarts() {
    String other = "{\"a\":{\"energy\":3}}";
    startWithField();
    receive(other, false);
    assertThat(results()).containsExactly(DOWN);
    startWithField();
    assertThat(results()).containsExactly(DOWN);
    assertThat(reason()).contains("try a.energy");
    receive("{\"b\":[1,2,3,4,5],\"c\":{},\"a\":{\"level\":42}}", false);
    receive(other, false);
    assertThat(results()).contains("tank 42 ok");
    startWithField();
    receive(other, true);
    assertThat(results()).contains("tank 42 ok");
  }

  @Test
  void anUnreachableBrokerStaysAFaultAcrossARestartUntilItAnswers() {
    startWith(TANK, Optional.empty());
    nowMillis += SensorState.BROKER_GRACE_MILLIS;
    assertThat(results()).containsExactly(DOWN);
    startWith(TANK, Optional.empty());
    assertThat(results()).containsExactly(DOWN);
    state.onConnected();
    assertThat(results()).containsExactly("tank_starting 1 ok");
  }

  @ParameterizedTest
  @CsvSource({
    "wind_ms,,wind_ms is at 12",
    "wind_ms,m/s,wind_ms is at 12 m/s",
    "air_mb,,air_mb is at 12",
    "fridge_c,,fridge is at 12 °C",
    "phase_c,V,phase_c is at 12 V"
  })
  void onlyTwoEndingsImplyAUnit(String name, String unit, String text) {
    SensorStates states = new SensorStates(() -> nowMillis);
    state = states.of(TANK);
    receive("12", false);
    MqttSensor sensor = new MqttSensor(TANK, Optional.empty(), LIMITS, Optional.ofNullable(unit));
    assertThat(states.check(name, sensor, folder).look(0).readings().stream().map(ReadingText::of))
        .contains(text);
  }
}
