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
  static final Rule RULE =
      new Rule(
          ActionCatalog.CLEAN_OWN_TEMP,
          "disk_free_pct",
          Comparison.LESS,
          10_000,
          Hold.USUAL.cycles(),
          new ActionName(ActionCatalog.CLEAN_OWN_TEMP));

  private final SettingChoices from;

  RemediationResolver(SettingChoices from) {
    this.from = from;
  }

  RemediationSetting remediation(Path dataDir, String topicRoot) {
    FromMembers fromMembers = from.choose(SettingKey.FROM_MEMBERS);
    from.choose(SettingKey.ACCEPT_ORDERS); // Records the value for `config show` only.
    RemedyMode mode = from.choose(SettingKey.REMEDY_MODE);
    SortedMap<ActionName, SourcedValue<Action>> actions = new TreeMap<>();
    ActionCatalog.builtIn(Settings.ownTemp(dataDir).toString())
        .forEach(action -> actions.put(action.name(), new SourcedValue<>(action, Origin.DEFAULT)));
    Stream.concat(
            from.listed(SettingKey.ACTIONS).stream(), from.listed(SettingKey.RULE_ACTIONS).stream())
        .forEach(action -> actions.put(action.value().name(), action));
    actions.forEach(
        (name, action) ->
            from.note(
                "remediation.actions." + name,
                SettingsResolver.text(action.value()),
                action.origin()));
    actions.values().forEach(action -> refuseTopicsOfSwarm(action, topicRoot));
    List<SourcedValue<Rule>> rules =
        from.file.orElse(SettingKey.RULES, List.of(new SourcedValue<>(RULE, Origin.DEFAULT)));
    rules.forEach(
        rule ->
            from.note(
                "remediation.rules." + rule.value().name(), rule.value().text(), rule.origin()));
    return new RemediationSetting(
        mode,
        actions.values().stream().map(SourcedValue::value).toList(),
        rules.stream().map(SourcedValue::value).toList(),
        fromMembers,
        repairs(),
        from.file.orElse(SettingKey.ORDERS, OrderSetting.USUAL),
        sharing());
  }

  private SharingSetting sharing() {
    boolean programs = from.choose(SettingKey.SHARED_PROGRAMS);
    List<String> keep = new ArrayList<>(from.names(SettingKey.KEEP));
    // Command-line options also override shared settings.
    if (from.flags.get(SettingKey.HEALTH_INTERVAL).isPresent()) {
      keep.add(SettingKey.HEALTH_INTERVAL.name());
    }
    boolean scripts = from.choose(SettingKey.ACCEPT_SCRIPTS);
    List<String> repairs = from.names(SettingKey.ACCEPT_REPAIRS);
    return new SharingSetting(programs, keep, Optional.empty(), scripts, repairs);
  }

  /**
   * Rejects notification topics that the swarm itself uses. Checked here because the swarm's name
   * may come from an option.
   */
  private void refuseTopicsOfSwarm(SourcedValue<Action> action, String topicRoot) {
    List<String> topics = new ArrayList<>();
    Optional.ofNullable(action.value().fixed().get("topic")).ifPresent(topics::add);
    for (Parameter parameter : action.value().variable()) {
      if (parameter.name().equals("topic") && parameter.kind() instanceof Parameter.OneOf oneOf) {
        topics.addAll(oneOf.words());
      }
    }
    for (String topic :
        action.value().handler().equals(NotifyHandler.NAME) ? topics : List.<String>of()) {
      AlertTopic.fault(topic, topicRoot)
          .ifPresent(
              fault ->
                  from.faults.add(
                      action.origin(),
                      "topic: " + fault + ", not " + Wording.shown(topic) + "; correct it"));
    }
  }

  private RepairSetting repairs() {
    RepairSetting usual = RepairSetting.USUAL;
    return new RepairSetting(
        from.choose(SettingKey.VERIFY),
        from.choose(SettingKey.LIMITS, usual.limits(), SettingsResolver::text),
        from.choose(SettingKey.HOLD, usual.hold(), List::toString),
        from.file.orElse(SettingKey.RULE_MODES, usual.modes()));
  }
}
