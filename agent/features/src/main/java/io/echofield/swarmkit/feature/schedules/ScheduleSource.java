package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import java.util.List;
import java.util.Optional;

/** Port: the schedules and actions that a node has now. Any thread. */
public interface ScheduleSource {
  /** Returns the machine's own schedules, then shared ones. Quick. */
  List<ScheduledAction> schedules();

  /** Returns an action or an order. */
  Optional<Action> action(ActionName name);
}
