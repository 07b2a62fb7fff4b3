package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.NodeRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Returns one character for each state, so that no information depends on colour. */
final class StateSymbols {
  private StateSymbols() {}

  /** Returns the character for the state of a problem or machine. */
  static String of(String state) {
    return switch (state) {
      case "ok", "starting" -> "|";
      case "critical", "failed", "down" -> "X";
      case "degraded" -> "!";
      case "suspect" -> "~";
      case "offline", "stopped" -> "-";
      case "silent" -> "?";
      default -> ">";
    };
  }

  static String coloured(String state, Colours colours) {
    return switch (state) {
      case "critical", "offline", "down", "failed" -> colours.red(of(state));
      case "degraded", "suspect", "silent" -> colours.yellow(of(state));
      default -> of(state);
    };
  }

  /**
   * Returns one character for each machine, always in the same order, so that a machine keeps its
   * place. If they do not fit, machines without a problem become a number.
   */
  static List<String> fleetSymbols(
      List<NodeRow> nodes, Colours colours, int columns, int linesMax) {
    List<NodeRow> shown = nodes;
    String healthyPrefix = "";
    if (nodes.size() > columns * linesMax) {
      shown = nodes.stream().filter(node -> !of(node.state()).equals("|")).toList();
      healthyPrefix = (nodes.size() - shown.size()) + " ok ";
      shown =
          shown.subList(0, Math.min(shown.size(), Math.max(0, columns - healthyPrefix.length())));
    }
    List<String> lines = new ArrayList<>();
    int room = Math.max(1, columns);
    for (int from = 0; from < shown.size() || from == 0; from += room) {
      lines.add(
          healthyPrefix
              + shown.subList(from, Math.min(shown.size(), from + room)).stream()
                  .map(node -> coloured(node.state(), colours))
                  .collect(Collectors.joining()));
    }
    return lines;
  }
}
