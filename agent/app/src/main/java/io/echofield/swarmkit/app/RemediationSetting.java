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
    rules = List.copyOf(rules);
  }
}
