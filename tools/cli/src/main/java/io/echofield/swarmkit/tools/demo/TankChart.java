package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.demo.CollectedData.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Draws the tank's level from its first message on. A time without messages is a gap.
 *
 * @param levels oldest first; not empty
 * @param untilMillis the wall time at the right edge
 */
record TankChart(List<Level> levels, long untilMillis) {
  private static final int COLUMNS_MAX = 60;
  private static final int ROWS = 4;
  private static final int GAP = -1;

  /** A value lasts until the next one, but at most so long. A busy machine delays the sensor. */
  private static final long VALUE_MILLIS_MAX = 3_000;

  /** Returns the chart as text of at most this width. A gap is a row of dots. */
  List<String> lines(int width) {
    int[] columns = columns(Math.clamp(width, 1, COLUMNS_MAX));
    List<String> lines = new ArrayList<>();
    for (int row = ROWS - 1; row >= 0; row--) {
      StringBuilder line = new StringBuilder();
      for (int level : columns) {
        if (level == GAP) {
          line.append(row == 0 ? '.' : ' ');
        } else {
          line.append(level * ROWS >= row * DemoStation.TANK_HEIGHT_CM ? '#' : ' ');
        }
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  /** Returns the chart as an element for an HTML page. */
  String svg() {
    int[] columns = columns(2 * COLUMNS_MAX);
    int height = DemoStation.TANK_HEIGHT_CM;
    StringBuilder path = new StringBuilder();
    for (int x = 0; x < columns.length; x++) {
      if (columns[x] != GAP) {
        path.append(Texts.format("M%d %dv-%dh1V%dz", x, height, columns[x], height));
      }
    }
    return Texts.format(
        "<svg class=\"tank\" viewBox=\"0 0 %d %d\" preserveAspectRatio=\"none\" role=\"img\""
            + " aria-label=\"The tank's level, %s\"><path d=\"%s\"/></svg>",
        columns.length,
        height,
        Arrays.stream(columns).anyMatch(level -> level == GAP) ? "with a gap" : "without a gap",
        path);
  }

  /** Returns the level at evenly spaced times, or {@link #GAP}. */
  private int[] columns(int count) {
    long from = levels.getFirst().wallMillis();
    int[] columns = new int[count];
    int at = 0;
    for (int x = 0; x < count; x++) {
      long time = from + Math.max(0, untilMillis - from) * x / count;
      while (at + 1 < levels.size() && levels.get(at + 1).wallMillis() <= time) {
        at++;
      }
      Level level = levels.get(at);
      columns[x] = time - level.wallMillis() > VALUE_MILLIS_MAX ? GAP : level.centimetres();
    }
    return columns;
  }
}
