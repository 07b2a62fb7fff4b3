package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the output of a monitoring plugin: a text, {@code |}, and performance data in the form
 * {@code 'label'=value[unit];warn;crit;min;max}, which may continue on further lines. Source:
 * Monitoring Plugins Development Guidelines, sections 2.1 and 2.6.
 */
final class PluginOutput {
  /** Most characters of a line that are read. */
  private static final int LINE_CHARACTERS_MAX = 4_096;

  /** Further numbers are ignored. */
  static final int NUMBERS_MAX = 16;

  /** The lookbehinds keep a search from starting again inside a label, which is quadratic. */
  private static final Pattern PART =
      Pattern.compile(
          "(?:(?<!')'((?:[^']++|'')++)'|(?:\\G|(?<![^\\s'=|]))([^\\s'=|]++))"
              + "=(-?[0-9]{1,15}(?:[.,][0-9]{1,15})?)(?:[eE]([+-]?[0-9]{1,2}))?");

  private static final BigDecimal HIGHEST = BigDecimal.valueOf(Long.MAX_VALUE / 1_000);
  private static final int CHARACTERS_MAX = 32;

  private PluginOutput() {}

  /** Returns the first line for people, without numbers. */
  static String text(String output) {
    String first = output.strip().lines().findFirst().orElse("");
    return first.replaceFirst("\\|.*", "").strip();
  }

  /**
   * Returns the numbers as readings, in the order of their names. If several have the same name,
   * the first one counts.
   */
  static List<Reading> numbers(String check, String output) {
    SortedMap<String, Reading> found = new TreeMap<>();
    for (String data : data(output)) {
      Matcher part = PART.matcher(data.substring(0, Math.min(LINE_CHARACTERS_MAX, data.length())));
      while (part.find() && found.size() < NUMBERS_MAX) {
        String label = part.group(1) == null ? part.group(2) : part.group(1);
        String name = check + "_" + legal(label);
        name = name.substring(0, Math.min(CHARACTERS_MAX, name.length()));
        BigDecimal value = new BigDecimal(part.group(3).replace(',', '.'));
        if (part.group(4) != null) {
          value = value.scaleByPowerOfTen(Integer.parseInt(part.group(4)));
        }
        if (!name.equals(check + "_up") && value.abs().compareTo(HIGHEST) <= 0) {
          long milli = value.movePointRight(3).setScale(0, RoundingMode.HALF_UP).longValue();
          found.putIfAbsent(name, new Reading(name, milli, HealthState.OK));
        }
      }
    }
    return List.copyOf(found.values());
  }

  /** What stands behind the first bar of the first line, and behind the second bar of all. */
  private static List<String> data(String output) {
    List<String> data = new ArrayList<>();
    boolean inData = false;
    boolean first = true;
    for (String line : output.strip().lines().toList()) {
      int bar = line.indexOf('|');
      if (first && bar >= 0) {
        data.add(line.substring(bar + 1));
      } else if (inData) {
        data.add(line);
      } else if (bar >= 0) {
        data.add(line.substring(bar + 1));
        inData = true;
      }
      first = false;
    }
    return data;
  }

  private static String legal(String label) {
    if (label.equals("/")) {
      return "root";
    }
    String plain = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
    return plain.replaceAll("^_|_$", "");
  }
}
