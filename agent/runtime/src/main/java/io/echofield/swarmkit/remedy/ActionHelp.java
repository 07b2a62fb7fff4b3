package io.echofield.swarmkit.remedy;

import java.nio.file.Path;
import java.util.Map;

/** Generates one-line action descriptions for display on other nodes. Has no side effects. */
public final class ActionHelp {
  /** Help for parameters of the built-in handlers. */
  private static final Map<String, String> HELP_BY_PARAMETER =
      Map.of(
          "text", "the message",
          "older_than", "only files that are older",
          "until", "stops when this percentage of the disk is free",
          "max_files", "most files to delete",
          "recursive", "also in subfolders",
          "service", "what to restart");

  private ActionHelp() {}

  /**
   * Returns the action's own help, or a description of what its handler does. Never contains the
   * arguments of a program.
   */
  public static String of(Action action) {
    if (!action.help().isEmpty()) {
      return action.help();
    }
    Map<String, String> fixed = action.fixed();
    return switch (action.handler()) {
      case ActionCatalog.NOTIFY -> "notifies people";
      case ActionCatalog.COLLECT_DIAGNOSTICS -> "writes a report on the machine there";
      case ActionCatalog.CLEAN_DIRECTORY ->
          action.name().text().equals(ActionCatalog.CLEAN_OWN_TEMP)
              ? "deletes the node's own old temporary files"
              : "deletes old files in " + fixed.getOrDefault("path", "a folder");
      case PrecautionPolicy.RESTART -> "restarts " + fixed.getOrDefault("service", "a service");
      case "command" -> "runs " + program(fixed.getOrDefault("command", ""));
      case "reboot" -> "restarts the machine";
      case "poweroff" -> "switches the machine off";
      default -> "";
    };
  }

  private static String program(String command) {
    String first = command.strip().split("\\s", 2)[0].replaceAll("[\"']", "");
    Path name = first.isEmpty() ? null : Path.of(first).getFileName();
    return name == null ? "a program" : name.toString();
  }

  /** Returns the parameter's own help, or the default help for its name. */
  public static String of(Parameter parameter) {
    return parameter.help().isEmpty()
        ? HELP_BY_PARAMETER.getOrDefault(parameter.name(), "")
        : parameter.help();
  }
}
