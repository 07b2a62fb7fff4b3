package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import java.util.List;
import java.util.Optional;

/** Provides a node's current schedules and actions. Thread-safe. */
public interface ScheduleSource {
  /** Returns the machine's own schedules, then shared ones. Must be fast. */
  List<ScheduledAction> schedules();

  /** Returns the action or order with the given name. */
  Optional<Action> action(ActionName name);
}
