package io.echofield.swarmkit.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneFileTest {
  private static ZoneRules rule(String text) {
    return ZoneFile.read("\n" + text + "\n").orElseThrow();
  }

  /** A zone that moves from +01 to +03 in 2026. */
  private static String moved() {
    ByteBuffer file = ByteBuffer.allocate(117);
    byte[] magic = "TZif2".getBytes(StandardCharsets.US_ASCII);
    file.put(magic).position(36).putInt(1).putInt(1).position(51);
    file.put(magic).position(83).putInt(1).putInt(2).putInt(1);
    file.putLong(Instant.parse("2026-06-01T00:00:00Z").getEpochSecond()).put((byte) 1);
    file.putInt(3_600).putShort((short) 0).putInt(10_800);
    return new String(file.array(), StandardCharsets.ISO_8859_1) + "\n<+03>-3\n";
  }

  @Test
  void theMachinesRulesWinOverThoseOfJava() {
    TimeZone berlin =
        FileTimeZone.ifDifferent("Europe/Berlin", ZoneFile.read(moved()).orElseThrow())
            .orElseThrow();
    ZoneId zone = berlin.toZoneId();
    assertThat(LocalDateTime.of(2026, 5, 1, 3, 0).atZone(zone).toInstant())
        .isEqualTo("2026-05-01T02:00:00Z");
    assertThat(LocalDateTime.of(2027, 1, 1, 3, 0).atZone(zone).toInstant())
        .isEqualTo("2027-01-01T00:00:00Z");
    assertThat(berlin.getID()).isEqualTo("Europe/Berlin");
    assertThat(FileTimeZone.ifDifferent("Europe/Berlin", zone.getRules()).map(TimeZone::toZoneId))
        .contains(zone);
    assertThat(FileTimeZone.ifDifferent("Europe/Berlin", rule("<+04>-4")).orElseThrow().toZoneId())
        .isNotEqualTo(zone);
    assertThat(FileTimeZone.ifDifferent("America/Newer_Than_Java", zone.getRules())).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "Europe/Berlin CET-1CEST,M3.5.0,M10.5.0/3",
        "Europe/Dublin IST-1GMT0,M10.5.0,M3.5.0/1",
        "Asia/Jerusalem IST-2IDT,M3.4.4/26,M10.5.0",
        "Asia/Kolkata IST-5:30",
        "Australia/Lord_Howe <+1030>-10:30<+11>-11,M10.1.0,M4.1.0"
      })
  void javaKeepsAZoneWithTheSameRules(String name, String text) {
    assertThat(FileTimeZone.ifDifferent(name, rule(text))).isEmpty();
  }

  @Test
  void aTruncatedFileHasNoRules() {
    for (int length = 0; length < moved().length() - 1; length++) {
      assertThat(ZoneFile.read(moved().substring(0, length))).isEmpty();
    }
  }
}
