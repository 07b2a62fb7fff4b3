package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyDiagnosisTest {
  @ParameterizedTest
  @CsvSource({
    "default, down, http://me:hidden@web:3128, true",
    "default, up, http://me:hidden@web:3128, false",
    "$https_proxy, down, http://me:hidden@web:3128, false",
    "default, down, '', false",
    "default, down, ftp://web, false",
  })
  void aProxyThatOnlyTheShellKnowsIsNamedWhenALinkIsDown(
      String from, String state, String variable, boolean named) {
    AnswerFields settings =
        new AnswerFields(Map.of("settings", List.of(Map.of("setting", "proxy", "from", from))));
    AnswerFields links =
        new AnswerFields(Map.of("links", List.of(Map.of("name", "hq", "state", state))));
    assertThat(
            ProxyDiagnosis.of(settings, links, Map.of("HTTPS_PROXY", variable))
                .map(Diagnosis::next))
        .isEqualTo(
            named
                ? Optional.of(
                    "if a link needs it, add to the agent's configuration: proxy:"
                        + " http://me@web:3128")
                : Optional.empty());
  }
}
