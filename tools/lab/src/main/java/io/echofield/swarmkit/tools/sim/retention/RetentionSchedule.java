package io.echofield.swarmkit.tools.sim.retention;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.lab.swarm.CrashPoint;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Simulates a fleet that removes old tasks after every few dozen new ones, drawn from a seed.
 * Between its work machines crash, lose links, are away for a year, get old USB drives, are
 * restored from images or have wrong clocks, and a second base writes floors too.
 */
public final class RetentionSchedule {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60_000;
  private static final long YEAR = 365 * 86_400_000L;
  private static final long RETAINED_TASKS = 24;
  private static final int STEPS = 3;

  /** Each seed has one of the four adversarial scenarios for certain, or a random fault. */
  private static final int ATTACKS = 5;

  private static final long SETTLE_MILLIS_MAX = 30 * MINUTE;

  private final long seed;
  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final FloorInvariants invariants;
  private final List<VirtualBase> bases = new ArrayList<>();
  private final List<TaskId> tasks = new ArrayList<>();

  /** A member that does not answer the poll yet, and so must hold back the first floor. */
  private Optional<VirtualNode> unanswering = Optional.empty();

  private RetentionSchedule(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.swarm = VirtualSwarm.closed(seed);
    this.invariants = new FloorInvariants(swarm);
    VirtualCell lan = swarm.cell("lan");
    VirtualCell far = random.nextInt(3) == 0 ? swarm.cell("far") : lan;
    bases.add(new VirtualBase(swarm.node(lan), random));
    bases.add(new VirtualBase(far.equals(lan) ? swarm.node(lan) : swarm.node(lan, far), random));
    for (int i = random.nextInt(2, 5); i > 0; i--) {
      swarm.node(random.nextBoolean() ? lan : far);
    }
    if (random.nextInt(4) == 0) {
      far.quality = new LinkQuality(0.05, 0.05, 1, 300);
    }
  }

  /** Runs one seed. The result counts the written retention floors as actions. */
  public static ScenarioCampaign.Result run(long seed) {
    return new RetentionSchedule(seed).run();
  }

  private ScenarioCampaign.Result run() {
    swarm.watch(invariants);
    VirtualNode late = randomVan();
    unanswering = Optional.of(late);
    swarm.startAll();
    swarm.run(5 * SECOND);
    VirtualNode base = swarm.node(0);
    base.command(KeepPoll.setLimitCommand(base.core(), RETAINED_TASKS));
    runWorkload(random.nextInt(4) == 0 ? 4 : 1);
    if (invariants.floorsWritten() > 0) {
      invariants.reportViolation("a floor was written before %s had answered", late);
    }
    unanswering = Optional.empty();
    late.crash();
    late.start();
    int attackAt = random.nextInt(STEPS);
    for (int step = 0; step < STEPS && invariants.violations.isEmpty(); step++) {
      switch (step == attackAt ? (int) (seed % ATTACKS) : random.nextInt(16)) {
        case 0 -> returnsAfterAYear(randomVan());
        case 1 -> joinsWithOldDrive(randomVan(late));
        case 2 -> restoreFromImage(random.nextInt(4) == 0 ? base : randomVan(late));
        case 3 -> deliverResultBeforeCreate();
        default -> injectRandomFault();
      }
    }
    finish();
    return new ScenarioCampaign.Result(
        seed, swarm.nodes().size(), invariants.floorsWritten(), invariants.violations);
  }

  // Normal operation.

  private VirtualNode randomVan() {
    return swarm.node(random.nextInt(2, swarm.nodes().size()));
  }

  private VirtualNode randomVan(VirtualNode excluded) {
    VirtualNode van = randomVan();
    return van.equals(excluded) ? randomVan(excluded) : van;
  }

  private List<VirtualNode> running() {
    return swarm.nodes().stream().filter(VirtualNode::isRunning).toList();
  }

  private VirtualNode randomRunningNode() {
    return running().get(random.nextInt(running().size()));
  }

