package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Keeps the running actions, and the results of jobs until they are durable. Thus neither a full
 * disk nor a failure loses a result or causes a second run. Confined to the driver thread.
 */
final class RunningJobs {
  // Actions stay in this list until their results are durable.
  private final List<Job.RunAction> runningActions = new ArrayList<>();
  // These lists stay short: the core runs one job per lane and one health cycle at a time.
  private final List<JobResult> pendingResults = new ArrayList<>();
  private final List<JobResult> appliedResults = new ArrayList<>();

  private record JobResult(Job job, Function<Now, Event> event) {
    boolean isAction() {
      return job instanceof Job.RunAction;
    }
  }

  void onStarted(Job job) {
    if (job instanceof Job.RunAction remedy) {
      runningActions.add(remedy);
    }
  }

  void onEnded(Job job, Function<Now, Event> event) {
    pendingResults.add(new JobResult(job, event));
  }

  /** Returns the running actions, for a core that is rebuilt. */
  List<Job.RunAction> runningActions() {
    return List.copyOf(runningActions);
  }

  /**
   * Returns the results to apply now. Results of actions are held back while the store is
   * read-only.
   */
  List<Function<Now, Event>> takeDueResults(boolean writable) {
    List<JobResult> due =
        pendingResults.stream().filter(end -> writable || !end.isAction()).toList();
    pendingResults.removeAll(due);
    appliedResults.addAll(due);
    return due.stream().map(JobResult::event).toList();
  }

  /** Drops the results of health checks that were not applied yet. */
  void discardCheckResults() {
    pendingResults.removeIf(end -> !end.isAction());
  }

  /** Discards the applied results. Call when they are durable. */
  void onCommitted() {
    appliedResults.forEach(end -> runningActions.removeIf(end.job()::equals));
    appliedResults.clear();
  }

  /** Requeues the applied results. Call when their batch was rolled back. */
  void onRolledBack() {
    pendingResults.addAll(0, appliedResults);
    appliedResults.clear();
  }
}
