package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import io.echofield.swarmkit.wire.ProfileWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the parameters of one action, whether it is defined by name or inline in a rule. */
final class ActionReader {
  private static final String DISRUPTIVE = "disruptive";
  private static final int CHOICES_MAX = 100;
  private static final String HELP = "help";

  /** The type of a help text, whose length is limited by the wire format of profiles. */
  private static final Parameter.Kind HELP_TEXT_KIND =
      new Parameter.Text(ProfileWire.HELP_BYTES_MAX);

  private final Section section;
  private final SortedMap<String, String> fixed = new TreeMap<>();
  private final List<Parameter> variable = new ArrayList<>();

  private ActionReader(Section section) {
    this.section = section;
  }

  /**
   * Reads an action from a section and finishes the section, which collects any errors.
   *
   * @param handler a key of {@link HandlerForm#BY_HANDLER}; if the section has this key, its value
   *     is the main parameter
   */
  static Optional<Action> read(ActionName name, String handler, Section section) {
    HandlerForm form = HandlerForm.BY_HANDLER.get(handler);
    ActionReader reader = new ActionReader(section);
    boolean valid = true;
    for (String parameter : form.parameters().keySet()) {
      if (parameter.equals(ProgramHandler.RUN_AS) && reader.isPlaceholder(parameter, handler)) {
        continue;
      }
      boolean isShort =
          form.main().equals(Optional.of(parameter)) && section.entry(handler).isPresent();
      String key = isShort ? handler : parameter;
      valid &= reader.readParameter(parameter, key, form.parameters().get(parameter));
    }
    if (handler.equals(ProgramHandler.NAME)) {
      valid &= reader.readPlaceholders();
    }
    for (String needed : form.required()) {
      boolean present =
          reader.fixed.containsKey(needed)
              || reader.variable.stream().anyMatch(one -> one.name().equals(needed))
              || section.entry(needed).isPresent()
              || (form.main().equals(Optional.of(needed)) && section.entry(handler).isPresent());
      if (!present) {
        section.reportError(
            section.origin(), section.name(needed) + ": is missing; " + handler + " needs it");
        valid = false;
      }
    }
    Optional<String> disruptive = Optional.ofNullable(reader.fixed.remove(DISRUPTIVE));
    RiskClass risk = disruptive.equals(Optional.of("false")) ? RiskClass.R1 : form.risk();
    boolean helpIsPlaceholder = reader.fixed.getOrDefault("command", "").contains("{" + HELP + "}");
    String help = helpIsPlaceholder ? "" : help(section);
    section.finish();
    return valid
        ? Optional.of(new Action(name, handler, risk, reader.fixed, reader.variable).withHelp(help))
        : Optional.empty();
  }

  /**
   * Returns whether the command has a placeholder of this name, in which case the key is a
   * parameter and not a setting.
   */
  private boolean isPlaceholder(String name, String handler) {
    return Stream.of(handler, "command")
        .flatMap(key -> section.entry(key).stream())
        .anyMatch(entry ->
            entry.value() instanceof Yaml.Scalar line && line.text().contains("{" + name + "}"));
  }

  /** Reads the help text, which operators on other machines see. */
  private static String help(Section section) {
    return section
        .parse(
            HELP,
            text ->
                Decoding.acceptUnless(
                    HELP_TEXT_KIND.fault(text).map(fault -> fault + "; write one short line"),
                    text))
        .orElse("");
  }

  /** Reads one parameter, if present. Returns false if it is invalid. */
  private boolean readParameter(String name, String key, HandlerForm.Form form) {
    Optional<Yaml> value = section.entry(key).map(Yaml.Entry::value);
    if (value.isEmpty()) {
      return true;
    }
    if (value.get() instanceof Yaml.Mapping) {
      Optional<Parameter> parameter =
          section.section(key).flatMap(constraints -> readVariable(name, key, form, constraints));
      parameter.ifPresent(variable::add);
      return parameter.isPresent();
    }
    Optional<SourcedValue<String>> valid = section.value(key, text -> validate(text, form));
    valid.ifPresent(given -> fixed.put(name, given.value()));
    return valid.isPresent();
  }

  /** Reads the parameters for the placeholders in a command. */
  private boolean readPlaceholders() {
    Optional<CommandLine> command =
        Optional.ofNullable(fixed.get("command"))
            .flatMap(
                text -> CommandLine.parse(text).fold(Optional::of, reason -> Optional.empty()));
    boolean valid = true;
    for (String placeholder : command.map(CommandLine::placeholders).orElse(new TreeSet<>())) {
      if (section.entry(placeholder).isEmpty()) {
        section.reportError(
            section.origin(),
            section.name(placeholder)
                + ": is missing, but the command has a placeholder for it; write "
                + placeholder
                + ": {one_of: [a, b]}");
        valid = false;
      } else {
        boolean inPath = command.orElseThrow().placeholdersInPaths().contains(placeholder);
        valid &= readParameter(placeholder, placeholder, new HandlerForm.Placeholder(inPath));
      }
    }
    return valid;
  }

  private static Decoded<String> validate(String text, HandlerForm.Form form) {
    return form.fault(text)
        .<Decoded<String>>map(fault ->
            new Decoded.Rejected<>(
                fault + ", not " + Wording.quote(text) + "; " + form.advice(text)))
        .orElseGet(() -> new Decoded.Accepted<>(form.canonical(text)));
  }

  private Optional<Parameter> readVariable(
      String name, String key, HandlerForm.Form form, Section constraints) {
    Optional<String> min = constraints.parse("min", ValueReader::nonBlank);
    Optional<String> max = constraints.parse("max", ValueReader::nonBlank);
    Optional<SourcedValue<String>> defaultValue =
        constraints.value("default", ValueReader::nonBlank);
    Optional<SourcedValue<List<Yaml>>> choices = constraints.items("one_of", CHOICES_MAX);
    constraints.requireValue("one_of");
    String help = help(constraints);
    List<String> values = new ArrayList<>();
    for (Yaml choice : choices.map(SourcedValue::value).orElse(List.of())) {
      constraints
          .value(constraints.name("one_of"), choice, text -> validate(text, form))
          .ifPresent(valid -> values.add(valid.value()));
    }
    constraints.finish();
    if (choices.isPresent() && values.size() < choices.get().value().size()) {
      return Optional.empty();
    }
    Decoded<Parameter.Kind> kind =
        choices.isPresent() && form.allowsChoices()
            ? new Decoded.Accepted<>(new Parameter.OneOf(values))
            : form.variable(min, max);
    return kind.fold(
        valid -> {
          Optional<String> fault = defaultValue.map(SourcedValue::value).flatMap(valid::fault);
          if (fault.isPresent()) {
            section.reportError(
                defaultValue.get().origin(),
                constraints.name("default") + ": " + fault.get() + "; correct it");
            return Optional.empty();
          }
          return Optional.of(
              new Parameter(name, valid, defaultValue.map(SourcedValue::value), help));
        },
        reason -> {
          section.reportError(constraints.origin(), section.name(key) + ": " + reason);
          return Optional.empty();
        });
  }
}
