package io.echofield.swarmkit.app.settings.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueReaderTest {
  @ParameterizedTest
  @CsvSource({
    "30, 30000",
    "0.5, 500",
    "1.25s, 1250",
    "500ms, 500",
    "30s, 30000",
    "5m, 300000",
    "2h, 7200000",
    "7d, 604800000",
    "999999999d, 86399999913600000",
    "0.5s, 500",
    "1.5m, 90000",
    "30 sec, 30000",
    "30\u00a0s, 30000",
    "5min, 300000",
    "5 Min, 300000",
    "2 hours, 7200000",
    "1 day, 86400000",
    "2w, 1209600000",
    "1h30m, 5400000",
    "1 h 30 min, 5400000",
    "1m500ms, 60500",
    "1H30M, 5400000",
    "3M30s, 210000",
    "24.12, 24120",
    "PT30S, 30000",
    "pt1h30m, 5400000",
    "P1DT2H, 93600000"
  })
  void durationsAreSecondsUnlessTheyHaveAUnit(String text, long millis) {
    long read = ValueReader.duration(text, 0, Long.MAX_VALUE).fold(good -> good, reason -> -1L);
    assertThat(read).isEqualTo(millis);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "s",
        "-1",
        "0.0005",
        "1e3",
        "٣",
        "9999999999",
        "5M",
        "5 M",
        "1w2M",
        "1y",
        "2 months",
        "1:30",
        "1,5h",
        "1.5.5s",
        "1h30",
        "30 1h",
        "30m1h",
        "5m5m",
        "1 000 s",
        "P1M",
        "PT",
        "PT-5S",
        "PT0.0001S",
        "P999999999999D"
      })
  void otherTextsAreNoDurations(String text) {
    assertThat(ValueReader.duration(text, 0, 1_000).<String>fold(String::valueOf, reason -> reason))
        .startsWith("must be a duration, not `");
  }

  @ParameterizedTest
  @CsvSource({
    "true, true",
    "True, true",
    "yes, true",
    "YES, true",
    "on, true",
    "false, false",
    "No, false",
    "off, false",
    "OFF, false"
  })
  void booleansFollowYaml(String text, boolean value) {
    assertThat(ValueReader.flag(text).<Object>fold(good -> good, reason -> reason))
        .isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({"10, 10000", "10%, 10000", "2.5 %, 2500", "10\u00a0%, 10000"})
  void aPercentageMayEndWithAPercentSign(String text, long milli) {
    assertThat(
            ValueReader.decimal(text, 0, 100, ValueReader.PER_CENT)
                .<Object>fold(n -> n, reason -> reason))
        .isEqualTo(milli);
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, true",
    "127.0.0.1, true",
    "127.255.3.4, true",
    "::1, true",
    "0.0.0.0, false",
    "::, false",
    "127.0.0.1.example.org, false",
    "127.0.0.256, false",
    "192.0.2.1, false"
  })
  void loopbackIsKnownByItsText(String host, boolean loopback) {
    assertThat(HostPort.isLoopback(host)).isEqualTo(loopback);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1:0", "localhost:8480", "[::1]:1883", "mast-1.example.org:65535"})
  void addressesReadAsTheyAreWritten(String text) {
    assertThat(HostPort.parse(text).fold(HostPort::text, reason -> reason)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":1", "a:", "a:65536", "a:123456", "::1:80", "a b:1", "a:-1"})
  void otherTextsAreNoAddresses(String text) {
    assertThat(HostPort.parse(text).fold(HostPort::text, reason -> reason))
        .startsWith("must be HOST:PORT, not `");
  }

  /** Tools that write YAML turn off into false. */
  @ParameterizedTest
  @CsvSource({
    "off, off",
    "false, off",
    "False, off",
    "no, off",
    "OFF, off",
    "dry-run, dry-run",
    "dry_run, the nearest is `dry-run`",
    "atuo, the nearest is `auto`",
    "aut, the nearest is `auto`",
    "true, write one of these words",
    "on, write one of these words",
    "0, write one of these words",
    "noauto, write one of these words",
    "manual, write one of these words",
    "'', write one of these words"
  })
  void noMeansOffAndNothingElseIsGuessed(String text, String meant) {
    Map<String, String> modes = new LinkedHashMap<>();
    List.of("off", "dry-run", "auto").forEach(word -> modes.put(word, word));
    String read =
        ValueReader.keyword(text, modes)
            .fold(word -> word, reason -> reason.replaceAll(".*; ", ""));
    assertThat(read).isEqualTo(meant);
  }

  @Test
  void theWordNoMeansNoneWhereNoneIsAllowed() {
    Map<String, Integer> words = Map.of("health", 1, "none", 0);
    assertThat(ValueReader.keyword("False", words).<Object>fold(good -> good, reason -> reason))
        .isEqualTo(0);
    assertThat(
            ValueReader.keyword("no", Map.of("note", 1))
                .<Object>fold(good -> good, reason -> reason))
        .isEqualTo("must be one of note, not `no`; write one of these words");
  }

  @Test
  void theNearestWordIgnoresCaseAndSeparators() {
    assertThat(Wording.nearest("Node-ID", List.of("node_id", "node"))).contains("node_id");
    assertThat(Wording.nearest("x", List.of())).isEmpty();
  }

  @Test
  void aTextOfTheUserIsShownInOneShortLine() {
    assertThat(Wording.quote("a\nb\u001b[31m")).isEqualTo("`a?b?[31m`");
    assertThat(Wording.quote("x".repeat(100))).isEqualTo("`" + "x".repeat(60) + "...`");
  }
}
