package io.echofield.swarmkit.tools.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ValuesTest {
  private static final BenchParameter ENTRIES =
      new BenchParameter("entries", "entries", 100, 1, 1_000);

  @Test
  void anUnsetValueHasItsDefault() {
    assertThat(new Values(List.of(ENTRIES), Map.of()).get(ENTRIES)).isEqualTo(100);
    assertThat(new Values(List.of(ENTRIES), Map.of("entries", 7L)).getInt(ENTRIES)).isEqualTo(7);
  }

  @Test
  void aValueOutOfRangeAndAnUnknownNameAreRefused() {
    assertThatThrownBy(() -> new Values(List.of(ENTRIES), Map.of("entries", 0L)))
        .hasMessage("--entries must be between 1 and 1000, but was 0");
    assertThatThrownBy(() -> new Values(List.of(ENTRIES), Map.of("writers", 1L)))
        .hasMessageContaining("--writers is not an option of this benchmark");
    assertThatThrownBy(() -> new BenchParameter("No", "x", 1, 1, 1)).hasMessageContaining("\"No\"");
  }
}
