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
    SortedMap<String, String> given = given(action);
    return switch (action.handler()) {
      case RestartHandler.NAME -> "restart " + given.get("service");
      case ProgramHandler.NAME -> "run " + given.get("command");
      case PowerHandler.REBOOT -> "reboot";
      case PowerHandler.POWEROFF -> "power off";
      case ActionCatalog.CLEAN_DIRECTORY ->
          "delete files"
              + older(given.get("older_than"))
              + " in "
              + given.get("path")
              + (given.getOrDefault("recursive", "").equals("true") ? " and its subfolders" : "")
              + (given.containsKey("until")
                  ? " until " + given.get("until") + " % of the disk is free"
                  : "");
      case ActionCatalog.NOTIFY -> "tell \"" + given.getOrDefault("text", "") + "\"";
      case ActionCatalog.COLLECT_DIAGNOSTICS -> "collect diagnostics";
      default -> action.name().text();
    };
  }

  /** The parameters with which a rule calls an action. */
  static SortedMap<String, String> given(Action action) {
    SortedMap<String, String> given = new TreeMap<>(action.fixed());
    for (Parameter parameter : action.variable()) {
      parameter.defaultValue().ifPresent(value -> given.put(parameter.name(), value));
    }
    return given;
  }

  private static String older(String span) {
    return span == null
        ? ""
        : " older than "
            + TimeSpan.millis(span).stream().mapToObj(Spans::exact).findFirst().orElse(span);
  }
}
