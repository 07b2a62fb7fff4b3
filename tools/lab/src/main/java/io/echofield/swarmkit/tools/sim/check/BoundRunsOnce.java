package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * V-11: a node starts each (task, generation, term) at most once per incarnation of its store, and
 * only after that is durable.
 */
final class BoundRunsOnce extends Checker {
  private record Run(int node, int incarnation, TaskId task, int gen, int term) {}

  private final Set<Run> runs = new HashSet<>();
  private final Map<Integer, Integer> incarnations = new HashMap<>();

  @Override
  public int invariant() {
    return 11;
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    incarnations.merge(node.number(), 1, Integer::sum);
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    int incarnation = incarnations.getOrDefault(node.number(), 0);
    if (!runs.add(new Run(node.number(), incarnation, job.task(), job.gen(), job.term()))) {
      reportViolation(node, "ran term " + job.term() + " of task " + job.task() + " a second time");
    } else if (!isStartDurable(node, job)) {
      reportViolation(node, "ran task " + job.task() + " before its start was durable");
    }
  }

  private static boolean isStartDurable(VirtualNode node, Job.RunAction job) {
    return node.store().reader().history(job.task().key(), 0, Integer.MAX_VALUE).stream()
        .anyMatch(stored ->
            stored.entry().author().equals(node.author())
                && stored.entry().body() instanceof Body.Life life
                && life.phase() == Phase.RUNNING
                && life.gen() == job.gen()
                && life.term() == job.term());
  }
}
