package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.schedules.ScheduleSource;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.remedy.Action;
import java.util.List;
import java.util.Optional;

/** Supplies a node's currently configured schedules to the schedules feature. */
final class NodeSchedules implements ScheduleSource {
  private final AgentNode node;

  NodeSchedules(AgentNode node) {
    this.node = node;
  }

  @Override
  public List<ScheduledAction> schedules() {
    return node.settings().features().get(SchedulesModule.SCHEDULES);
  }

  @Override
  public Optional<Action> action(ActionName name) {
    return node.catalog().action(name);
  }
}
