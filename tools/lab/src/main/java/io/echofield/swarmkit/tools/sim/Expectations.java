package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.show.Plural;
import io.echofield.swarmkit.tools.sim.air.AirUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the {@code expect} statements of a scenario. A failed expectation is reported as a
 * violation of the related invariant.
 */
final class Expectations {
  static final String EXPECTED = "Expected";

  private final Simulation simulation;
  private final ConvergesAfterFairHeal convergence = new ConvergesAfterFairHeal();
  private final EqualIsSilent silence = new EqualIsSilent(convergence);

  Expectations(Simulation simulation) {
    this.simulation = simulation;
    convergence.attach(simulation);
    silence.attach(simulation);
  }

  /** Checks an {@code expect} statement; {@link Grammar} lists its forms. */
  void check(Statement s) {
    switch (s.word(1)) {
      case "equal" -> convergence.awaitConvergence(time(s, "within"));
      case "different" -> require(!simulation.swarm().converged(), s, "all nodes have converged");
      case "silent" -> silence.checkSilence(time(s, "for"));
      case "task" -> checkTask(s);
      case "runs" -> checkRuns(s);
      case "notice" -> checkNotice(s);
      case "reachable" -> checkReachable(s);
      case "finished" -> checkFinished(s);
      case "air" -> checkAirtime(s);
      default -> throw new ScenarioException("unknown expectation");
    }
  }

  private static long time(Statement s, String word) {
    return s.after(word).map(Times::millis).orElse(0L);
  }

  private void checkTask(Statement s) {
    Optional<TaskId> task = simulation.task(s.word(2));
    String wanted = s.word(3);
    List<VirtualNode> at =
        s.after("at").map(name -> List.of(simulation.node(name))).orElseGet(simulation::running);
    require(
        task.isPresent()
            && simulation.runUntil(
                () -> at.stream().allMatch(n -> status(n, task.get()).equals(wanted)),
                time(s, "within")),
        s,
        task.map(id -> statuses(at, id)).orElse("there is no such task"));
  }

  private String statuses(List<VirtualNode> at, TaskId task) {
    List<String> statuses = new ArrayList<>();
    at.forEach(node -> statuses.add(simulation.nameOf(node) + " sees it " + status(node, task)));
    return String.join(", ", statuses);
  }

  private static String status(VirtualNode node, TaskId task) {
    return node.isRunning()
        ? node.task(task).map(TaskView::status).map(status -> status.word()).orElse("unknown")
        : "asleep";
  }

  private void checkRuns(Statement s) {
    long runs =
        simulation.nodes().values().stream()
            .flatMap(node -> node.executedJobs.stream())
            .filter(job -> simulation.task(s.word(2)).filter(job.task()::equals).isPresent())
            .count();
    require(Long.toString(runs).equals(s.word(3)), s, "it ran " + Plural.of(runs, "time"));
  }

  private void checkNotice(Statement s) {
    VirtualNode node = simulation.node(s.word(2));
    require(
        node.isRunning() && node.core().continuity(node.wallMillis()).currentBreak().isPresent(),
        s,
        "nothing is noticed");
  }

  /** Checks {@code expect reachable within|throughout TIME}. */
  private void checkReachable(Statement s) {
    if (s.has("within")) {
      simulation.runUntil(() -> findUnreachable().isEmpty(), time(s, "within"));
    } else {
      simulation.runUntil(() -> findUnreachable().isPresent(), time(s, "throughout"));
    }
    findUnreachable().ifPresent(who -> require(false, s, who));
  }

  /**
   * Names a running node that another one on its cell does not list as reachable, or shows as gone.
   */
  private Optional<String> findUnreachable() {
    for (VirtualNode node : simulation.running()) {
      for (VirtualCell cell : node.cells()) {
        List<Author> listed = node.link(cell).peers();
        for (VirtualNode peer : cell.connected()) {
          if (cell.connected(node)
              && !peer.id().equals(node.id())
              && !(listed.contains(peer.author()) && showsAsPresent(node, peer))) {
            return Optional.of(
                simulation.nameOf(node) + " does not list " + simulation.nameOf(peer));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean showsAsPresent(VirtualNode node, VirtualNode peer) {
    return node.core()
        .board()
        .view(peer.author(), node.wallMillis())
        .filter(view -> view.state().isReachable())
        .isPresent();
  }

  /** Checks {@code expect finished within TIME}. */
  private void checkFinished(Statement s) {
    simulation.runUntil(() -> findUnfinished().isEmpty(), time(s, "within"));
    findUnfinished().ifPresent(what -> require(false, s, what));
    List<TaskId> runs =
        simulation.nodes().values().stream()
            .flatMap(node -> node.executedJobs.stream())
            .map(Job.RunAction::task)
            .toList();
    int again = runs.size() - Set.copyOf(runs).size();
    require(again == 0, s, Plural.of(again, "run") + " too many");
  }

  /** Names a running node that has pending entries, or that added a task which is not done. */
  private Optional<String> findUnfinished() {
    for (VirtualNode node : simulation.running()) {
      if (node.core().pendingEntries() > 0) {
        return Optional.of(simulation.nameOf(node) + " has pending entries");
      }
    }
    return simulation.running().stream()
        .filter(node ->
            !node.acknowledgedTasks.stream()
                .allMatch(task ->
                    node.task(task).filter(view -> view.status() == TaskStatus.DONE).isPresent()))
        .map(node -> "a task of " + simulation.nameOf(node) + " is not done")
        .findFirst();
  }

  /** Checks {@code expect air CELL below COUNT percent}. */
  private void checkAirtime(Statement s) {
    AirUse use =
        Simulation.airUse(simulation.cell(s.word(2)))
            .orElseThrow(() -> new ScenarioException(s.word(2) + " is not a Meshtastic channel"));
    require(use.overDutyCycle() == 0, s, "a radio reached its duty cycle");
    require(
        use.minutePercent() < Numbers.parseLong(s.word(4)),
        s,
        Texts.format("the channel was %.1f %% busy in its busiest minute", use.minutePercent()));
  }

  private void require(boolean condition, Statement s, String actual) {
    if (!condition) {
      String text = s.text() + ": " + actual;
      simulation.report(new Violation(0, EXPECTED, simulation.swarm().nowMillis(), "", text));
    }
  }
}
