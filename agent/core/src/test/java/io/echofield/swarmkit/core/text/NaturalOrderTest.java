package io.echofield.swarmkit.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NaturalOrderTest {
  @Test
  void numbersCompareByValue() {
    List<String> names =
        List.of(
            "",
            "9",
            "10",
            "van",
            "van-02",
            "van-2",
            "van-2-9",
            "van-2-10",
            "van-2b",
            "van-10",
            "van-99999999999999999999",
            "van-a",
            "van1");
    for (int i = 0; i < names.size(); i++) {
      for (int j = 0; j < names.size(); j++) {
        assertThat(Integer.signum(NaturalOrder.NAMES.compare(names.get(i), names.get(j))))
            .as("%s, %s", names.get(i), names.get(j))
            .isEqualTo(Integer.compare(i, j));
      }
    }
  }
}
