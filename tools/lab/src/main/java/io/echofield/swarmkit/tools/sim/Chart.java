package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.text.Texts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws a number over time in SVG, with both axes starting at 0. The surrounding page sets the
 * colours of text, lines and background.
 *
 * @param name what the number is; must not need escaping
 * @param points one or more, oldest first
 */
record Chart(String name, List<Point> points, String colour) {
  // Dimensions of the chart in pixels, before scaling.
  private static final int WIDTH = 860;
  private static final int HEIGHT = 190;
  private static final int LEFT = 90;
  private static final int RIGHT = WIDTH - 30;
  private static final int TOP = 10;
  private static final int BOTTOM = HEIGHT - 26;

  /** Distance between an axis and its labels. */
  private static final int GAP = 6;

  /** Distance from the middle of a text line to its baseline. */
  private static final int BASELINE_OFFSET = 4;

  /** A value and its time since the start of the run. */
  record Point(long millis, long number) {}

  Chart {
    points = List.copyOf(points);
  }

  String svg() {
    long maximum = points.stream().mapToLong(Point::number).max().orElseThrow();
    long span = Math.max(1, last().millis());
    List<Ticks.Tick> yTicks = Ticks.ofNumbers(maximum);
    long top = Math.max(1, yTicks.getLast().value());
    String label =
        Texts.format(
            "%s: %,d at first, %,d at most, %,d in the end",
            name, points.getFirst().number(), maximum, last().number());
    StringBuilder svg = new StringBuilder();
    svg.append(
        Texts.format(
            "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">\n<title>%s</title>\n",
            WIDTH, HEIGHT, label, label));
    for (Ticks.Tick tick : yTicks) {
      double y = y(tick.value(), top);
      svg.append(line(LEFT, y, RIGHT, y));
      svg.append(text(LEFT - GAP, y + BASELINE_OFFSET, "end", tick.text()));
    }
    for (Ticks.Tick tick : Ticks.ofTime(span)) {
      double x = x(tick.value(), span);
      svg.append(line(x, BOTTOM, x, BOTTOM + GAP));
      svg.append(text(x, HEIGHT - GAP, "middle", tick.text()));
    }
    String coordinates =
        points.stream()
            .map(point -> formatPoint(x(point.millis(), span), y(point.number(), top)))
            .collect(Collectors.joining(" "));
    svg.append("<polyline stroke=\"").append(colour).append("\" points=\"").append(coordinates);
    return svg.append("\"/>\n</svg>\n").toString();
  }

  private Point last() {
    return points.getLast();
  }

  private static double x(long millis, long span) {
    return LEFT + (double) millis / span * (RIGHT - LEFT);
  }

  private static double y(long number, long top) {
    return BOTTOM - (double) number / top * (BOTTOM - TOP);
  }

  private static String formatPoint(double x, double y) {
    return Texts.format("%.1f,%.1f", x, y);
  }

  private static String line(double x1, double y1, double x2, double y2) {
    return Texts.format(
        "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>\n", x1, y1, x2, y2);
  }

  private static String text(double x, double y, String anchor, String label) {
    return Texts.format(
        "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>\n", x, y, anchor, label);
  }
}
