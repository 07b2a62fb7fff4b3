package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.OnDemandTimer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Applies the requests of operators to pause or resume this node, each once and the oldest first.
 * They never change a pause that was begun on this machine: somebody may be working on it.
 */
final class PauseReceiver implements AutoCloseable {
  /** Entries that arrive within this time are read together. */
  private static final long GATHER_MILLIS = 500;

  private static final int PAGE_TASKS = 1_000;
  private static final TaskFilter REQUESTS =
      new TaskFilter(Optional.empty(), Optional.of(InternalTasks.PAUSE), Optional.empty());

  private final FeatureContext node;
  private final PauseCalls calls;
  private final OnDemandTimer timer = new OnDemandTimer("pause-requests", this::follow);

  /** By service: the time of the newest request that was applied. An older one may arrive later. */
  private final Map<Optional<String>, HybridTime> newest = new HashMap<>();

  PauseReceiver(FeatureContext node, PauseCalls calls) {
    this.node = node;
    this.calls = calls;
  }

  void start() {
    node.driver().addHook(timer.onEntries(GATHER_MILLIS, () -> true));
  }

  private void follow() throws IOException {
    NodeClient client = new NodeClient(node.driver());
    client.untilTrue(core -> core.ledger().recentNext());
    List<TaskView> due = new ArrayList<>();
    List<TaskSortKey> page = List.of();
    do {
      Optional<TaskSortKey> after = page.stream().reduce((one, next) -> next);
      page = client.ask(core -> core.ledger().records(REQUESTS, after, PAGE_TASKS));
      client.inSlices(
          page,
          (core, slice) -> slice.forEach(place -> due(core, place.task()).ifPresent(due::add)));
    } while (page.size() == PAGE_TASKS);
    due.sort(Comparator.comparing(task -> task.create().hlc()));
    for (TaskView task : due) {
      client.command(new Command.AddNote(task.id().key(), apply(task)), "agent.pause").orRefuse();
    }
  }

  /** Returns a request that this node has to answer. Others are not listed again. */
  private static Optional<TaskView> due(SwarmNode core, TaskKey key) {
    Optional<TaskView> task =
        core.ledger()
            .task(key)
            .filter(one -> PauseRequest.of(one).machines().contains(core.self()))
            .filter(one -> PauseRequest.answer(one, core.self()).isEmpty())
            .filter(
                one ->
                    one.counts()
                        && core.ledger().operator(one.creator())
                        && core.ledger().mayWrite(core.self()));
    if (task.isEmpty()) {
      core.ledger().outdate(key);
    }
    return task;
  }

  /** Returns the requests that a member has not answered yet. */
  Set<TaskKey> unanswered() {
    Set<TaskKey> open = new HashSet<>();
    new NodeClient(node.driver())
        .eachTask(
            InternalTasks.PAUSE,
            (core, task) -> {
              if (core.ledger().operator(task.creator())
                  && PauseRequest.of(task).machines().stream()
                      .filter(core.ledger()::mayWrite)
                      .anyMatch(machine -> PauseRequest.answer(task, machine).isEmpty())) {
                open.add(task.id().key());
              }
            });
    return open;
  }

  private String apply(TaskView task) throws IOException {
    PauseRequest request = PauseRequest.of(task);
    HybridTime time = task.create().hlc();
    if (newest
            .merge(request.service(), time, BinaryOperator.maxBy(Comparator.naturalOrder()))
            .compareTo(time)
        > 0) {
      return PauseRequest.REFUSED + "a newer request applies";
    }
    try {
      calls.apply(request);
      return PauseRequest.APPLIED;
    } catch (CallRefusal e) {
      return PauseRequest.REFUSED + e.getMessage();
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
