package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;

/** Finds the tasks that this node claimed or started in an earlier session. */
final class EarlierClaims {
  private final Author self;
  private final Ledger ledger;
  private final long arrivalsAtStart;

  EarlierClaims(Author self, Ledger ledger, long arrivalsAtStart) {
    this.self = self;
    this.ledger = ledger;
    this.arrivalsAtStart = arrivalsAtStart;
  }

  /**
   * Whether this node had already written a step for the task's current term before this process
   * started.
   */
  boolean has(TaskView task) {
    return ledger.reader().live(task.id().key()).stream()
        .filter(stored -> stored.arrival() <= arrivalsAtStart)
        .map(StoredEntry::entry)
        .anyMatch(entry -> entry.author().equals(self) && isStep(entry, task));
  }

  private static boolean isStep(Entry entry, TaskView task) {
    return entry.body() instanceof Body.Life life
        && life.gen() == task.gen()
        && life.term() == task.term();
  }
}
