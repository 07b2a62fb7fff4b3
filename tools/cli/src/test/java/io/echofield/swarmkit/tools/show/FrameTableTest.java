package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameTableTest {
  private static final Colours PLAIN = new Colours(false);

  private final FrameTable table =
      new FrameTable("NODE", "STATE", ">OWED", "LEDGER")
          .dropToFit("LEDGER", "OWED")
          .row("weather-station-0007", "ok", 12, "6a4ace3b")
          .row("van-1", "critical", 0, "b32d3878");

  @Test
  void showsAllColumnsIfTheyFit() {
    assertThat(table.lines(PLAIN, 79))
        .containsExactly(
            "NODE                  STATE     OWED  LEDGER",
            "weather-station-0007  ok          12  6a4ace3b",
            "van-1                 critical     0  b32d3878");
  }

  @Test
  void omitsColumnsBeforeItShortensNames() {
    assertThat(table.lines(PLAIN, 39))
        .containsExactly(
            "NODE                  STATE     OWED",
            "weather-station-0007  ok          12",
            "van-1                 critical     0");
    assertThat(table.lines(PLAIN, 24))
        .containsExactly("NODE            STATE", "weather~n-0007  ok", "van-1           critical");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 12, 20, 33, 79})
  void noLineIsWiderThanTheScreen(int columns) {
    table.row("海".repeat(30), "x\u001b[2J\ny", 1, "");
    assertThat(table.lines(PLAIN, columns))
        .allSatisfy(line -> assertThat(Columns.of(line)).isLessThanOrEqualTo(columns))
        .noneMatch(line -> line.codePoints().anyMatch(Character::isISOControl));
  }
}
