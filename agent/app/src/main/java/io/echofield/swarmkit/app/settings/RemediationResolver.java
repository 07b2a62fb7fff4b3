package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.RepairSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SharingSetting;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.AlertTopic;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.host.NotifyHandler;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Resolves what a node may do: its actions, rules and limits, and what it accepts from others. */
final class RemediationResolver {
  /** The default rule: if the disk is nearly full, clean this node's temporary folder. */
  static final Rule DEFAULT_RULE =
      new Rule(
          ActionCatalog.CLEAN_OWN_TEMP,
          List.of(new Term("disk_free_pct", Comparison.LESS, 10_000, Hold.USUAL)),
          List.of(new ActionName(ActionCatalog.CLEAN_OWN_TEMP)));

  private final SettingChoices choices;

  RemediationResolver(SettingChoices choices) {
    this.choices = choices;
  }

  RemediationSetting remediation(Path dataDir, String topicRoot) {
    FromMembers fromMembers = choices.choose(SettingKey.FROM_MEMBERS);
    choices.choose(SettingKey.ACCEPT_ORDERS); // Records the value for `config show` only.
    RemedyMode mode = choices.choose(SettingKey.REMEDY_MODE);
    SortedMap<ActionName, SourcedValue<Action>> actions = new TreeMap<>();
    ActionCatalog.builtIn(Settings.ownTemp(dataDir).toString())
        .forEach(action -> actions.put(action.name(), new SourcedValue<>(action, Origin.DEFAULT)));
    Stream.concat(
            choices.listFromFile(SettingKey.ACTIONS).stream(),
            choices.listFromFile(SettingKey.RULE_ACTIONS).stream())
        .forEach(action -> actions.put(action.value().name(), action));
    actions.forEach((name, action) ->
        choices.recordValue(
            "remediation.actions." + name, SettingsResolver.text(action.value()), action.origin()));
    actions.values().forEach(action -> rejectSwarmTopics(action, topicRoot));
    List<SourcedValue<Rule>> rules =
        choices.file.orElse(
            SettingKey.RULES, List.of(new SourcedValue<>(DEFAULT_RULE, Origin.DEFAULT)));
    rules.forEach(rule ->
        choices.recordValue(
            "remediation.rules." + rule.value().name(), rule.value().text(), rule.origin()));
    return new RemediationSetting(
        mode,
        actions.values().stream().map(SourcedValue::value).toList(),
        rules.stream().map(SourcedValue::value).toList(),
        fromMembers,
        repairs(),
        choices.file.orElse(SettingKey.ORDERS, OrderSetting.USUAL),
        sharing());
  }

  private SharingSetting sharing() {
    boolean programs = choices.choose(SettingKey.SHARED_PROGRAMS);
    List<String> keep = new ArrayList<>(choices.chooseNames(SettingKey.KEEP));
    // Command-line options also override shared settings.
    if (choices.flags.get(SettingKey.HEALTH_INTERVAL).isPresent()) {
      keep.add(SettingKey.HEALTH_INTERVAL.name());
    }
    boolean scripts = choices.choose(SettingKey.ACCEPT_SCRIPTS);
    List<String> repairs = choices.chooseNames(SettingKey.ACCEPT_REPAIRS);
    return new SharingSetting(programs, keep, Optional.empty(), scripts, repairs);
  }

  /**
   * Rejects notification topics that the swarm itself uses. Checked here because the swarm's name
   * may come from an option.
   */
  private void rejectSwarmTopics(SourcedValue<Action> action, String topicRoot) {
    List<String> topics = new ArrayList<>();
    Optional.ofNullable(action.value().fixed().get("topic")).ifPresent(topics::add);
    for (Parameter parameter : action.value().variable()) {
      if (parameter.name().equals("topic") && parameter.kind() instanceof Parameter.OneOf oneOf) {
        topics.addAll(oneOf.words());
      }
    }
    for (String topic :
        action.value().handler().equals(NotifyHandler.NAME) ? topics : List.<String>of()) {
      AlertTopic.validate(topic, topicRoot)
          .ifPresent(fault ->
              choices.faults.add(
                  action.origin(),
                  "topic: " + fault + ", not " + Wording.quote(topic) + "; correct it"));
    }
  }

  private RepairSetting repairs() {
    RepairSetting defaults = RepairSetting.USUAL;
    return new RepairSetting(
        choices.choose(SettingKey.VERIFY),
        choices.choose(SettingKey.LIMITS, defaults.limits(), SettingsResolver::text),
        choices.choose(SettingKey.HOLD, defaults.hold(), List::toString),
        choices.file.orElse(SettingKey.RULE_MODES, defaults.modes()));
  }
}
