package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.claim.LeaseView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Simulates any-node tasks in a fleet that is drawn from a seed, while nodes join, leave and
 * return. No task may run twice (V-19), and each must run in the end.
 *
 * <p>Nothing is partitioned: a node leaves only if it holds no task and the others have its log.
 */
public final class ClaimSchedule implements SwarmWatcher {
  private static final long MINUTE = 60_000;
  private static final long BEACON_MILLIS = 10_000;
  private static final long HEALTH_MILLIS = 60_000;
  private static final int STEPS = 12;

  /**
   * Duration of a long action. It exceeds the ten leases for which a silent holder behind a gateway
   * keeps its task.
   */
  private static final long LONG_ACTION_MILLIS = 12 * MINUTE;

  /**
   * The delivery delay that rule C-16 assumes for Meshtastic's LongFast preset in region EU_868.
   */
  private static final long AIR_DELAY_MILLIS = 366_000;

  private static final String LABEL = "role=worker";

  private final long seed;
  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final ClaimFleet fleet;
  private final List<TaskId> tasks = new ArrayList<>();
  private final Map<TaskId, String> firstRunByTask = new HashMap<>();
  private final Map<TaskId, Long> firstRunMillis = new HashMap<>();
  private final Map<VirtualNode, Long> startMillisByNode = new HashMap<>();
  private final List<String> violations = new ArrayList<>();

