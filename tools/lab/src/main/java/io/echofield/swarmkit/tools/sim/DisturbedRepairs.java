package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.sim.retention.VirtualBase;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates repairs whose tasks are cancelled, reopened, ended by a duplicate node, lost in a
 * restore or forgotten, drawn from a seed.
 *
 * <p>The invariant: the rule repairs the next fault, and the present one unless a person cancelled
 * its repair. Afterwards the node no longer makes its peers wait.
 */
final class DisturbedRepairs {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60_000;
  private static final int KEEP_TASKS = 24;

  /**
   * Timeout for a repair; longer than the backoff and rate limits that one seed's few attempts can
   * trigger.
   */
  private static final long REPAIR_MILLIS_MAX = 180 * MINUTE;

  private static final List<EpisodeState.Phase> PHASES =
      List.of(EpisodeState.Phase.OPEN, EpisodeState.Phase.ACTS, EpisodeState.Phase.VERIFIES);

  private enum Disturbance {
    CANCEL,
    REOPEN,
    CRASH,
    DUPLICATE,
    RESTORE,
    FORGET
  }

  private static final class WebService implements VirtualMachine {
    boolean up = true;
    boolean repairable = true;

    @Override
    public Findings runChecks() {
      return Findings.of(
          List.of(
              new Reading("web_up", up ? 1_000 : 0, up ? HealthState.OK : HealthState.CRITICAL)));
    }

    @Override
    public boolean execute(Job.RunAction job) {
      up |= repairable;
      return true;
    }
  }

  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final VirtualCell lan;
  private final VirtualNode base;
  private final VirtualNode repairingNode;
  private final WebService web = new WebService();
  private final List<String> history = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private List<List<Write>> backup = List.of();
  private boolean cancelled;

  private DisturbedRepairs(long seed) {
    random = new SplittableRandom(seed);
    swarm = VirtualSwarm.closed(seed);
    lan = swarm.cell("lan");
    base = swarm.node(lan);
    repairingNode = swarm.node(lan);
    repairingNode.machine = web;
    repairingNode.remedyMillis = random.nextLong(2 * SECOND, 50 * SECOND);
    repairingNode.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("restart"))));
  }

  /** Runs one seed. */
  static List<String> violations(long seed) {
    DisturbedRepairs simulation = new DisturbedRepairs(seed);
    simulation.disturbARepair();
    simulation.checkRecovery();
    return simulation.violations;
  }

  private void disturbARepair() {
    swarm.startAll();
    swarm.run(5 * SECOND);
    base.command(KeepPoll.setLimitCommand(base.core(), KEEP_TASKS));
    swarm.run(5 * SECOND);
    for (VirtualNode node : swarm.nodes()) {
      while (!node.core().ledger().index().advanceAll()) {}
      KeepPoll.of(node.core()).dueAnswer().ifPresent(node::command);
    }
    backup = repairingNode.backup();
    web.up = false;
    web.repairable = random.nextBoolean();
    for (EpisodeState.Phase phase : PHASES.subList(0, random.nextInt(1, web.repairable ? 3 : 4))) {
      require(swarm.runUntil(() -> episode().phase() == phase, 5 * MINUTE) >= 0, "began no repair");
      backup = random.nextBoolean() ? repairingNode.backup() : backup;
    }
    TaskId task = episode().task().flatMap(repairingNode.core().ledger()::task).orElseThrow().id();
    swarm.run(SECOND);
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      Disturbance disturbance = Disturbance.values()[random.nextInt(Disturbance.values().length)];
      history.add(disturbance + " in " + episode().phase());
      inject(disturbance, task);
      swarm.run(random.nextLong(SECOND, random.nextBoolean() ? 5 * SECOND : 2 * MINUTE));
    }
  }

  private void inject(Disturbance disturbance, TaskId task) {
    VirtualNode operator = random.nextBoolean() ? base : repairingNode;
    switch (disturbance) {
      case CANCEL -> cancel(operator, task);
      case REOPEN -> {
        cancel(operator, task);
        operator.reopen(task);
      }
      case CRASH -> repairingNode.restart();
      case DUPLICATE -> duplicate();
      case RESTORE -> restore();
      case FORGET -> forget(task);
    }
  }

  private void cancel(VirtualNode operator, TaskId task) {
    cancelled = true;
    operator.cancel(task);
  }

  /** Runs a duplicate node from a copy of the node's disk, on a machine with its own service. */
  private void duplicate() {
    VirtualNode copy = swarm.copyOf(repairingNode, lan);
    WebService other = new WebService();
    other.up = random.nextBoolean();
    copy.machine = other;
    copy.rules = random.nextInt(4) == 0 ? List.of() : repairingNode.rules;
    copy.start();
    swarm.run(random.nextLong(5 * SECOND, 3 * MINUTE));
    copy.crash();
  }

  private void restore() {
    repairingNode.crash();
    if (random.nextBoolean()) {
      repairingNode.restore(backup);
    } else {
      repairingNode.restoreStore(backup);
    }
    repairingNode.start();
  }

  /**
   * Makes the base cancel the task and remove it by retention, sometimes while the repairing node
   * is unreachable.
   */
  private void forget(TaskId task) {
    if (random.nextBoolean()) {
      repairingNode.cut(lan);
    }
    cancel(base, task);
    VirtualBase floors = new VirtualBase(base, random);
    for (int round = 0; round < 6 && base.task(task).isPresent(); round++) {
      for (int i = 0; i < KEEP_TASKS; i++) {
        base.add(base, "noop");
      }
      swarm.run(3 * SECOND);
      floors.writeFloorIfDue();
      swarm.run(SECOND);
    }
    history.add(base.task(task).isEmpty() ? "task forgotten" : "task kept");
    if (repairingNode.isCut(lan)) {
      repairingNode.heal(lan);
    }
  }

  private void checkRecovery() {
    web.repairable = true;
    swarm.run(2 * MINUTE);
    web.up |= cancelled;
    require(swarm.runUntil(() -> web.up, REPAIR_MILLIS_MAX) >= 0, "abandoned a repair");
    swarm.run(random.nextLong(35 * SECOND, 3 * MINUTE));
    web.up = false;
    if (random.nextBoolean()) {
      repairingNode.restart();
    }
    require(swarm.runUntil(() -> web.up, REPAIR_MILLIS_MAX) >= 0, "did not repair the next fault");
    swarm.run(3 * MINUTE);
    require(episode().phase() == EpisodeState.Phase.CALM, "stays in " + episode().phase());
    require(Turn.of(repairingNode.core().report().orElseThrow()) == Turn.NONE, "keeps its turn");
  }

  private Episode episode() {
    return repairingNode.core().healer().episodes().getFirst();
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      violations.add(
          Texts.format(
              "%.0f s: %s %s after %s", swarm.nowMillis() / 1e3, repairingNode, message, history));
    }
  }
}
