package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.Optional;

/**
 * Estimates a creator's clock from its answers to the time requests of this node's earlier
 * processes (H-7). A station that restarts between two visits never gets any others. All state is
 * in the ledger. Not thread-safe.
 */
final class EarlierAnswers {
  private final NodeContext node;
  private final ExpiryEvidence evidence;

  EarlierAnswers(NodeContext node, ExpiryEvidence evidence) {
    this.node = node;
    this.evidence = evidence;
  }

  /** Returns the creator's time; empty unless an answer suggests that the task is still valid. */
  Optional<Long> validTime(TaskView task) {
    // Only the newest answers count, or an old one would keep the task valid for ever.
    long newestMillis =
        evidence
            .usableAnswers(task)
            .filter(answer -> ClockNotes.requestOf(answer, task, node.self).isPresent())
            .mapToLong(ClockNotes.Answer::wallMillis)
            .max()
            .orElse(0);
    return evidence
        .usableAnswers(task)
        .filter(answer -> answer.wallMillis() == newestMillis)
        .flatMap(answer ->
            ClockNotes.requestOf(answer, task, node.self)
                .flatMap(request -> estimate(task, request, answer))
                .stream())
        .min(Long::compare)
        .map(time -> Math.max(time, evidence.latestMillis(task, true, node.now.wallMillis())))
        .filter(time -> !task.spec().isExpired(time));
  }

  private Optional<Long> estimate(TaskView task, Entry request, ClockNotes.Answer answer) {
    long wallMillis = node.now.wallMillis();
    if (!WallTime.isPlausible(wallMillis)) {
      // The answer may be of any age, so only another clock can show that the task is still valid.
      return task.spec().notAfterSeconds() == 0 || evidence.hasWitnessSince(answer.wallMillis())
          ? Optional.of(answer.wallMillis())
          : Optional.empty();
    }
    // A clock that is set measures the time since the request, even if it is wrong.
    long askedMillis = ExpiryEvidence.earliestMillis(request);
    return WallTime.isPlausible(askedMillis) && askedMillis <= wallMillis
        ? Optional.of(answer.wallMillis() + wallMillis - askedMillis)
        : Optional.empty();
  }
}
