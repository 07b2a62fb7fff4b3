package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.RemedyMode;
import java.util.List;

/**
 * What a node does about its health, and for others.
 *
 * @param actions the whole allow-list, built-in ones too, in the order of names; no name twice
 * @param rules names are unique
 * @param fromMembers what members that are no operators may cause here
 * @param repairs how careful rules are
 * @param orders what operators may order here
 * @param sharing what the machine takes of shared settings
 */
public record RemediationSetting(
    RemedyMode mode,
    List<Action> actions,
    List<Rule> rules,
    FromMembers fromMembers,
    RepairSetting repairs,
    OrderSetting orders,
    SharingSetting sharing) {
  public RemediationSetting {
    actions = List.copyOf(actions);
    // A program made for an earlier version adds rules of that version.
    List<? extends io.echofield.swarmkit.core.health.Rule> given = rules;
    rules = given.stream().map(Rule::of).toList();
  }

  /** Accepts no orders but the scripts in the data folder, and no shared programs. */
  public RemediationSetting(
      RemedyMode mode,
      List<Action> actions,
      List<Rule> rules,
      FromMembers fromMembers,
      RepairSetting repairs) {
    this(mode, actions, rules, fromMembers, repairs, OrderSetting.USUAL, SharingSetting.USUAL);
  }

  /** Returns these settings with what shared ones have changed. */
  public RemediationSetting with(
      List<Action> all, List<Rule> allRules, RepairSetting repairs, SharingSetting shared) {
    return new RemediationSetting(mode, all, allRules, fromMembers, repairs, orders, shared);
  }

  /** Takes harmless actions from all members. */
  public RemediationSetting(RemedyMode mode, List<Action> actions, List<Rule> rules) {
    this(mode, actions, rules, FromMembers.HARMLESS, RepairSetting.USUAL);
  }
}
