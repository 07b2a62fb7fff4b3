package io.echofield.swarmkit.tools.measure;

import java.util.Locale;

/** Formats numbers with three significant digits and a separator for thousands. */
public final class NumberText {
  private NumberText() {}

  /** Returns {@code 34,356}, {@code 52.1}, {@code 0.94} or {@code 2}. */
  public static String of(double value) {
    double size = Math.abs(value);
    int decimals = decimalsFor(size);
    String text = String.format(Locale.ROOT, "%,." + decimals + "f", value);
    return decimals == 0 ? text : text.replaceAll("\\.?0+$", "");
  }

  private static int decimalsFor(double size) {
    if (size >= 100) {
      return 0;
    }
    if (size >= 10) {
      return 1;
    }
    return size >= 1 ? 2 : 3;
  }
}
