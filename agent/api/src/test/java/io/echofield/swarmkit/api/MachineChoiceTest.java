package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineChoiceTest {
  @ParameterizedTest(name = "{0} and {1}")
  @CsvSource({
    "van-*, van-12, true",
    "van-*, van-, true",
    "van-?, van-12, false",
    "*-1, van-1-1, true",
    "*-1, van-12, false",
    "v*n*2, van-12, true",
    "van, van-1, false",
    "van-1, van, false",
    "*, base, true",
    "'', base, false",
    "*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*b, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, false"
  })
  void patternsMatchAsInAShell(String pattern, String name, boolean matches) {
    assertThat(MachineChoice.matches(pattern, name)).isEqualTo(matches);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"van-1, false", "'van-1,van-2', true", "van-*, true", "van-?, true", "!base, true"})
  void theFormDecidesWhetherSeveralAreMeant(String on, boolean several) {
    assertThat(MachineChoice.of(new Arguments(Map.of("on", on))).isSeveral()).isEqualTo(several);
  }
}
