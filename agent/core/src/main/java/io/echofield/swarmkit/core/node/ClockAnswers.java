package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.Map;
import java.util.Optional;

/**
 * Answers the time requests that peers write on tasks created by this node (H-5). Not thread-safe.
 */
final class ClockAnswers {
  /**
   * Maximum number of time requests queued while this node's clock is unset. The oldest are
   * dropped.
   */
  private static final int WAITING_MAX = 4_096;

  private final NodeContext node;

  /** The task of each unanswered time request, by nonce. */
  private final Map<String, TaskKey> waiting = BoundedMap.fifo(WAITING_MAX);

  ClockAnswers(NodeContext node) {
    this.node = node;
  }

  /** Queues a peer's new entry if it is a time request. */
  void merged(TaskKey key, Entry entry) {
    Optional<String> nonce = ClockNotes.nonce(entry);
    if (nonce.isPresent() && !node.roster.open() && node.ledger.mayWrite(entry.author())) {
      waiting.put(nonce.get(), key);
    }
  }

  /** Answers the queued time requests, normally in the commit that stores them. */
  void write(TaskRunner.Steps steps) {
    long wallMillis = node.now.wallMillis();
    if (waiting.isEmpty() || !WallTime.isPossible(wallMillis)) {
      return;
    }
    waiting.forEach(
        (nonce, key) ->
            node.ledger
                .task(key)
                .filter(task -> task.creator().equals(node.self) && !task.settled())
                .ifPresent(task -> steps.write(task, ClockNotes.answer(nonce, wallMillis))));
    waiting.clear();
  }
}
