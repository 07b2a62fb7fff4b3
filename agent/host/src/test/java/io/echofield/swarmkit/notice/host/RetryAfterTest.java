package io.echofield.swarmkit.notice.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          120 | none | 120
          Sun, 06 Dec 2026 02:15:00 GMT | none | 300
          Sunday, 06-Dec-26 02:15:00 GMT | none | 300
          Sun Dec  6 02:15:00 2026 | none | 300
          Mon, 07 Dec 2026 09:01:00 GMT | Mon, 07 Dec 2026 09:00:00 GMT | 60
          Sun, 06 Dec 2026 02:00:00 GMT | none | 0
          99999999999999999999999 | none | 86400
          -5 | none | 0
          soon | none | 0
          """)
  void readsSecondsAndDates(String value, String serversTime, long seconds) {
    HttpHeaders headers =
        HttpHeaders.of(
            Map.of("retry-after", List.of(value), "date", List.of(serversTime)),
            (name, text) -> true);
    assertThat(RetryAfter.of(headers, Instant.parse("2026-12-06T02:10:00Z"))).hasSeconds(seconds);
  }
}
