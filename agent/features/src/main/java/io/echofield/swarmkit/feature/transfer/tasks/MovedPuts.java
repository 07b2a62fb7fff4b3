package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Sends the files that {@code swarm replace} has redirected to a replacement machine. A transfer
 * needs the machine's key, which is unknown until it joins. Until then, the put is a placeholder
 * task addressed by name, which no node runs. After the join, the put and its dependent tasks are
 * added again for the key.
 */
public final class MovedPuts implements Feature {
  /**
   * Interval at which spooled copies are touched; much shorter than the time for which the spool
   * keeps an unused copy.
   */
  private static final long TOUCH_INTERVAL_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final FeatureContext node;
  private final Worker timer = new Worker("moved-puts", this::run);

  // Confined to the driver thread.
  private int rosterRevision = -1;

  public MovedPuts(FeatureContext node) {
    this.node = node;
  }

  /** Schedules a run if the roster has changed. Call after each commit, on the driver thread. */
  public void onCommit(SwarmNode core) {
    if (rosterRevision != core.roster().revision()) {
      rosterRevision = core.roster().revision();
      if (node.isLive() && Files.exists(node.dataDir().resolve(Spool.FOLDER))) {
        timer.schedule(0);
      }
    }
  }

  private void run() {
    NodeClient client = node.client();
    List<TaskView> puts =
        tasks(client, TaskFilter.of(TransferKind.PUT.action()).withStatus(TaskStatus.OPEN));
    Set<String> names = new TreeSet<>();
    for (TaskView put : puts) {
      NodeSettings.nodeNamedBy(put.body().labels()).ifPresent(names::add);
      new Transfer(put, TransferKind.PUT).file().ifPresent(new Spool(node.dataDir())::touch);
    }
    client.query(core -> core.roster().members()).stream()
        .filter(member -> names.contains(member.name().text()))
        .forEach(member -> move(client, member));
    // Also poll while transfers are open, because swarm replace changes the roster before it moves
    // them.
    if (!names.isEmpty() || !client.query(SwarmNode::transfers).isEmpty()) {
      timer.schedule(TOUCH_INTERVAL_MILLIS);
    }
  }

  /**
   * Re-adds the waiting tasks for a machine that has joined. Idempotent, so it may be repeated
   * after a crash.
   */
  private void move(NodeClient client, Member machine) {
    Set<String> targets =
        Set.of(NodeSettings.NODE_LABEL + "=" + machine.name(), machine.author().toString());
    List<TaskView> tasks =
        tasks(client, new TaskFilter(Optional.empty(), Optional.empty(), Optional.of(targets)));
    Map<Bytes, TaskId> added = new LinkedHashMap<>();
    tasks.stream()
        .filter(task -> task.target().isPresent())
        .forEach(task -> added.put(task.body().salt(), task.id()));
    // Send only the latest put to each path. A re-added earlier put could be mistaken for the newer
    // version (Y-7).
    Map<String, TaskView> lastPuts = new LinkedHashMap<>();
    tasks.stream().filter(MovedPuts::isWaitingPut).forEach(put -> lastPuts.put(pathOf(put), put));
    lastPuts.values().removeIf(put -> put.prerequisite().isPresent());
    Map<TaskId, TaskId> moved = new LinkedHashMap<>();
    List<Command> cancels = new ArrayList<>();
    for (TaskView task : tasks) {
      Optional<TaskId> earlier = task.prerequisite();
      boolean isPut = isWaitingPut(task);
      if (isPut || (isWaiting(task) && earlier.filter(moved::containsKey).isPresent())) {
        TaskView sent = isPut ? lastPuts.getOrDefault(pathOf(task), task) : task;
        Command.AddTask again =
            Command.AddTask.copyOf(
                sent,
                Optional.of(machine.author()),
                List.of(),
                sent.equals(task)
                    ? earlier.map(id -> moved.getOrDefault(id, id))
                    : Optional.empty());
        TaskId id = added.computeIfAbsent(sent.body().salt(), salt -> client.write(again));
        moved.put(task.id(), id);
        // Cancel in reverse order, so that a rerun after a crash still finds each task's
        // prerequisite.
        cancels.add(
            0, new Command.CancelTask(task.id().key(), "continues as task " + id.key().brief()));
      }
    }
    client.commands(cancels, "task").forEach(ApiAnswer::orRefuse);
  }

  private static boolean isWaiting(TaskView task) {
    return task.target().isEmpty() && !task.isSettled();
  }

  private static boolean isWaitingPut(TaskView task) {
    return isWaiting(task) && task.body().action().equals(TransferKind.PUT.action());
  }

  private static String pathOf(TaskView put) {
    return new Transfer(put, TransferKind.PUT).parameter(Transfer.PATH);
  }

  /** Returns this node's tasks, the oldest first. */
  private List<TaskView> tasks(NodeClient client, TaskFilter filter) {
    List<TaskView> tasks = new ArrayList<>();
    client.forEachTask(filter, (core, task) -> tasks.add(task));
    tasks.removeIf(task -> !task.creator().equals(node.signer().author()));
    tasks.sort(Comparator.comparing(task -> task.create().hlc()));
    return tasks;
  }

  @Override
  public void stop() {
    timer.close();
  }
}
