package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Keeps the running actions, and the results of jobs until they are durable. Thus neither a full
 * disk nor a failure loses a result or causes a second run. The node's thread.
 */
final class RunningJobs {
  // until their ends are durable
  private final List<Job.RunRemedy> running = new ArrayList<>();
  // always few: the core starts one job in each lane and one health cycle at a time
  private final List<Ended> waiting = new ArrayList<>();
  private final List<Ended> applied = new ArrayList<>();

  private record Ended(Job job, Function<Now, Event> event) {
    boolean ofRemedy() {
      return job instanceof Job.RunRemedy;
    }
  }

  void begun(Job job) {
    if (job instanceof Job.RunRemedy remedy) {
      running.add(remedy);
    }
  }

  void ended(Job job, Function<Now, Event> event) {
    waiting.add(new Ended(job, event));
  }

  /** Returns the running actions, for a core that is rebuilt. */
  List<Job.RunRemedy> running() {
    return List.copyOf(running);
  }

  /** Returns the results to apply now; that of an action waits while the store takes no writes. */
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

  /** Call when the applied results are durable. */
  void committed() {
    applied.forEach(end -> running.removeIf(end.job()::equals));
    applied.clear();
  }

  /** Call when the applied results are void; they are due again. */
  void rolledBack() {
    waiting.addAll(0, applied);
    applied.clear();
  }
}
