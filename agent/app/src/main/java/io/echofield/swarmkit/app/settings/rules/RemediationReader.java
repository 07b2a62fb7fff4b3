package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads the actions of a node and the rules that run them. */
public final class RemediationReader {
  private static final Set<String> RESERVED_NAMES =
      Set.of(ActionCatalog.NOTIFY, ActionCatalog.COLLECT_DIAGNOSTICS);

  private final List<SourcedValue<Action>> actions = new ArrayList<>();

  /**
   * The actions that rules may refer to. Invalid ones are included, so that each error is reported
   * only once.
   */
  private final SortedMap<String, Optional<Action>> actionByName = new TreeMap<>();

  /**
   * Reads the {@code remediation} section into a layer.
   *
   * @param path the parser for paths
   */
  public static void read(Section remediation, Function<String, Decoded<Path>> path, Layer layer) {
    RemediationReader reader = new RemediationReader();
    Optional<Section> actions = remediation.section("actions");
    actions.ifPresent(section -> {
      reader.readActions(section);
      layer.put(SettingKey.ACTIONS, reader.actions, section.origin());
    });
    readRules(remediation, reader.actionByName, name -> false, layer);
    remediation
        .items("hold", Bounds.HOLD_FILES_MAX)
        .ifPresent(files ->
            layer.put(SettingKey.HOLD, paths(remediation, files.value(), path), files.origin()));
  }

  /**
   * Reads the rules and their limits.
   *
   * @param actionByName the actions that rules may refer to; inline actions are added to it
   * @param existsElsewhere tests whether rules may refer to an action that this machine does not
   *     know
   */
  public static void readRules(
      Section remediation,
      SortedMap<String, Optional<Action>> actionByName,
      Predicate<String> existsElsewhere,
      Layer layer) {
    RuleReader rules = new RuleReader(remediation, actionByName, existsElsewhere);
    remediation
        .items("rules", Bounds.RULES_MAX)
        .ifPresent(
            items -> layer.put(SettingKey.RULES, rules.rules(items.value()), items.origin()));
    layer.put(SettingKey.RULE_ACTIONS, rules.actions(), remediation.origin());
    layer.put(SettingKey.RULE_MODES, rules.modes(), remediation.origin());
    remediation
        .section("limits")
        .ifPresent(limits -> layer.put(SettingKey.LIMITS, rules.limits(limits), limits.origin()));
  }

  private static List<Path> paths(
      Section remediation, List<Yaml> items, Function<String, Decoded<Path>> path) {
    List<Path> paths = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      remediation
          .value(remediation.name("hold[" + i + "]"), items.get(i), path)
          .ifPresent(given -> paths.add(given.value()));
    }
    return paths;
  }

  private void readActions(Section section) {
    if (section.entries().size() > Bounds.ACTIONS_MAX) {
      section.reportError(
          section.origin(),
          "remediation.actions: more than " + Bounds.ACTIONS_MAX + "; remove some");
    }
    for (Yaml.Entry entry : section.entries()) {
      String name = entry.key();
      if (!ActionName.isLegal(name)) {
        section.reportError(
            entry.at(),
            "remediation.actions: a name must be 1 to 32 characters of a-z, 0-9 and - (not first), not "
                + Wording.quote(name)
                + "; rename it");
      } else if (RESERVED_NAMES.contains(name)) {
        section.reportError(
            entry.at(),
            section.name(name) + ": is built in and cannot be redefined; choose another name");
      } else {
        Optional<Action> action =
            section
                .section(section.name(name), entry.value())
                .flatMap(below -> readAction(new ActionName(name), below));
        actionByName.put(name, action);
        action.ifPresent(good -> actions.add(new SourcedValue<>(good, entry.at())));
      }
    }
  }

  private static Optional<Action> readAction(ActionName name, Section section) {
    if (section.entry("handler").isEmpty()) {
      section.reportError(
          section.origin(),
          section.name("handler")
              + ": is missing; name one of "
              + String.join(", ", HandlerForm.BY_HANDLER.keySet()));
      return Optional.empty();
    }
    return section
        .value("handler", RemediationReader::handler)
        .flatMap(handler -> ActionReader.read(name, handler.value(), section));
  }

  private static Decoded<String> handler(String text) {
    return Decoding.map(ValueReader.keyword(text, HandlerForm.BY_HANDLER), form -> text);
  }
}
