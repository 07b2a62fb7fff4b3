package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.TimeSpan;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes an action as a phrase for use in a sentence. */
final class ActionText {
  private ActionText() {}

  /**
   * Returns a phrase such as {@code restart ef-web}, or the action's name if its handler is
   * unknown.
   */
  static String of(Action action) {
    SortedMap<String, String> parameters = effectiveParameters(action);
    return switch (action.handler()) {
      case RestartHandler.NAME -> "restart " + parameters.get("service");
      case ProgramHandler.NAME -> "run " + parameters.get("command");
      case PowerHandler.REBOOT -> "reboot";
      case PowerHandler.POWEROFF -> "power off";
      case ActionCatalog.CLEAN_DIRECTORY ->
          "delete files"
              + olderThanClause(parameters.get("older_than"))
              + " in "
              + parameters.get("path")
              + (parameters.getOrDefault("recursive", "").equals("true")
                  ? " and its subfolders"
                  : "")
              + (parameters.containsKey("until")
                  ? " until " + parameters.get("until") + " % of the disk is free"
                  : "");
      case ActionCatalog.NOTIFY -> "tell \"" + parameters.getOrDefault("text", "") + "\"";
      case ActionCatalog.COLLECT_DIAGNOSTICS -> "collect diagnostics";
      default -> action.name().text();
    };
  }

  /** The parameters with which a rule calls an action. */
  static SortedMap<String, String> effectiveParameters(Action action) {
    SortedMap<String, String> parameters = new TreeMap<>(action.fixed());
    for (Parameter parameter : action.variable()) {
      parameter.defaultValue().ifPresent(value -> parameters.put(parameter.name(), value));
    }
    return parameters;
  }

  private static String olderThanClause(String span) {
    return span == null
        ? ""
        : " older than "
            + TimeSpan.millis(span).stream().mapToObj(Spans::exact).findFirst().orElse(span);
  }
}
