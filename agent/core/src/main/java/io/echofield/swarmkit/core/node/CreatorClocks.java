package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Evaluates each task's expiry by its creator's clock, and asks the creator for the time if this
 * node's clock may be wrong (H-3 to H-7). Keeps no state while the clocks agree. Not thread-safe.
 */
final class CreatorClocks {
  /**
   * An invalid time. It makes the execution gate hold back every task that depends on the clock.
   */
  private static final long UNKNOWN_TIME = 0;

  /**
   * Maximum number of unanswered requests on a task whose creator is out of reach. One for each
   * restart would push the answers out of the task's notes.
   */
  private static final int UNANSWERED_MAX = 4;

  // Set at construction.
  private final NodeContext node;
  private final DueTasks dueTasks;
  private final ExpiryEvidence evidence;
  private final EarlierAnswers earlierAnswers;

  // In-memory state, with at most one element per due task.
  private final SortedMap<TaskKey, ClockExchange> exchanges = new TreeMap<>();
  private final SortedMap<TaskKey, TaskView> queuedRequests = new TreeMap<>();

  CreatorClocks(NodeContext node, DueTasks dueTasks) {
    this.node = node;
    this.dueTasks = dueTasks;
    this.evidence = new ExpiryEvidence(node);
    this.earlierAnswers = new EarlierAnswers(node, evidence);
  }

  /**
   * Returns the execution gate's verdict. If the task is waiting for a reliable time, queues a time
   * request for {@link #writeRequests}.
   */
  ExecutionGate.Verdict judge(ExecutionGate.Request request) {
    TaskView task = request.task();
    TaskKey key = task.id().key();
    ExecutionGate.Verdict verdict =
        node.parts.gate().judge(request, node.self, node.roster, timeFor(task));
    if (verdict instanceof ExecutionGate.Wait wait
        && wait.reason().is(WaitCode.WAIT_CLOCK)
        && isUnsettledPeerTask(task)
        && dueTasks.contains(key)) {
      ClockExchange exchange = exchanges.get(key);
      if (exchange == null
          || (!exchange.hasAsked() && mayAsk(task))
          || (exchange.answeredAt().isPresent() && hasTimedOut(exchange))) {
        queuedRequests.put(key, task);
      }
    }
    return verdict;
  }

  /** Whether this node has doubted its clock for a task. */
  boolean hasExchange(TaskKey key) {
    return exchanges.containsKey(key);
  }

  private boolean mayAsk(TaskView task) {
    return ClockNotes.countUnanswered(task, node.self) < UNANSWERED_MAX
        || node.board.viewIfReachable(task.creator(), node.now.wallMillis()).isPresent();
  }

  /** Whether a task has expired, as far as this node can tell. Sends no time request. */
  boolean isExpired(TaskView task, long wallMillis) {
    if (!isUnsettledPeerTask(task) || !hasExpiry(task)) {
      return task.spec().isExpired(wallMillis);
    } else if (exchanges.containsKey(task.id().key())) {
      return task.spec().isExpired(timeFor(task));
    }
    return evidence.provesExpired(task)
        || (task.spec().isExpired(wallMillis)
            && !evidence.contradicts(task, wallMillis)
            && earlierAnswers.validTime(task).isEmpty());
  }

  private long timeFor(TaskView task) {
    long wallMillis = node.now.wallMillis();
    if (!isUnsettledPeerTask(task) || (!hasExpiry(task) && WallTime.isPlausible(wallMillis))) {
      return wallMillis;
    } else if (hasExpiry(task) && evidence.provesExpired(task)) {
      return Math.max(wallMillis, task.spec().expiresMillis() + 1);
    }
    ClockExchange exchange = exchanges.get(task.id().key());
    if (exchange == null) {
      return timeWithoutAnswer(task, true);
    }
    evidence.usableAnswers(task).forEach(answer -> exchange.onAnswer(answer, node.now));
    if (task.spec().isExpired(exchange.earliestMillis(node.now))) {
      return exchange.earliestMillis(node.now);
    } else if (!exchange.wasEverAnswered()) {
      return timeWithoutAnswer(task, !hasTimedOut(exchange) || isCatchingUp());
    }
    return exchange
        .answeredAt()
        .filter(at -> !evidence.reportsExpiredSince(task, at.wallMillis()))
        .map(at -> exchange.latestMillis(node.now))
        .filter(latest -> !task.spec().isExpired(latest))
        .orElse(UNKNOWN_TIME);
  }

