package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.CancelReason;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds unsettled tasks that can never start. They are cancelled, so that a later floor forgets
 * them like any finished task. Confined to the driver thread.
 */
final class DeadTasks {
  /** Maximum number of tasks cancelled per retention floor. The rest follow with the next floor. */
  static final int TASKS_MAX = 16_384;

  private final Map<TaskKey, String> reasonByTask = new LinkedHashMap<>();
  private final long confirmedNowMillis;

  DeadTasks(SwarmNode node) {
    long now = node.now().wallMillis();
    // The local clock may be far ahead, so another member's entry must confirm that the time has
    // passed.
    this.confirmedNowMillis =
        node.roster().members().size() > 1 ? Math.min(now, latestPeerMillis(node)) : now;
  }

  private static long latestPeerMillis(SwarmNode node) {
    Ledger ledger = node.ledger();
    return ledger.logs().values().stream()
        .filter(log -> !log.log().author().equals(node.self()))
        .filter(log -> node.roster().member(log.log().author()).isPresent())
        .flatMap(log ->
            Stream.concat(
                Stream.of(ledger.floor().mark(log.log()).time()),
                ledger.reader().log(log.log(), log.maxSeq(), log.maxSeq(), 1).stream()
                    .map(last -> last.entry().hlc())))
        .mapToLong(HybridTime::wallMillis)
        .max()
        .orElse(0);
  }

  /**
   * Checks whether an old task can never start; call in the order of arrival, so that whole chains
   * are found.
   */
  void inspect(SwarmNode node, TaskView task) {
    if (task.isSettled() || !task.accepted()) {
      return;
    }
    if (task.target().filter(target -> node.roster().revoked().containsKey(target)).isPresent()) {
      add(task.id().key(), CancelReason.REMOVED.text());
    } else if (task.isTaken()) {
      return;
    } else if (task.spec().isExpired(confirmedNowMillis)
        && node.isExpired(task, node.now().wallMillis())) {
      add(task.id().key(), CancelReason.EXPIRED.text());
    } else if (prerequisite(task).flatMap(node.ledger()::task).filter(this::blocks).isPresent()) {
      add(task.id().key(), CancelReason.BLOCKED.text());
    }
  }

  private boolean blocks(TaskView earlier) {
    return reasonByTask.containsKey(earlier.id().key())
        || (earlier.isSettled() && earlier.status() != TaskStatus.DONE);
  }

  /** Returns the task that must be done before this one. */
  static Optional<TaskKey> prerequisite(TaskView task) {
    return task.prerequisite().map(TaskId::key);
  }

  void add(TaskKey task, String reason) {
    if (reasonByTask.size() < TASKS_MAX) {
      reasonByTask.put(task, reason);
    }
  }

  List<Command> cancelCommands() {
    return reasonByTask.entrySet().stream()
        .<Command>map(dead -> new Command.CancelTask(dead.getKey(), dead.getValue()))
        .toList();
  }
}
