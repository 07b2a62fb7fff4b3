package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskFold;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.List;
import java.util.Optional;

/**
 * V-12: a node does not start a task if it knows that another one holds it. Of two claims in one
 * term the lower-ranked one gives way, and so does a claim in a lower term, as soon as the nodes
 * know of each other. A node also does not start a task that its own store shows as done, cancelled
 * (V-8) or held by another node.
 */
final class HoldersStop extends Checker {
  @Override
  public int invariant() {
    return 12;
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    List<StoredEntry> known = node.store().reader().history(job.task().key(), 0, Integer.MAX_VALUE);
    Optional<TaskView> view =
        new TaskFold(simulation().swarm().parts().hash())
            .fold(known, new GroundTruth(simulation(), node));
    if (view.filter(task -> holdsTask(node, job, task)).isEmpty()) {
      String seen = view.map(task -> task.status().word()).orElse("unknown");
      reportViolation(
          node, "started " + describe(job) + ", which is " + seen + " according to its own store");
      return;
    }
    boolean targeted =
        known.stream()
            .anyMatch(s -> s.entry().body() instanceof Body.Create c && c.target().isPresent());
    if (!targeted) {
      known.forEach(stored -> compare(node, job, stored.entry()));
    }
  }

  /** Whether this node holds the task in the term that the job names. */
  private static boolean holdsTask(VirtualNode node, Job.RunAction job, TaskView task) {
    return task.id().equals(job.task())
        && task.status() == TaskStatus.RUNNING
        && task.gen() == job.gen()
        && task.term() == job.term()
        && task.holder().filter(node.author()::equals).isPresent();
  }

  private static String describe(Job.RunAction job) {
    return "term " + job.term() + " of task " + job.task();
  }

  private void compare(VirtualNode node, Job.RunAction job, Entry held) {
    boolean member = node.core().ledger().mayWrite(held.author());
    if (!(held.body() instanceof Body.Life life)
        || life.gen() != job.gen()
        || !member
        || held.author().equals(node.author())) {
      return;
    }
    boolean taken = life.phase() == Phase.CLAIMED || life.phase() == Phase.RUNNING;
    boolean laterTerm = life.term() > job.term();
    boolean sameTerm = life.term() == job.term();
    boolean wins =
        life.phase() == Phase.RUNNING || rank(job.task(), held.author()) > rank(job.task(), node);
    if (taken && (laterTerm || (sameTerm && wins))) {
      reportViolation(
          node, "started " + describe(job) + " despite a known claim by " + held.author());
    }
  }

  private long rank(TaskId task, VirtualNode node) {
    return rank(task, node.author());
  }

  /** Returns the hash as a number for unsigned comparison. */
  private long rank(TaskId task, Author author) {
    SwarmHash hash = simulation().swarm().parts().hash();
    return hash.rank(task.bytes(), author) ^ Long.MIN_VALUE;
  }
}
