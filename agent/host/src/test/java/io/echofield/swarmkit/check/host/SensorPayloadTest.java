package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Fuzzer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SensorPayloadTest {
  private static String read(String payload, String field) {
    return SensorPayload.read(
            Bytes.copyOf(payload.getBytes(StandardCharsets.UTF_8)), Optional.ofNullable(field))
        .milli()
        .fold(Reading::decimal, reason -> reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Tasmota
          {"Time":"2026-05-01T10:00:00","DS18B20-1":{"Temperature":-3.5}} | DS18B20-1.Temperature | -3.5
          {"ENERGY":{"Power":[ 0,26],"Voltage":225}} | ENERGY.Power.1 | 26
          {"SDS0X1":{"PM2.5":4.1,"PM10":9}} | SDS0X1.PM2.5 | 4.1
          {"POWER":"ON"} | POWER | 1
          Offline | | 0
          # Zigbee2MQTT
          {"update":{"battery":1},"battery":"98.00"} | battery | 98
          {"contact":false,"linkquality":128} | contact | 0
          {"state":"online"} | state | 1
          # ESPHome and scripts
          21.4567 | | 21.457
          OFF | | 0
          "1.5E3" | | 1500
          {"a":NaN,"b":2} | b | 2
          """)
  void readsTheValue(String payload, String field, String value) {
    assertThat(read(payload, field)).isEqualTo(value);
    assertThat(read(payload + "\r\n\0", field)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nan | | has no value (nan)
          None | | has no value (none)
          {"t":null} | t | has no value (null)
          {"Time":"noon","A":{"T":1,"H":2}} | | needs a field; try A.T, A.H
          {"A":{"T":1}} | A | has no value at A; try A.T
          {"t":12 | t | not valid JSON
          12 | t | remove the field
          21,5 | | decimal comma
          21 °C | | a unit
          level 3 | | instead of a number
          1e999 | | beyond 1e12
          '' | | is empty
          """)
  void namesWhyItCannotReadAPayload(String payload, String field, String reason) {
    assertThat(read(payload, field)).contains(reason);
  }

  @Test
  void refusesLargeAndDeepPayloads() {
    assertThat(read(" ".repeat(SensorPayload.BYTES_MAX) + "1", null)).contains("32768 bytes");
    assertThat(read("[".repeat(99) + "1" + "]".repeat(99), "0")).contains("too deeply");
  }

  @Test
  void damagedPayloadsAreReadOrRefused() {
    Fuzzer.test(
        Fuzzer.Target.ofText(
            "sensor payload",
            List.of("-21.5e1", "\"ON\"", "{\"a\":{\"b\":[1,\"2\",null]},\"c\":true}"),
            Fuzzer.NoRefusal.class,
            text -> assertThat(read(text, "a.b.1") + read(text, null)).isNotEmpty()));
  }
}
