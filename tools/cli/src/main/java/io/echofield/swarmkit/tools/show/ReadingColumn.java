package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.node.KeyReadings;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** A column of {@code node list --readings}. */
public final class ReadingColumn {
  private static final long FRESH_SECONDS = 900;
  private static final int LOWEST_FIRST = 1;
  private static final int HIGHEST_FIRST = -1;

  private static final List<ReadingColumn> BUILT_IN =
      List.of(
          builtIn("load", "load1", "%.2f", HIGHEST_FIRST),
          builtIn("cpu", "cpu_pct", "%.0f%%", HIGHEST_FIRST),
          builtIn("ram", "mem_pct", "%.0f%%", HIGHEST_FIRST),
          builtIn("disk", "disk_pct", "%.0f%%", HIGHEST_FIRST),
          builtIn("temp", "temp_c", "%.0f", HIGHEST_FIRST),
          builtIn("battery", "battery_pct", "%.0f%%", LOWEST_FIRST),
          builtIn("down", "services_down", "%.0f", HIGHEST_FIRST));

  private final String name;
  private final Function<KeyReadings, Optional<Double>> value;
  private final DoubleFunction<String> formatter;
  private final int direction;

  private ReadingColumn(
      String name,
      Function<KeyReadings, Optional<Double>> value,
      DoubleFunction<String> formatter,
      int direction) {
    this.name = name;
    this.value = value;
    this.formatter = formatter;
    this.direction = direction;
  }

  private static ReadingColumn builtIn(String name, String reading, String format, int direction) {
    return new ReadingColumn(
        name,
        key -> Optional.ofNullable(key.readings().get(reading)),
        number -> String.format(Locale.ROOT, format, number),
        direction);
  }

  private static ReadingColumn named(String reading) {
    return new ReadingColumn(
        reading,
        key -> key.named().map(values -> values.get(reading)),
        number -> Reading.decimal(Math.round(number * 1_000)),
        LOWEST_FIRST);
  }

  /** Returns the built-in columns, followed by one for each reading that any of the nodes names. */
  public static List<ReadingColumn> of(List<NodeRow> nodes) {
    Stream<ReadingColumn> named =
        nodes.stream()
            .flatMap(node -> node.reported().measured().flatMap(KeyReadings::named).stream())
            .flatMap(values -> values.keySet().stream())
            .distinct()
            .sorted()
            .map(ReadingColumn::named);
    return Stream.concat(BUILT_IN.stream(), named).toList();
  }

  /** Returns the name that {@code --sort} takes. */
  public String name() {
    return name;
  }

  Optional<Double> valueFor(NodeRow node) {
    return node.reported().measured().flatMap(value);
  }

  /** Returns a number that is lowest for the first row, or NaN, which sorts last. */
  public double rank(Map<String, Object> row) {
    return valueFor(JsonRecords.read(NodeRow.class, row))
        .map(number -> direction * number)
        .orElse(Double.NaN);
  }

  /** Formats a node's value, in parentheses if its report is old or the node is unreachable. */
  String text(NodeRow node) {
    boolean isOld = node.isGone() || node.reported().reportAgeS().orElse(0L) > FRESH_SECONDS;
    return valueFor(node)
        .map(formatter::apply)
        .map(text -> isOld ? "(" + text + ")" : text)
        .orElse("-");
  }
}
