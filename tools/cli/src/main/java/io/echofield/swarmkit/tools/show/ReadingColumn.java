package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.node.NodeRow;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The columns of {@code node list --readings}. */
public enum ReadingColumn {
  LOAD("load1"),
  CPU("cpu_pct"),
  RAM("mem_pct"),
  DISK("disk_pct"),
  TEMP("temp_c"),
  BATTERY("battery_pct"),
  DOWN("services_down");

  private static final long FRESH_SECONDS = 900;

  private final String reading;

  ReadingColumn(String reading) {
    this.reading = reading;
  }

  Optional<Double> valueFor(NodeRow node) {
    return node.reported().measured().map(key -> key.readings().get(reading));
  }

  /** Returns a number that is lowest for the worst value, or NaN, which sorts last. */
  public double rank(Map<String, Object> row) {
    int sign = this == BATTERY ? 1 : -1;
    return valueFor(JsonRecords.read(NodeRow.class, row))
        .map(value -> sign * value)
        .orElse(Double.NaN);
  }

  /** Formats a node's value, in parentheses if its report is old or the node is unreachable. */
  String text(NodeRow node) {
    String integerForm = reading.endsWith("_pct") ? "%.0f%%" : "%.0f";
    String form = this == LOAD ? "%.2f" : integerForm;
    boolean isOld = node.isGone() || node.reported().reportAgeS().orElse(0L) > FRESH_SECONDS;
    String shown = isOld ? "(" + form + ")" : form;
    return valueFor(node).map(value -> String.format(Locale.ROOT, shown, value)).orElse("-");
  }
}
