package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.RemedyMode;
import java.util.List;

/**
 * Settings for self-healing, and for the actions that other nodes may request.
 *
 * @param actions the complete allow-list, including built-in actions, sorted by unique name
 * @param rules the self-healing rules, with unique names
 * @param fromMembers the actions that members other than operators may request on this node
 * @param repairs the safety limits for repairs by rules
 * @param orders the orders that this node accepts from operators
 * @param sharing the shared settings that this node accepts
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
    // A program compiled against an earlier release passes rules of the old type.
    List<? extends io.echofield.swarmkit.core.health.Rule> given = rules;
    rules = given.stream().map(Rule::of).toList();
  }

  /**
   * Creates settings that accept no shared programs, and no orders except the scripts in the data
   * folder.
   */
  public RemediationSetting(
      RemedyMode mode,
      List<Action> actions,
      List<Rule> rules,
      FromMembers fromMembers,
      RepairSetting repairs) {
    this(mode, actions, rules, fromMembers, repairs, OrderSetting.USUAL, SharingSetting.USUAL);
  }

  /** Returns a copy with the values that result from applying shared settings. */
  public RemediationSetting with(
      List<Action> allActions, List<Rule> allRules, RepairSetting repairs, SharingSetting shared) {
    return new RemediationSetting(mode, allActions, allRules, fromMembers, repairs, orders, shared);
  }

  /** Creates settings that accept harmless actions from all members. */
  public RemediationSetting(RemedyMode mode, List<Action> actions, List<Rule> rules) {
    this(mode, actions, rules, FromMembers.HARMLESS, RepairSetting.USUAL);
  }
}
