package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.host.CleanDirectoryHandler;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An action that is written in place in a rule: {@code {restart: web}}, {@code {clean-directory:
 * /srv/video, older_than: 3d}}, {@code reboot}.
 *
 * <p>The handler's name is the key, its main parameter the value; further parameters are sibling
 * keys. Only this node's own rules may run it.
 */
final class InlineAction {
  private static final int NAME_CHARACTERS_MAX = 32;
  private static final List<String> PARAMETERLESS_HANDLERS =
      List.of(PowerHandler.REBOOT, PowerHandler.POWEROFF);

  private InlineAction() {}

  /** Whether a single word is an action by itself, without any parameter. */
  static boolean isBareAction(String text) {
    return PARAMETERLESS_HANDLERS.contains(text);
  }

  /**
   * Reads an inline action.
   *
   * @param rule the enclosing rule, which collects the errors
   * @param key the action's key in error messages
   * @param value a mapping, or a string for which {@link #isBareAction} holds
   * @param known the existing actions by name; an equal action reuses the name, and a name clash
   *     adds a numeric suffix
   */
  static Optional<Action> read(
      Section rule, String key, Yaml value, SortedMap<String, Optional<Action>> known) {
    Yaml.Mapping mapping =
        value instanceof Yaml.Scalar word && isBareAction(word.text())
            ? new Yaml.Mapping(
                word.at(),
                true,
                List.of(new Yaml.Entry(word.at(), word.text(), new Yaml.Nothing(word.at()))))
            : null;
    return rule.section(key, mapping == null ? value : mapping)
        .flatMap(section -> read(section, known));
  }

  private static Optional<Action> read(Section section, SortedMap<String, Optional<Action>> known) {
    List<Yaml.Entry> handlers =
        section.entries().stream()
            .filter(entry -> HandlerForm.BY_HANDLER.containsKey(entry.key()))
            .toList();
    if (handlers.size() != 1) {
      String all = String.join(", ", HandlerForm.BY_HANDLER.keySet());
      section.reportError(
          section.origin(),
          section.name()
              + (handlers.isEmpty()
                  ? ": names no handler; begin with one of " + all
                  : ": names several handlers; write a list, [{restart: web}, reboot]"));
      return Optional.empty();
    }
    String handler = handlers.getFirst().key();
    section.entry(handler);
    return ActionReader.read(new ActionName(handler), handler, section)
        .filter(action -> isComplete(action, section))
        .map(action -> withUniqueName(action, known));
  }

  /** Returns the first variable parameter without a default, which a rule cannot supply. */
  static Optional<Parameter> withoutDefault(Action action) {
    return action.variable().stream().filter(one -> one.defaultValue().isEmpty()).findFirst();
  }

  private static boolean isComplete(Action action, Section section) {
    Optional<Parameter> unbound = withoutDefault(action);
    unbound.ifPresent(parameter ->
        section.reportError(
            section.origin(),
            section.name(parameter.name())
                + ": a rule cannot supply it; write one value, or a default"));
    return unbound.isEmpty();
  }

  /** Returns the action under a name that no different action uses. */
  static Action withUniqueName(Action action, SortedMap<String, Optional<Action>> known) {
    String base = baseName(action);
    for (int number = 1; ; number++) {
      String suffix = number == 1 ? "" : "-" + number;
      String name = truncate(base, NAME_CHARACTERS_MAX - suffix.length()) + suffix;
      Action named =
          new Action(
              new ActionName(name),
              action.handler(),
              action.risk(),
              action.fixed(),
              action.variable(),
              true);
      if (!known.containsKey(name) || known.get(name).equals(Optional.of(named))) {
        return named;
      }
    }
  }

  /** Derives a descriptive name from the action's handler and main parameter. */
  private static String baseName(Action action) {
    String main =
        HandlerForm.BY_HANDLER
            .get(action.handler())
            .main()
            .map(key -> action.fixed().getOrDefault(key, ""))
            .orElse("");
    String last =
        switch (action.handler()) {
          case ProgramHandler.NAME ->
              main.split("\\s", 2)[0].replaceFirst(".*/", "") + " " + main.replaceFirst("\\S+", "");
          case CleanDirectoryHandler.NAME -> "clean " + main.replaceFirst(".*/(?=.)", "");
          case PowerHandler.REBOOT, PowerHandler.POWEROFF -> action.handler();
          default -> action.handler() + " " + main;
        };
    // Strip accents: decompose each letter, then remove the combining marks.
    String plain = Normalizer.normalize(last, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
    String name = plain.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-", "");
    return name.isEmpty() || name.equals("-") ? action.handler() : name;
  }

  private static String truncate(String name, int charactersMax) {
    return name.substring(0, Math.min(name.length(), charactersMax)).replaceAll("-+$", "");
  }
}
