package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Logs the statements, marked by &gt;, and the resulting events, as lines that people can read and
 * tests can compare. A task has its name from the scenario, even in lines from before it was named.
 * Tasks that one statement added many times are left out.
 */
final class EventLog implements SwarmWatcher, SimRun.RunListener {
  /** A log line, and the task that it concerns, if any. */
  private record Line(Optional<TaskKey> task, Supplier<String> text) {}

  private Simulation simulation;

  /** The traffic at the end of the scenario, without what checkers cause afterwards. */
  private Optional<List<String>> totals = Optional.empty();

  /** The log lines. They are formatted lazily, because a task may get its name later. */
  private final List<Line> lines = new ArrayList<>();

  private final SortedMap<String, String> statusByNodeAndTask = new TreeMap<>();

  /** Returns the lines so far, and the traffic of each cell. */
  List<String> lines() {
    List<String> all = new ArrayList<>();
    lines.stream()
        .filter(line -> line.task().filter(simulation::isBulkTask).isEmpty())
        .forEach(line -> all.add(line.text().get()));
    all.addAll(totals.orElseGet(this::traffic));
    return all;
  }

  @Override
  public void onEnd() {
    totals = Optional.of(traffic());
  }

  private List<String> traffic() {
    List<String> all = new ArrayList<>();
    for (Map.Entry<String, VirtualCell> cell : simulation.cells().entrySet()) {
      String frames = cell.getValue().frames.toString();
      all.add(cell.getKey() + " carried " + cell.getValue().bytes + " bytes in frames " + frames);
    }
    simulation.airUse().ifPresent(use -> all.addAll(use.lines()));
    all.add("trace " + simulation.swarm().trace());
    return all;
  }

  @Override
  public void onStart(Simulation newSimulation) {
    simulation = newSimulation;
    simulation.swarm().watch(this);
  }

  @Override
  public void beforeStatement(Statement statement) {
    addLine(">", Optional.empty(), statement::text);
  }

  private void log(VirtualNode node, String text) {
    addLine(simulation.nameOf(node), Optional.empty(), () -> text);
  }

  private void log(VirtualNode node, TaskKey task, Supplier<String> text) {
    addLine(simulation.nameOf(node), Optional.of(task), text);
  }

  private void addLine(String source, Optional<TaskKey> task, Supplier<String> text) {
    String begin = "%14s  %s ".formatted(Times.seconds(simulation.swarm().nowMillis()), source);
    lines.add(new Line(task, () -> begin + text.get()));
  }

  @Override
  public void onProcessStart(VirtualNode node) {
    log(node, "starts");
  }

  @Override
  public void onProcessEnd(VirtualNode node) {
    log(node, "stops");
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    log(node, "gets an older copy of its folder");
  }

  @Override
  public void onCompose(VirtualNode node, Entry entry) {
    if (entry.body() instanceof Body.EpochStart) {
      log(node, "goes on in a new log");
    }
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    String action = job.action().text();
    log(
        node,
        job.task().key(),
        () -> "carries out " + nameOf(job.task().key(), action) + " in term " + job.term());
  }

  @Override
  public void onTaskAccepted(VirtualNode node, TaskId task) {
    log(node, task.key(), () -> "has " + nameOf(task.key(), "it") + " on disk");
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Live live) {
        node.core()
            .ledger()
            .task(live.task())
            .ifPresent(view -> logTaskState(node, live.task(), view));
      }
    }
  }

  /** Logs a changed task state at this node. */
  private void logTaskState(VirtualNode node, TaskKey key, TaskView view) {
    String what = view.body().action().text() + " of " + creator(view);
    String now = view.status().word();
    if (!now.equals(statusByNodeAndTask.put(simulation.nameOf(node) + " " + key, now))) {
      log(node, key, () -> "sees " + nameOf(key, what) + " " + now);
    }
  }

  private String nameOf(TaskKey task, String unnamed) {
    return simulation.nameOf(task).orElse(unnamed);
  }

  private String creator(TaskView view) {
    return simulation.nodes().values().stream()
        .filter(node -> node.author().equals(view.creator()))
        .map(simulation::nameOf)
        .findFirst()
        .orElse("a stranger");
  }
}
