package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluralTest {
  @ParameterizedTest
  @CsvSource({"key, 2 keys", "entry, 2 entries", "batch, 2 batches"})
  void nounsGetTheirEnglishPlural(String noun, String expected) {
    assertThat(Plural.of(2, noun)).isEqualTo(expected);
  }
}