  /** Returns the time for a task on which this process has had no answer. */
  private long timeWithoutAnswer(TaskView task, boolean expectsAnswer) {
    long ownMillis = ownTime(task, expectsAnswer);
    return ownMillis == UNKNOWN_TIME || task.spec().isExpired(ownMillis)
        ? earlierAnswers.validTime(task).orElse(ownMillis)
        : ownMillis;
  }

  /**
   * Returns this node's wall-clock time, or {@link #UNKNOWN_TIME} if the task must wait for its
   * creator's time.
   */
  private long ownTime(TaskView task, boolean expectsAnswer) {
    long wallMillis = node.now.wallMillis();
    if (!WallTime.isPlausible(wallMillis) || evidence.contradicts(task, wallMillis)) {
      return UNKNOWN_TIME;
    }
    // An apparent expiry is worth a time request only for a targeted task, whose refusal is final.
    boolean inDoubt =
        task.spec().isExpired(wallMillis)
            ? task.target().isPresent()
            : evidence.mayHaveExpired(task, wallMillis);
    return inDoubt && expectsAnswer ? UNKNOWN_TIME : wallMillis;
  }

  private boolean isUnsettledPeerTask(TaskView task) {
    return !task.creator().equals(node.self) && !task.isSettled() && !node.roster.isOpen();
  }

  private static boolean hasExpiry(TaskView task) {
    return task.spec().notAfterSeconds() != 0;
  }

  private boolean hasTimedOut(ClockExchange exchange) {
    return node.now.monoMillis() >= exchange.timeoutMono();
  }

  private boolean isCatchingUp() {
    return node.engine.claimLinks().stream().anyMatch(link -> link.catchUp().isBehind());
  }

  boolean hasQueuedRequests() {
    return !queuedRequests.isEmpty();
  }

  /** Writes the queued time requests. */
  void writeRequests(TaskRunner.StepWriter steps) {
    while (hasQueuedRequests()) {
      TaskView task = queuedRequests.remove(queuedRequests.firstKey());
      ClockExchange exchange =
          exchanges.computeIfAbsent(task.id().key(), key -> new ClockExchange(task, node.now));
      if (exchange.hasAsked() || mayAsk(task)) {
        steps.write(task, exchange.newRequest(node.parts.random().nextLong(), node.now));
      }
    }
  }

  /**
   * Returns when a task's time request times out, or {@link Long#MAX_VALUE} if there is none or it
   * already has.
   */
  long timeoutMono(TaskKey key) {
    ClockExchange exchange = exchanges.get(key);
    return exchange == null || hasTimedOut(exchange) ? Long.MAX_VALUE : exchange.timeoutMono();
  }

  /**
   * Re-examines the tasks that await a time answer from an author whose entries were just verified.
   */
  void onVerified(Author author) {
    exchanges.forEach((key, exchange) -> {
      if (exchange.awaitsAnswerFrom(author)) {
        dueTasks.enqueue(key);
      }
    });
  }

  /**
   * Writes a note on each task that had expired before its creator exported the bundle, because the
   * bundle itself is not kept.
   */
  void onBundle(Command.ImportBundle bundle, TaskRunner.StepWriter steps) {
    bundle.entries().stream()
        .filter(entry ->
            entry.author().equals(bundle.exporter())
                && entry.body() instanceof Body.Create create
                && create.spec().isExpired(bundle.exportedWallMillis()))
        .flatMap(
            entry -> entry.key().filter(dueTasks::contains).flatMap(node.ledger::task).stream())
        .filter(
            task -> isUnsettledPeerTask(task) && task.target().orElse(node.self).equals(node.self))
        .filter(task ->
            task.spec().isExpired(bundle.exportedWallMillis()) && !evidence.provesExpired(task))
        .forEach(task -> steps.write(task, ClockNotes.EXPORTED_LATE));
  }

  /** Discards all clock estimates after this node's clock was set or the machine was suspended. */
  void onClockStep() {
    exchanges.keySet().forEach(dueTasks::enqueue);
    exchanges.clear();
  }

  void drop(TaskKey key) {
    exchanges.remove(key);
    queuedRequests.remove(key);
  }
}
