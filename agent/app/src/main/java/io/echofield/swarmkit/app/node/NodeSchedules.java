package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.schedules.ScheduleSource;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.remedy.Action;
import java.util.List;
import java.util.Optional;

/** Shows the schedules of a node's current settings to their feature. */
record NodeSchedules(AgentNode node) implements ScheduleSource {
  @Override
  public List<ScheduledAction> schedules() {
    return node.settings().features().get(SchedulesModule.SCHEDULES);
  }

  @Override
  public Optional<Action> action(ActionName name) {
    return node.catalog().action(name);
  }
}
