package io.echofield.swarmkit.check.host;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a monitoring plugin printed: a text, {@code |}, and performance data, which may continue on
 * further lines. Source: Monitoring Plugins Development Guidelines, sections 2.1 and 2.6.
 *
 * @param errors standard error, where interpreters and libraries print their warnings
 */
record PluginOutput(String output, String errors) {
  private static final Pattern COLOURS = Pattern.compile("\\e\\[[0-9;]*+m|\\x{feff}");

  /**
   * Returns the plugin's status line without performance data, or its error message if it printed
   * no status.
   */
  String text() {
    List<String> outputLines = statusLines(output);
    List<String> errorLines = statusLines(errors);
    if (!outputLines.isEmpty()) {
      return outputLines.getFirst();
    } else if (errorLines.isEmpty()) {
      return "";
    }
    // Python prints the error message at the end of a traceback.
    boolean trace = errorLines.stream().anyMatch(line -> line.startsWith("Traceback ("));
    return errorLines.get(trace ? errorLines.size() - 1 : 0);
  }

  /** Parses the performance data into readings of the given check. */
  PluginNumbers numbers(String check) {
    List<String> data = performanceData(output);
    return new PluginNumbers(check, data.isEmpty() ? performanceData(errors) : data);
  }

  /** Returns the non-empty status lines, without performance data. */
  private static List<String> statusLines(String output) {
    List<String> texts = new ArrayList<>();
    boolean first = true;
    for (String line : COLOURS.matcher(output).replaceAll("").strip().lines().toList()) {
      int bar = line.indexOf('|');
      String text = (bar < 0 ? line : line.substring(0, bar)).strip();
      if (!text.isEmpty()) {
        texts.add(text);
      }
      if (bar >= 0 && !first) {
        break;
      }
      first = false;
    }
    return texts;
  }

  /**
   * Returns the performance data: the text after {@code |} on the first line, and everything after
   * the next {@code |} on a later line.
   */
  private static List<String> performanceData(String output) {
    List<String> data = new ArrayList<>();
    boolean inData = false;
    boolean first = true;
    for (String line : output.strip().lines().toList()) {
      int bar = line.indexOf('|');
      if (inData) {
        data.add(line);
      } else if (bar >= 0) {
        data.add(line.substring(bar + 1));
        inData = !first;
      }
      first = false;
    }
    return data;
  }
}
