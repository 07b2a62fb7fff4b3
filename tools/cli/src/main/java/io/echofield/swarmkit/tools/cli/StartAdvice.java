package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.tools.doctor.Diagnosis;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the command that starts a node, and substitutes it into the agent's generic advice. An
 * agent does not know whether it is the service, or with which options the user chose it; a plain
 * {@code agent run} may create a new node.
 */
public final class StartAdvice {
  public static final String GENERIC_COMMAND = "echofield agent run";
  private static final List<String> FIELDS = List.of("next", "command");

  private StartAdvice() {}

  /** Returns the command that starts the chosen node, which has these settings. */
  public static String command(Globals globals, Settings settings) {
    if (ServiceNode.owns(settings.dataDir()) || AgentChoice.targetsService(globals)) {
      return ServiceNode.startCommand();
    }
    // Other commands find a user's only node automatically, but agent run needs its name.
    String options = AgentChoice.nodeOptions(globals);
    boolean needsName =
        options.isEmpty()
            && AgentChoice.defaultSettings()
                .filter(defaults -> !defaults.settings().dataDir().equals(settings.dataDir()))
                .isPresent();
    return GENERIC_COMMAND + (needsName ? " -n " + settings.dataDir().getFileName() : options);
  }

  /**
   * Adapts the suggested command of a diagnosis to the service, which is configured by a file
   * instead of options.
   */
  public static Diagnosis forService(Diagnosis diagnosis) {
    String command = diagnosis.command();
    if (command.startsWith(GENERIC_COMMAND + " --")) {
      command = "sudoedit " + ShellWord.of(ServiceNode.file());
    } else if (command.startsWith("echofield agent stop") && ServiceNode.hasSystemd()) {
      command = "sudo systemctl restart echofield";
    }
    return new Diagnosis(
        diagnosis.what(), diagnosis.verdict(), diagnosis.found(), diagnosis.next(), command);
  }

  /** Returns the answer with each generic start command replaced by {@code start}. */
  public static Map<String, Object> substitute(Map<?, ?> document, String start) {
    Map<String, Object> completed = new LinkedHashMap<>();
    document.forEach((name, value) ->
        completed.put(
            String.valueOf(name),
            FIELDS.contains(name) && value instanceof String text && text.endsWith(GENERIC_COMMAND)
                ? text.substring(0, text.length() - GENERIC_COMMAND.length()) + start
                : substituteNested(value, start)));
    return completed;
  }

  private static Object substituteNested(Object value, String start) {
    if (value instanceof Map<?, ?> map) {
      return substitute(map, start);
    } else if (value instanceof List<?> list) {
      return list.stream().map(each -> substituteNested(each, start)).toList();
    }
    return value;
  }
}
