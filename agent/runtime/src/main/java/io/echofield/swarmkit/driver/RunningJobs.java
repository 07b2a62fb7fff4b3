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
  private final List<Job.RunAction> running = new ArrayList<>();
  // These lists stay short: the core runs one job per lane and one health cycle at a time.
  private final List<Ended> waiting = new ArrayList<>();
  private final List<Ended> applied = new ArrayList<>();

  private record Ended(Job job, Function<Now, Event> event) {
    boolean ofRemedy() {
      return job instanceof Job.RunAction;
    }
  }

  void begun(Job job) {
    if (job instanceof Job.RunAction remedy) {
      running.add(remedy);
    }
  }

  void ended(Job job, Function<Now, Event> event) {
    waiting.add(new Ended(job, event));
  }

  /** Returns the running actions, for a core that is rebuilt. */
  List<Job.RunAction> running() {
    return List.copyOf(running);
  }

  /**
   * Returns the results to apply now. Results of actions are held back while the store is
   * read-only.
   */
  List<Function<Now, Event>> due(boolean writable) {
    List<Ended> due = waiting.stream().filter(end -> writable || !end.ofRemedy()).toList();
    waiting.removeAll(due);
    applied.addAll(due);
    return due.stream().map(Ended::event).toList();
  }

  /** Drops the results of health checks that were not applied yet. */
  void forgetChecks() {
    waiting.removeIf(end -> !end.ofRemedy());
  }

  /** Discards the applied results. Call when they are durable. */
  void committed() {
    applied.forEach(end -> running.removeIf(end.job()::equals));
    applied.clear();
  }

  /** Requeues the applied results. Call when their batch was rolled back. */
  void rolledBack() {
    waiting.addAll(0, applied);
    applied.clear();
  }
}