  private ClaimSchedule(long seed, boolean slowLines) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.swarm =
        new VirtualSwarm(
            new VirtualSettings(
                seed,
                false,
                VirtualSettings.withToyKeys(seed, false).keys(),
                BEACON_MILLIS,
                HEALTH_MILLIS,
                true));
    this.fleet = new ClaimFleet(swarm, random, slowLines);
  }

  /** Runs one seed. The result counts the executed tasks as actions. */
  public static ScenarioCampaign.Result run(long seed) {
    return new ClaimSchedule(seed, true).run();
  }

  /** Runs a seed without slow links. Omitting them also changes all later random choices. */
  static ScenarioCampaign.Result runOnFastLines(long seed) {
    return new ClaimSchedule(seed, false).run();
  }

  private ScenarioCampaign.Result run() {
    swarm.watch(this);
    for (VirtualNode node : swarm.nodes()) {
      if (random.nextBoolean() || node.number() == swarm.nodes().size() - 1) {
        node.labels.put("role", "worker");
      }
      node.remedyMillis = random.nextInt(4) == 0 ? random.nextLong(20_000) : 50;
      if (!fleet.leaves.contains(node) || random.nextInt(4) > 0) {
        node.start();
      }
    }
    swarm.run(fleet.hasRadio() ? 20 * MINUTE : random.nextLong(MINUTE));
    for (int i = 0; i < STEPS; i++) {
      step();
      swarm.run(random.nextLong(pauseMillisMax()));
    }
    swarm.nodes().stream().filter(node -> !node.isRunning()).forEach(VirtualNode::start);
    awaitAll();
    return new ScenarioCampaign.Result(
        seed, swarm.nodes().size(), firstRunByTask.size(), violations);
  }

  private long pauseMillisMax() {
    if (random.nextBoolean()) {
      return 3_000;
    }
    return fleet.hasRadio() ? 20 * MINUTE : MINUTE;
  }

  private int taskCount(int kind) {
    if (fleet.hasRadio()) {
      return random.nextInt(1, 4);
    }
    return kind == 0 ? 80 : random.nextInt(1, 12);
  }

  private void step() {
    VirtualNode leaf = fleet.leaves.get(random.nextInt(fleet.leaves.size()));
    int kind = random.nextInt(20);
    if (kind < 11) {
      addTasks(taskCount(kind));
    } else if (kind == 11) {
      long previousMillis = leaf.remedyMillis;
      leaf.remedyMillis = LONG_ACTION_MILLIS;
      swarm.schedule(
          MINUTE,
          () -> leaf.remedyMillis = previousMillis == LONG_ACTION_MILLIS ? 50 : previousMillis);
    } else if (!leaf.isRunning()) {
      leaf.start();
    } else if (mayLeave(leaf) && random.nextBoolean()) {
      leaf.leave();
    } else if (mayLeave(leaf)) {
      leaf.crash();
    }
  }

  private void addTasks(int count) {
    List<VirtualNode> running = swarm.nodes().stream().filter(VirtualNode::isRunning).toList();
    VirtualNode creator = running.get(random.nextInt(running.size()));
    List<String> labels = random.nextInt(3) == 0 ? List.of(LABEL) : List.of();
    for (int i = 0; i < count; i++) {
      Command add =
          new Command.AddTask(
              new ActionName("noop"),
              Optional.empty(),
              labels,
              Optional.empty(),
              Spec.of(new TreeMap<>()),
              false,
              false,
              Optional.empty());
      tasks.add(((Reply.Accepted) creator.command(add).orElseThrow()).task().orElseThrow());
      swarm.run(random.nextLong(50));
    }
  }

  private boolean mayLeave(VirtualNode node) {
    boolean holds =
        tasks.stream()
            .anyMatch(task -> node.core().lease(task.key()).filter(LeaseView::own).isPresent());
    return !holds
        && !node.core().hasActiveWork()
        && node.core().ledger().logs().values().stream()
            .filter(log -> log.log().author().equals(node.author()))
            .allMatch(log ->
                swarm.nodes().stream()
                    .filter(VirtualNode::isRunning)
                    .allMatch(
                        other -> other.core().ledger().log(log.log()).count() == log.count()));
  }

  /** Waits until all tasks have run and all nodes know it. */
  private void awaitAll() {
    long timeoutMillis = LONG_ACTION_MILLIS + (fleet.hasRadio() ? 240 * MINUTE : 5 * MINUTE);
    if (fleet.hasSlowLine()) {
      timeoutMillis += 15 * MINUTE;
    }
    long progressMillis = swarm.nowMillis();
    int ran = firstRunByTask.size();
    while (firstRunByTask.size() < tasks.size()
        || !swarm.nodes().stream().allMatch(this::knowsAllDone)) {
      swarm.run(fleet.hasRadio() ? 5 * MINUTE : BEACON_MILLIS);
      if (firstRunByTask.size() > ran) {
        ran = firstRunByTask.size();
        progressMillis = swarm.nowMillis();
      } else if (swarm.nowMillis() - progressMillis > timeoutMillis) {
        violations.add(
            Texts.format(
                "%s of %s tasks ran, but not every node shows all tasks as done (%s)",
                ran, tasks.size(), fleet));
        return;
      }
    }
  }

  private boolean knowsAllDone(VirtualNode node) {
    return tasks.stream()
        .allMatch(
            task -> node.task(task).filter(view -> view.status() == TaskStatus.DONE).isPresent());
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    String run = node + " at " + Times.text(swarm.nowMillis());
    String first = firstRunByTask.putIfAbsent(job.task(), run);
    long firstMillis = firstRunMillis.computeIfAbsent(job.task(), task -> swarm.nowMillis());
    if (first != null && !wasLost(node, firstMillis)) {
      violations.add(
          Texts.format(
              "task %s ran on %s and on %s (%s)", job.task().key().brief(), first, run, fleet));
    }
  }

  @Override
  public void onProcessStart(VirtualNode node) {
    startMillisByNode.put(node, swarm.nowMillis());
  }

  /**
   * Whether entries written at {@code writtenMillis} have not reached a running node within twice
   * the delay of C-16. Only a Meshtastic channel loses frames here.
   */
  private boolean wasLost(VirtualNode node, long writtenMillis) {
    return swarm.cells().stream().anyMatch(cell -> cell.air.isPresent())
        && startMillisByNode.get(node) < writtenMillis
        && swarm.nowMillis() - writtenMillis > 2 * AIR_DELAY_MILLIS;
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException cause) {
    violations.add(node + " failed: " + cause);
  }
}
