package io.echofield.swarmkit.machine.service;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What {@code systemctl show} reports about a unit. Source: org.freedesktop.systemd1(5).
 *
 * @param valueByProperty property values by name; properties that this systemd does not know are
 *     missing
 */
record UnitReport(Map<String, String> valueByProperty) {
  static final String PROPERTIES =
      "LoadState,ActiveState,SubState,ControlGroup,SourcePath,TriggeredBy,NRestarts,Result"
          + ",ExecMainCode,ExecMainStatus";

  /** The {@code ExecMainCode} of a process that exited normally. Source: waitid(2). */
  private static final String EXITED = "1";

  private static final String NOT_ENDED = "0";

  static UnitReport parse(String output) {
    Map<String, String> valueByProperty = new TreeMap<>();
    output
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> valueByProperty.put(pair[0], pair[1]));
    return new UnitReport(valueByProperty);
  }

  String value(String property) {
    return valueByProperty.getOrDefault(property, "");
  }

  /** Whether systemd made the unit from a script in /etc/init.d. */
  boolean isFromInitScript() {
    return value("SourcePath").contains("/init.d/");
  }

  /** Returns how often systemd has restarted the unit since somebody last started or stopped it. */
  int restarts() {
    return value("NRestarts").matches("[0-9]{1,9}") ? Integer.parseInt(value("NRestarts")) : 0;
  }

  /** Returns the units that activate this unit on demand. */
  List<String> triggers() {
    return units("TriggeredBy");
  }

  /** Parses a property that lists units. systemctl shell-quotes names that contain a backslash. */
  List<String> units(String property) {
    return Stream.of(value(property).split(" "))
        .filter(unit -> !unit.isEmpty())
        .map(unit -> unit.startsWith("\"") ? unit.replace("\"", "").replace("\\\\", "\\") : unit)
        .toList();
  }

  /** Returns the state as systemd shows it, such as {@code active (running)}. */
  String state() {
    return value("ActiveState") + " (" + value("SubState") + ")";
  }

  /** Whether the last run succeeded, or has not ended. */
  boolean isSuccessful() {
    String result = value("Result");
    return result.isEmpty() || result.equals("success");
  }

  /** Returns why the last run failed: {@code exit code 1}, {@code signal 9}, {@code timeout}. */
  String failureReason() {
    String status = value("ExecMainStatus");
    String end =
        switch (value("ExecMainCode")) {
          case "", NOT_ENDED -> "";
          case EXITED -> status.equals("0") ? "" : "exit code " + status;
          default -> "signal " + status;
        };
    return switch (value("Result")) {
      case "exit-code", "signal", "core-dump" -> end.isEmpty() ? "a command of its unit" : end;
      default -> value("Result").replace('-', ' ') + (end.isEmpty() ? "" : ", " + end);
    };
  }
}
