package io.echofield.swarmkit.app.settings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.setting.BrokerAddress;
import io.echofield.swarmkit.testing.Fuzzer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SensorFormsTest {
  @TempDir Path folder;

  private SettingsFixture machine(String checks, String more) {
    return new SettingsFixture(folder)
        .file("health:\n  checks:\n    mqtt: {" + checks + "}\n" + more);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sensors/tank within 10m | sensors/tank within 10 min
          "a field $.Power[0] within 1h" | a field Power.0 within 1 h
          {topic: z/Front door, field: contact, broker: "mqtt://[::1]"} | z/Front door field contact at mqtt://[::1]
          {topic: a, unit: µg/m³, broker: "mqtts://b"} | a at mqtts://b, unit µg/m³
          {topic: a, degraded: 20, critical: 10} | a, degraded at or below 20, critical at or below 10
          {topic: a, degraded: 20, critical: 30} | a, degraded at or above 20, critical at or above 30
          {topic: a, critical: [below -2.5, above 8]} | a, critical below -2.5, critical above 8
          """)
  void readsBothFormsAndNamesTheValue(String written, String text) {
    CheckSettings checks = machine("my-tank: " + written, "").settings(AgentFlags.none()).checks();
    assertThat(checks.named()).extracting(NamedCheck::text).containsExactly(text);
    assertThat(checks.namedReadings()).containsExactly("my_tank");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tank: a/+ | without + or #
          tank: a witin 10m | TOPIC [field FIELD]
          tank: "mqtt://127.0.0.1/a" | not an address
          tank: {within: 1m} | topic: is missing
          tank: {topic: a within 1m} | a topic alone
          tank: {topic: a, critical: 5} | write below 5 or above 5
          tank: {topic: a, critical: low} | like below 20
          tank: {topic: a, degraded: below 5, critical: below 9} | contradicts
          tank: {topic: a, critical: [below 8, above 2]} | contradicts
          tank: {topic: a, unit: litres per minute} | up to 12 characters
          temp_c: a | reserved
          score: a | reserved
          pump_up: a | end in _up
          """)
  void explainsAMistake(String written, String error) {
    assertThat(machine(written, "").faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .contains(error);
  }

  @Test
  void theOwnerNamesUpToEightReadings() {
    assertThat(
            machine("tank: a", "  readings: []")
                .settings(AgentFlags.none())
                .checks()
                .namedReadings())
        .isEmpty();
    assertThat(
            machine("tank: a", "  readings: [a, b, c, d, e, f, g, h, i]").faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .contains("health.readings", "8");
  }

  @Test
  void warnsOfAMissingBrokerAndAnUnknownReading() {
    assertThat(machine("tank: a", "  readings: [tank, tnak]").loaded(AgentFlags.none()).obstacles())
        .satisfiesExactly(
            line -> assertThat(line).contains("broker.enabled"),
            line -> assertThat(line).contains("`tnak`"));
  }

  @Test
  void damagedTextsAreReadOrRefused() {
    Fuzzer.test(
        Fuzzer.Target.ofText(
            "mqtt check",
            List.of("a/b field $.c[0] within 10m", "mqtt://me@[::1]:1884?password_file=/a"),
            Fuzzer.NoRefusal.class,
            text -> {
              assertThat(SensorForms.parseShortForm(text)).isNotNull();
              assertThat(BrokerAddress.parse(text)).isNotNull();
            }));
  }
}
