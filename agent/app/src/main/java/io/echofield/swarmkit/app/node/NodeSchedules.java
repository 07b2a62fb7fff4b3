package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.root.RootResults;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.feature.schedules.RunResult;
import io.echofield.swarmkit.feature.schedules.ScheduleSource;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemedyException;
import java.nio.file.Path;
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

  @Override
  public Optional<RunResult> awaitRoot(TaskId run) {
    RootResults results = new RootResults(Path.of("/"));
    Optional<Job.RunRemedy> job =
        results.latest().stream().filter(one -> one.task().equals(run)).findFirst();
    try {
      return job.isEmpty()
          ? Optional.empty()
          : Optional.of(new RunResult(true, results.await(job.get())));
    } catch (RemedyException e) {
      return Optional.of(new RunResult(false, e.getMessage()));
    }
  }
}
