package io.echofield.swarmkit.feature.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestOriginTest {
  @ParameterizedTest
  @CsvSource({
    "base:8443, https://base:8443, same-origin, true, ''",
    "127.0.0.1:8443, https://base.example, same-origin, true, ''",
    "localhost:9000, http://localhost:9000, , true, ''",
    "127.0.0.1:9000, , , true, ''",
    "127.0.0.1:9000, http://127.0.0.1:9001, same-site, true, another site",
    "127.0.0.1:9000, http://127.0.0.1:9001, , true, another site",
    "base:8443, https://other.example, cross-site, true, another site",
    "base:8443, null, , true, another site",
    "base, http://base, , true, require https",
    "localhost.example, http://localhost.example, , true, require https",
    "base:8443, , , false, require https"
  })
  void onlyThePageItselfActsAndOnlyInPrivate(
      String host, String origin, String site, boolean isPrivate, String fault) {
    Headers headers = new Headers();
    headers.set("Host", host);
    Optional.ofNullable(origin).ifPresent(value -> headers.set("Origin", value));
    Optional.ofNullable(site).ifPresent(value -> headers.set("Sec-Fetch-Site", value));
    Optional<String> found = RequestOrigin.refusalReason(headers, isPrivate);
    assertThat(found.isEmpty()).isEqualTo(fault.isEmpty());
    assertThat(found.orElse("")).endsWith(fault);
  }
}
