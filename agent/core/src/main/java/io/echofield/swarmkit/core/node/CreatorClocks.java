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
 * Lets the gate judge each task by its creator's clock, and asks the creator for the time if this
 * node's clock is in doubt (H-3 to H-6). While clocks agree it keeps no state. One thread.
 */
final class CreatorClocks {
  /** No possible time, so the gate holds back each task that needs one. */
  private static final long UNKNOWN = 0;

  // fixed
  private final NodeContext node;
  private final DueTasks due;
  private final ExpiryEvidence evidence;

  // while the process runs; at most one for each due task
  private final SortedMap<TaskKey, ClockExchange> exchanges = new TreeMap<>();
  private final SortedMap<TaskKey, TaskView> toAsk = new TreeMap<>();

  CreatorClocks(NodeContext node, DueTasks due) {
    this.node = node;
    this.due = due;
    this.evidence = new ExpiryEvidence(node);
  }

  /** Returns the gate's verdict. If that lacks the time, {@link #ask} writes a question. */
  ExecutionGate.Verdict judge(ExecutionGate.Asked asked) {
    TaskView task = asked.task();
    TaskKey key = task.id().key();
    ExecutionGate.Verdict verdict =
        node.parts.gate().judge(asked, node.self, node.roster, timeFor(task));
    if (verdict instanceof ExecutionGate.Wait wait
        && wait.reason().is(WaitCode.WAIT_CLOCK)
        && isOfPeer(task)
        && due.contains(key)) {
      ClockExchange exchange = exchanges.get(key);
      if (exchange == null || (exchange.answered().isPresent() && hasTimedOut(exchange))) {
        toAsk.put(key, task);
      }
    }
    return verdict;
  }

  /** Whether any task has expired, as far as this node can tell. Asks nobody. */
  boolean isExpired(TaskView task, long wallMillis) {
    if (!isOfPeer(task) || !expires(task)) {
      return task.spec().isExpired(wallMillis);
    } else if (exchanges.containsKey(task.id().key())) {
      return task.spec().isExpired(timeFor(task));
    }
    return evidence.provesExpired(task)
        || (task.spec().isExpired(wallMillis) && !evidence.contradicts(task, wallMillis));
  }

  private long timeFor(TaskView task) {
    long wallMillis = node.now.wallMillis();
    if (!isOfPeer(task) || (!expires(task) && WallTime.isPossible(wallMillis))) {
      return wallMillis;
    } else if (expires(task) && evidence.provesExpired(task)) {
      return Math.max(wallMillis, task.spec().expiresMillis() + 1);
    }
    ClockExchange exchange = exchanges.get(task.id().key());
    if (exchange == null) {
      return ownTime(task, true);
    }
    ClockNotes.answers(task)
        .filter(answer -> node.ledger.isVerified(answer.entry()))
        // A creator whose clock has fallen back since must not revive its tasks.
        .filter(
            answer ->
                !expires(task)
                    || answer.wallMillis() >= ExpiryEvidence.earliestMillis(task.create()))
        .forEach(answer -> exchange.take(answer, node.now));
    if (task.spec().isExpired(exchange.earliestMillis(node.now))) {
      return exchange.earliestMillis(node.now);
    } else if (!exchange.wasEverAnswered()) {
      return ownTime(task, !hasTimedOut(exchange) || isCatchingUp());
    }
    return exchange
        .answered()
        .filter(at -> !evidence.reportsExpiredSince(task, at.wallMillis()))
        .map(at -> exchange.latestMillis(node.now))
        .filter(latest -> !task.spec().isExpired(latest))
        .orElse(UNKNOWN);
  }

  /** Returns this node's time, unless it must wait for the creator's. */
  private long ownTime(TaskView task, boolean expectsAnswer) {
    long wallMillis = node.now.wallMillis();
    if (!WallTime.isPossible(wallMillis) || evidence.contradicts(task, wallMillis)) {
      return UNKNOWN;
    }
    // Only the refusal of a targeted task is final, and so worth a question.
    boolean doubts =
        task.spec().isExpired(wallMillis)
            ? task.target().isPresent()
            : evidence.mayHaveExpired(task, wallMillis);
    return doubts && expectsAnswer ? UNKNOWN : wallMillis;
  }

  private boolean isOfPeer(TaskView task) {
    return !task.creator().equals(node.self) && !task.settled() && !node.roster.open();
  }

  private static boolean expires(TaskView task) {
    return task.spec().notAfterSeconds() != 0;
  }

  private boolean hasTimedOut(ClockExchange exchange) {
    return node.now.monoMillis() >= exchange.timeoutMono();
  }

  private boolean isCatchingUp() {
    return node.engine.claimLinks().stream().anyMatch(link -> link.catchUp().behind());
  }

  boolean hasQuestions() {
    return !toAsk.isEmpty();
  }

  /** Writes the questions that verdicts have called for. */
  void ask(TaskRunner.Steps steps) {
    while (hasQuestions()) {
      TaskView task = toAsk.remove(toAsk.firstKey());
      ClockExchange exchange =
          exchanges.computeIfAbsent(task.id().key(), key -> new ClockExchange(task, node.now));
      steps.write(task, exchange.ask(node.parts.random().nextLong(), node.now));
    }
  }

  /** Returns when a task's question times out; never if none is about to. */
  long timeoutMono(TaskKey key) {
    ClockExchange exchange = exchanges.get(key);
    return exchange == null || hasTimedOut(exchange) ? Long.MAX_VALUE : exchange.timeoutMono();
  }

  /** Call when more entries of an author are verified: answers may be among them. */
  void verified(Author author) {
    exchanges.forEach(
        (key, exchange) -> {
          if (exchange.awaits(author)) {
            due.look(key);
          }
        });
  }

  /** Records in the ledger what a bundle's time proves, because the bundle is not kept. */
  void carried(Command.TakeCarried bundle, TaskRunner.Steps steps) {
    bundle.entries().stream()
        .filter(
            entry ->
                entry.author().equals(bundle.maker())
                    && entry.body() instanceof Body.Create create
                    && create.spec().isExpired(bundle.madeWallMillis()))
        .flatMap(entry -> entry.key().filter(due::contains).flatMap(node.ledger::task).stream())
        .filter(task -> isOfPeer(task) && task.target().orElse(node.self).equals(node.self))
        .filter(
            task -> task.spec().isExpired(bundle.madeWallMillis()) && !evidence.provesExpired(task))
        .forEach(task -> steps.write(task, ClockNotes.EXPORTED_LATE));
  }

  /** Starts again after this node's clock was set, or the machine was suspended. */
  void clockSet() {
    exchanges.keySet().forEach(due::look);
    exchanges.clear();
  }

  void drop(TaskKey key) {
    exchanges.remove(key);
    toAsk.remove(key);
  }
}
