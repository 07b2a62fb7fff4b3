package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * V-6: a node writes nothing about a task that lowers the state it knows, and makes only the next
 * step from that state (M-8).
 */
final class StepsNeverLower extends Checker {
  /** The entries that each node wrote on its current store. */
  private final Map<Integer, Set<EntryId>> entriesByNode = new HashMap<>();

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    entriesByNode.remove(node.number());
  }

  @Override
  public int invariant() {
    return 6;
  }

  @Override
  public void onCompose(VirtualNode node, Entry entry) {
    entriesByNode.computeIfAbsent(node.number(), number -> new HashSet<>()).add(entry.id());
    if (!node.isRunning() || entry.key().isEmpty() || entry.body() instanceof Body.Create) {
      return;
    }
    List<StoredEntry> held =
        node.core().ledger().reader().history(entry.key().get(), 0, Integer.MAX_VALUE);
    Optional<TaskView> view = node.core().ledger().task(entry.key().get());
    switch (entry.body()) {
      case Body.Life life -> {
        held.forEach(stored -> compare(node, life, stored.entry()));
        if (view.filter(task -> isValidNextStep(life, task) || endsOwnAttempt(node, life, held))
            .isEmpty()) {
          reportViolation(node, "wrote " + describeStep(life) + " over " + describeState(view));
        }
      }
      case Body.Reopen reopen -> {
        if (view.filter(task -> reopen.gen() == task.gen() + 1).isEmpty()) {
          reportViolation(
              node, "reopened as generation " + reopen.gen() + " over " + describeState(view));
        }
      }
      case Body.Edit edit -> {
        for (StoredEntry stored : held) {
          if (stored.entry().body() instanceof Body.Edit seen
              && stored.signatureValid()
              && mayEdit(node, stored.entry().author(), view)
              && seen.spec().version() >= edit.spec().version()) {
            reportViolation(node, "edited version " + edit.spec().version() + " over a newer one");
          }
        }
      }
      case Body.Create _,
          Body.Cancel _,
          Body.Approve _,
          Body.Note _,
          Body.Result _,
          Body.EpochStart _,
          Body.RosterItem _ -> {}
    }
  }

  /** Whether this author may change the task. */
  private boolean mayEdit(VirtualNode node, Author author, Optional<TaskView> view) {
    return view.filter(task -> task.create().author().equals(author)).isPresent()
        || new GroundTruth(simulation(), node).isOperator(author);
  }

  /** Whether this is a valid next step from the task's state; a refusal is one. */
  private static boolean isValidNextStep(Body.Life life, TaskView task) {
    int next = task.term() + 1;
    int term =
        switch (life.phase()) {
          case OPEN, CLAIMED, FAILED -> next;
          case RUNNING -> task.target().isPresent() ? next : task.term();
          case DONE -> -1;
        };
    return life.gen() == task.gen() && life.term() == term;
  }

  /** Whether this ends an attempt of the node itself, whatever happened to the task meanwhile. */
  private static boolean endsOwnAttempt(VirtualNode node, Body.Life life, List<StoredEntry> held) {
    boolean end = life.phase() == Phase.FAILED || life.phase() == Phase.DONE;
    return end
        && held.stream()
            .map(StoredEntry::entry)
            .filter(entry -> entry.author().equals(node.author()))
            .anyMatch(entry ->
                entry.body() instanceof Body.Life start
                    && start.phase().isStarted()
                    && start.gen() == life.gen()
                    && start.term() == life.term());
  }

  private static String describeStep(Body.Life life) {
    return life.phase() + " of term " + life.term() + " in generation " + life.gen();
  }

  private static String describeState(Optional<TaskView> view) {
    return view.map(
            task -> task.status() + " of term " + task.term() + " in generation " + task.gen())
        .orElse("an unknown task");
  }

  /** Compares a step with an attempt in a stored entry. */
  private void compare(VirtualNode node, Body.Life life, Entry held) {
    if (!(held.body() instanceof Body.Life seen) || seen.gen() != life.gen()) {
      return;
    }
    // Forged entries in the node's name, and entries of another incarnation, do not restrict its
    // next step.
    boolean own = entriesByNode.get(node.number()).contains(held.id());
    boolean starts = life.phase() == Phase.CLAIMED || life.phase() == Phase.RUNNING;
    if (own && seen.term() == life.term() && seen.phase().compareTo(life.phase()) >= 0) {
      reportViolation(
          node, "wrote " + life.phase() + " over " + seen.phase() + " in the same attempt");
    } else if (starts && own && seen.term() > life.term()) {
      reportViolation(node, "began term " + life.term() + " but had written term " + seen.term());
    }
  }
}
