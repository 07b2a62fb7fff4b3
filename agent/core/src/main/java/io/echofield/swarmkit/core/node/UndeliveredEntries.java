package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Preserves entries of this node that a floor prunes although the floor's author cannot have seen
 * them: entries that a restored image wrote at old sequence numbers, and tasks that were reopened
 * too late (O-7). Nothing that this class writes starts an action. Not thread-safe.
 */
final class UndeliveredEntries {
  /** Action name of the record of a task that may never have reached any peer. */
  static final ActionName ACTION = new ActionName("swarm-undelivered");

  private final NodeContext node;
  private final LedgerWriter writer;

  UndeliveredEntries(NodeContext node, LedgerWriter writer) {
    this.node = node;
    this.writer = writer;
  }

  /**
   * Examines a task's history, and returns the writes to run after its pruned entries have been
   * removed.
   */
  Runnable rescue(List<StoredEntry> history, StoredFloor stored) {
    Floor floor = stored.floor();
    List<StoredEntry> own =
        history.stream().filter(each -> each.entry().author().equals(node.self)).toList();
    Optional<StoredEntry> create =
        history.stream().filter(each -> each.entry().body() instanceof Body.Create).findFirst();
    // A floor prunes entire tasks. If it covers entries of a task that stays, its author had not
    // seen them.
    boolean stays = create.filter(each -> !floor.forgets(each.entry())).isPresent();
    List<StoredEntry> lost =
        own.stream()
            .filter(
                each -> floor.forgets(each.entry()) && (stays || mayBeUndelivered(each, stored)))
            .filter(each ->
                !each.entry().body().requiresSignature() || node.ledger.hasValidSignature(each))
            .toList();
    boolean reopened =
        own.stream()
            .map(StoredEntry::entry)
            .anyMatch(
                entry -> entry.body() instanceof Body.Reopen || entry.body() instanceof Body.Edit);
    if ((lost.isEmpty() && !reopened) || !node.ledger.mayWrite(node.self)) {
      return () -> {};
    }
    boolean created = create.filter(lost::contains).isPresent();
    Optional<TaskView> prunedTask =
        node.ledger
            .taskOf(history)
            .filter(task -> !stays && (created || (reopened && !task.isSettled())));
    return () -> {
      prunedTask.ifPresent(this::record);
      if (!created) {
        lost.forEach(each -> writer.writeOwn(each.entry().task(), each.entry().body()));
      }
    };
  }

  /**
   * Whether an entry of this node may not have reached the floor's author, judging by its timestamp
   * or by missing confirmations. Either suffices, because a clock may be wrong and a confirming
   * peer may be equally out of date.
   */
  private boolean mayBeUndelivered(StoredEntry own, StoredFloor stored) {
    Entry entry = own.entry();
    return entry.hlc().compareTo(stored.floor().mark(entry.log()).time()) > 0
        || (own.arrival() > stored.unconfirmedAfter()
            && own.arrival() <= stored.arrivals()
            && own.arrival() < endArrival(entry.log()));
  }

  /**
   * Returns the arrival number at which this node stopped writing to one of its logs. Later entries
   * of that log came from peers.
   */
  private long endArrival(LogId log) {
    return LogState.of(node.self, node.ledger.logs()).stream()
        .flatMap(own -> node.ledger.reader().log(own.log(), 1, 1, 1).stream())
        .filter(first ->
            first.entry().body() instanceof Body.EpochStart start
                && start.earlier().stream().anyMatch(end -> end.epoch() == log.epoch()))
        .mapToLong(StoredEntry::arrival)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Writes the record of an undelivered task. If the task had yet to take effect, the record is
   * marked as failed so that operators notice it.
   */
  private void record(TaskView task) {
    ActionName action = task.body().action();

    SortedMap<String, String> fields = new TreeMap<>();
    fields.put("action", action.text());
    fields.put("status", task.status().word());
    fields.put("task", task.id().toString());
    task.target()
        .ifPresent(target ->
            fields.put(
                "on",
                node.roster
                    .member(target)
                    .map(member -> member.name().text())
                    .orElse(target.toString())));
    String parameters =
        task.spec().parameters().entrySet().stream()
            .map(each -> " " + each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining());
    String result =
        task.results()
            .map(Body.Result::text)
            .reduce((earlier, later) -> later)
            .orElse(task.reason());
    boolean done = task.isSettled() && !InternalTasks.isOrder(task);
    var _ =
        writer.recordRun(
            new Command.RecordRun(
                ACTION,
                fields,
                Utf8.clip(action + parameters, Body.TEXT_BYTES_MAX),
                done,
                done
                    ? result
                    : "the swarm forgot this "
                        + action
                        + " before it may have seen it; if it is still needed, give it again"));
  }
}