  /** Adds a dozen tasks for each round, and lets the first base write floors. */
  private void runWorkload(int rounds) {
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < 12; i++) {
        addOrChangeTask(randomRunningNode());
        swarm.run(random.nextLong(100));
      }
      swarm.run(random.nextLong(SECOND, 4 * SECOND));
      answerPolls();
      writeFloorIfDue(bases.getFirst());
    }
  }

  private void addOrChangeTask(VirtualNode creator) {
    int kind = random.nextInt(40);
    Optional<TaskId> earlier =
        tasks.isEmpty()
            ? Optional.empty()
            : Optional.of(tasks.get(Math.max(0, tasks.size() - 1 - random.nextInt(60))));
    if (kind == 0 && earlier.isPresent()) {
      creator.reopen(earlier.get());
    } else if (kind == 1 && earlier.isPresent()) {
      creator.cancel(earlier.get());
    } else {
      Optional<VirtualNode> target = Optional.empty();
      if (kind % 4 != 2) {
        target = Optional.of(kind % 2 == 0 ? creator : randomRunningNode());
      }
      Optional<TaskId> predecessor = Optional.empty();
      if (kind < 8) {
        predecessor = earlier.filter(first -> creator.task(first).isPresent());
      }
      creator
          .add(target, kind == 3 ? "broken" : "noop", 1, predecessor, false)
          .ifPresent(tasks::add);
    }
  }

  private void answerPolls() {
    for (VirtualNode node : running()) {
      if (!unanswering.equals(Optional.of(node)) && node.core().ledger().index().advanceAll()) {
        KeepPoll.of(node.core()).dueAnswer().ifPresent(node::command);
      }
    }
  }

  private void writeFloorIfDue(VirtualBase base) {
    if (base.node.isRunning()) {
      base.writeFloorIfDue();
    }
  }

  private void injectRandomFault() {
    VirtualNode node = randomRunningNode();
    switch (random.nextInt(6)) {
      case 0 -> node.clock.skewMillis = random.nextBoolean() ? 73 * YEAR : -56 * YEAR;
      case 1 -> {
        node.restartMillis = random.nextLong(3 * SECOND);
        // Most writes directly after a new retention floor delete old entries.
        runWorkload(1);
        node.crashes.add(random.nextBoolean() ? CrashPoint.BEFORE_COMMIT : CrashPoint.AFTER_COMMIT);
        swarm.run(5 * SECOND);
        node.crashes.clear();
        swarm.run(3 * SECOND);
      }
      case 2 -> {
        node.diskFull = true;
        runWorkload(2);
        node.freeDisk();
      }
      case 3 -> {
        cut(node);
        runWorkload(random.nextInt(1, 5));
        writeFloorIfDue(bases.get(1));
        heal(node);
      }
      default -> writeFloorIfDue(bases.get(1));
    }
    runWorkload(1);
    node.clock.skewMillis = 0;
  }

  private static void cut(VirtualNode node) {
    node.cells().stream().filter(cell -> !node.isCut(cell)).forEach(node::cut);
  }

  private static void heal(VirtualNode node) {
    node.cells().stream().filter(node::isCut).forEach(node::heal);
  }

  // The four adversarial scenarios.

  /**
   * Simulates a node that returns after a year, with unseen results and with open tasks that its
   * peers have finished and removed.
   */
  private void returnsAfterAYear(VirtualNode van) {
    for (int i = 0; i < 3; i++) {
      swarm.node(0).addForAny("noop", 1).ifPresent(tasks::add);
    }
    swarm.run(random.nextLong(30));
    cut(van);
    addOrChangeTask(van);
    van.add(van, "noop");
    swarm.run(SECOND);
    van.crash();
    runWorkload(random.nextInt(4, 8));
    swarm.skipTime(YEAR);
    heal(van);
    van.start();
    runWorkload(1);
  }

  /**
   * Simulates a new node that knows the floor's head from its invitation, and imports the creates
   * of old tasks without their results.
   */
  private void joinsWithOldDrive(VirtualNode van) {
    VirtualNode base = swarm.node(0);
    base.addForAny("noop", 1).ifPresent(tasks::add);
    List<Entry> drive = entries(base).filter(entry -> entry.body() instanceof Body.Create).toList();
    runWorkload(5);
    van.crash();
    van.restore(List.of());
    cut(van);
    van.start();
    List<Entry> head = base.core().ledger().floors().newestHead().stream().toList();
    van.importEntries(head);
    Floor named = base.core().ledger().floors().combinedFloor();
    van.importEntries(drive.stream().filter(named::forgets).toList());
    TaskId own = van.add(van, "noop").orElseThrow();
    swarm.run(SECOND);
    if (van.task(own).orElseThrow().status() != TaskStatus.DONE) {
      invariants.reportViolation("%s did not run its own task while disconnected", van);
    }
    swarm.run(5 * MINUTE);
    heal(van);
    runWorkload(1);
  }

  /**
   * Restores a node from an old disk image, so that it writes new entries at sequence numbers below
   * the floor.
   */
  private void restoreFromImage(VirtualNode node) {
    List<List<Write>> image = node.backup();
    runWorkload(random.nextInt(1, 7));
    node.crash();
    node.restore(image);
    cut(node);
    node.clock.skewMillis = random.nextInt(3) == 0 ? -YEAR : 0;
    node.start();
    for (int i = random.nextInt(6); i > 0; i--) {
      addOrChangeTask(node);
    }
    runWorkload(random.nextInt(2));
    heal(node);
    runWorkload(1);
    node.clock.skewMillis = 0;
  }

  /**
   * Delivers a task's result to the base long before its create, while a second base also writes
   * floors.
   */
  private void deliverResultBeforeCreate() {
    VirtualNode creator = randomVan();
    VirtualNode runner = randomVan(creator);
    cut(creator);
    TaskId task = creator.add(runner, "noop").orElseThrow();
    cut(runner);
    runner.importEntries(
        entries(creator).filter(e -> e.key().equals(Optional.of(task.key()))).toList());
    swarm.run(SECOND);
    LogId log = new LogId(runner.author(), (int) runner.core().epoch());
    for (VirtualBase base : bases) {
      base.node.command(
          new Command.ImportEntries(
              entries(runner).filter(entry -> entry.log().equals(log)).toList(),
              runner.core().ledger().log(log).proof().stream().toList()));
    }
    runWorkload(2);
    cut(swarm.node(1));
    for (int i = 0; i < 4; i++) {
      runWorkload(1);
      writeFloorIfDue(bases.get(1));
    }
    List.of(swarm.node(1), creator, runner).forEach(RetentionSchedule::heal);
    runWorkload(1);
  }

  private static Stream<Entry> entries(VirtualNode node) {
    return node.store().reader().arrivals(0, Integer.MAX_VALUE).stream().map(StoredEntry::entry);
  }

  // Final checks.

  private void finish() {
    swarm.nodes().stream().filter(node -> !node.isRunning()).forEach(VirtualNode::start);
    int before = invariants.floorsWritten();
    if (settle()) {
      answerPolls();
      for (int i = 0; i < 12 && invariants.floorsWritten() == before; i++) {
        runWorkload(1);
      }
      if (invariants.floorsWritten() == before) {
        invariants.reportViolation("the swarm has stopped removing old tasks");
      }
    }
    if (settle()) {
      Set<Entry> archived = new HashSet<>();
      bases.forEach(base -> archived.addAll(base.archivedEntries));
      invariants.checkConverged(archived);
    }
  }

  private boolean settle() {
    long end = swarm.nowMillis() + SETTLE_MILLIS_MAX;
    while (invariants.violations.isEmpty()) {
      swarm.run(10 * SECOND);
      if (swarm.converged()
          && swarm.nodes().stream()
              .noneMatch(node -> node.core().isPruning() || node.core().hasActiveWork())) {
        return true;
      } else if (swarm.nowMillis() > end) {
        invariants.reportViolation("the ledgers did not converge: %s", differences());
      }
    }
    return false;
  }

  /** Returns the lines of each node's state that the base does not have. */
  private List<String> differences() {
    List<String> baseLines = swarm.node(0).state().lines().toList();
    return swarm.nodes().stream()
        .flatMap(node ->
            node.state()
                .lines()
                .filter(line -> !baseLines.contains(line))
                .map(line -> node + ": " + line))
        .toList();
  }
}
