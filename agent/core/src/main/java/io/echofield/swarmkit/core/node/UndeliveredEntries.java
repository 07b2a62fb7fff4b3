package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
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
 * Saves what a floor takes from this node although its author cannot have known it: entries that a
 * restored image wrote at old sequence numbers, and a task that was reopened too late (O-7).
 * Nothing that it writes starts an action. One thread.
 */
record UndeliveredEntries(NodeContext node, LedgerWriter writer) {
  /** The record of a task that may never have reached the other nodes. */
  static final ActionName ACTION = new ActionName("swarm-undelivered");

  /** Looks at all entries of a task; returns what to write once the forgotten ones are removed. */
  Runnable rescue(List<StoredEntry> history, StoredFloor stored) {
    Floor floor = stored.floor();
    List<StoredEntry> own =
        history.stream().filter(each -> each.entry().author().equals(node.self)).toList();
    Optional<StoredEntry> create =
        history.stream().filter(each -> each.entry().body() instanceof Body.Create).findFirst();
    // A floor takes a task whole, so its author did not know what it takes from one that stays.
    boolean stays = create.filter(each -> !floor.forgets(each.entry())).isPresent();
    List<StoredEntry> lost =
        own.stream()
            .filter(each -> floor.forgets(each.entry()) && (stays || isDoubted(each, stored)))
            .filter(each -> !each.entry().body().isSkind() || node.ledger.proven(each))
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
    Optional<TaskView> gone =
        node.ledger
            .taskOf(history)
            .filter(task -> !stays && (created || (reopened && !task.settled())));
    return () -> {
      gone.ifPresent(this::record);
      if (!created) {
        lost.forEach(each -> writer.writeOwn(each.entry().task(), each.entry().body()));
      }
    };
  }

  /**
   * A clock may be wrong, and a peer that confirmed an entry may be as far behind: either counts.
   */
  private boolean isDoubted(StoredEntry own, StoredFloor stored) {
    Entry entry = own.entry();
    return entry.hlc().compareTo(stored.floor().mark(entry.log()).time()) > 0
        || (own.arrival() > stored.doubtedAfter()
            && own.arrival() <= stored.arrivals()
            && own.arrival() < endArrival(entry.log()));
  }

  /** Returns when this node left one of its logs: later entries of that log came from peers. */
  private long endArrival(LogId log) {
    return LogState.of(node.self, node.ledger.logs()).stream()
        .flatMap(own -> node.ledger.reader().log(own.log(), 1, 1, 1).stream())
        .filter(
            first ->
                first.entry().body() instanceof Body.EpochStart start
                    && start.earlier().stream().anyMatch(end -> end.epoch() == log.epoch()))
        .mapToLong(StoredEntry::arrival)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** The record of something that was still to take effect is failed, so that people are told. */
  private void record(TaskView task) {
    ActionName action = task.body().action();

    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("action", action.text());
    facts.put("status", task.status().word());
    facts.put("task", task.id().toString());
    task.target()
        .ifPresent(
            target ->
                facts.put(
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
    boolean done = task.settled() && !InternalTasks.isOrder(task);
    TaskId unused =
        writer.recordRun(
            new Command.RecordRun(
                ACTION,
                facts,
                Utf8.clip(action + parameters, Body.TEXT_BYTES_MAX),
                done,
                done
                    ? result
                    : "the swarm forgot this "
                        + action
                        + " before it may have seen it; if it is still needed, give it again"));
  }
}
