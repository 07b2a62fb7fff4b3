package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnsTest {
  @ParameterizedTest
  @CsvSource({
    "abc, 3",
    "Müll, 4",
    "e\u0301, 1",
    "海, 2",
    "a🚐b, 4",
    "✅, 2",
    "⭐, 2",
    "🟢, 2",
    "🇩🇪, 2",
    "©, 1",
    "🌡, 1",
    "'', 0"
  })
  void charactersTakeZeroToTwoColumns(String text, int columns) {
    assertThat(Columns.of(text)).isEqualTo(columns);
  }

  @ParameterizedTest
  @CsvSource({
    "weather-station-0007, 14, weather~n-0007, weather-stati~",
    "van-1, 5, van-1, van-1",
    "van-10, 5, va~10, van-~",
    "海海海海, 6, 海~海, 海海~",
    "abc, 1, ~, ~",
    "abc, 0, '', ''"
  })
  void shortensTextToItsColumns(String text, int columns, String inMiddle, String atEnd) {
    assertThat(Columns.cutInMiddle(text, columns)).isEqualTo(inMiddle);
    assertThat(Columns.cutAtEnd(text, columns)).isEqualTo(atEnd);
    assertThat(Columns.of(inMiddle)).isLessThanOrEqualTo(columns);
  }
}
