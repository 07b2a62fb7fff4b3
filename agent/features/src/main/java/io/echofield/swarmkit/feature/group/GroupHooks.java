package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.feature.GroupHook;
import java.util.Set;

/** Finds the hook for a group. */
final class GroupHooks {
  /**
   * An instance without hooks, for callers that need a group's plan and notes but not its machines'
   * states.
   */
  static final GroupHooks NONE = new GroupHooks(Set.of());

  private static final GroupHook DEFAULT = (action, parameters, isRoll) -> true;

  private final Set<GroupHook> hooks;

  GroupHooks(Set<GroupHook> hooks) {
    this.hooks = hooks;
  }

  GroupHook of(ActionName action, Spec spec, boolean isRoll) {
    return hooks.stream()
        .filter(hook -> hook.handles(action, spec.parameters(), isRoll))
        .findFirst()
        .orElse(DEFAULT);
  }
}
