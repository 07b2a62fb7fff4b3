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
  private static final int PENDING_REQUESTS_MAX = 4_096;

  private final NodeContext node;

  /** The task of each unanswered time request, by nonce. */
  private final Map<String, TaskKey> taskByNonce = BoundedMap.fifo(PENDING_REQUESTS_MAX);

  ClockAnswers(NodeContext node) {
    this.node = node;
  }

  /** Queues a peer's new entry if it is a time request. */
  void onMerged(TaskKey key, Entry entry) {
    Optional<String> nonce = ClockNotes.nonce(entry);
    if (nonce.isPresent() && !node.roster.isOpen() && node.ledger.mayWrite(entry.author())) {
      taskByNonce.put(nonce.get(), key);
    }
  }

  /** Answers the queued time requests, normally in the commit that stores them. */
  void write(TaskRunner.StepWriter steps) {
    long wallMillis = node.now.wallMillis();
    if (taskByNonce.isEmpty() || !WallTime.isPlausible(wallMillis)) {
      return;
    }
    taskByNonce.forEach((nonce, key) ->
        node.ledger
            .task(key)
            .filter(task -> task.creator().equals(node.self) && !task.isSettled())
            .ifPresent(task -> steps.write(task, ClockNotes.answer(nonce, wallMillis))));
    taskByNonce.clear();
  }
}
