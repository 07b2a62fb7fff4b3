package io.echofield.swarmkit.tools.sim;

import static io.echofield.swarmkit.tools.sim.ScenarioException.validated;

import io.echofield.swarmkit.core.health.OldestRelease;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.CrashPoint;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Carries out the statements about single nodes: their processes, folders, disks and clocks. */
final class NodeStatements {
  /** A node restarts this long after a crash at a commit, in milliseconds. */
  private static final long RESTART_MILLIS = 2_000;

  /** The agent's default of {@code sync.max_age}; other simulated nodes have a shorter one. */
  private static final long AGENT_MAX_AGE_MILLIS = 900_000;

  private final Simulation simulation;
  private final VirtualSwarm swarm;

  NodeStatements(Simulation simulation) {
    this.simulation = simulation;
    this.swarm = simulation.swarm();
  }

  void register(Map<String, Consumer<Statement>> commands) {
    commands.put("node", this::newNode);
    commands.put("start", this::start);
    commands.put("crash", this::crash);
    commands.put("remedy", s -> simulation.node(s.word(1)).remedyMillis = Times.millis(s.word(2)));
    commands.put("goodbye", this::shutDown);
    commands.put("restart", s -> ifRunning(s, VirtualNode::restart));
    commands.put("leave", s -> ifRunning(s, VirtualNode::crash));
    commands.put("return", this::startAfterAbsence);
    commands.put("backup", s -> simulation.backup(s.word(1), simulation.node(s.word(1)).backup()));
    commands.put("restore", this::restore);
    commands.put("clock", this::setClock);
    commands.put(
        "drift", s -> simulation.node(s.word(1)).clock.driftPpm = Numbers.parseLong(s.word(2)));
    commands.put("fill", s -> simulation.node(s.word(1)).diskFull = true);
    commands.put("free", s -> simulation.node(s.word(1)).freeDisk());
    commands.put("suspend", s -> simulation.node(s.word(1)).suspend());
    commands.put("resume", s -> simulation.node(s.word(1)).resume());
    commands.put("twin", this::startDuplicate);
    commands.put("retire", s -> retire(s.word(1)));
    commands.put("remove", this::remove);
  }

  private void newNode(Statement s) {
    Simulation.requireUnusedName(s.word(1), simulation.nodes());
    VirtualNode node = validated(() -> swarm.node(s.word(1), cellsAfterOn(s)));
    node.restartMillis = RESTART_MILLIS;
    if (node.cells().stream().anyMatch(cell -> cell.air.isPresent())) {
      node.maxAgeMillis = AGENT_MAX_AGE_MILLIS;
    }
    node.metered = s.word(2).equals("metered");
    node.version = OldestRelease.VERSION; // Beacons then have the size of an agent's.
    simulation.add(s.word(1), node);
  }

  private VirtualCell[] cellsAfterOn(Statement s) {
    List<String> names = s.words().subList(s.words().indexOf("on") + 1, s.size());
    if (!s.has("on") || names.isEmpty()) {
      throw new ScenarioException("expected: on CELL");
    }
    return names.stream().map(simulation::cell).toArray(VirtualCell[]::new);
  }

  private void start(Statement s) {
    List<VirtualNode> nodes =
        s.word(1).equals("all")
            ? List.copyOf(simulation.nodes().values())
            : List.of(simulation.node(s.word(1)));
    nodes.stream().filter(node -> !node.isRunning()).forEach(VirtualNode::start);
  }

  private void crash(Statement s) {
    VirtualNode node = simulation.node(s.word(1));
    String point = s.from(2).text();
    if (!point.isEmpty()) {
      node.crashes.add(
          CrashPoint.of(point)
              .orElseThrow(() ->
                  new ScenarioException(
                      "expected before commit, after commit, before keep or at start")));
    } else if (node.isRunning()) {
      node.crash();
    }
  }

  /** Whether the node runs and is not suspended. */
  static boolean isAwake(VirtualNode node) {
    return node.isRunning() && !node.isSuspended();
  }

  private void shutDown(Statement s) {
    VirtualNode node = simulation.node(s.word(1));
    if (isAwake(node)) {
      node.leave();
    }
  }

  private void startAfterAbsence(Statement s) {
    VirtualNode node = simulation.node(s.word(1));
    if (!node.isRunning()) {
      s.after("after").map(Times::millis).ifPresent(simulation::leap);
      node.start();
    }
  }

  /** Restores an older copy of the whole folder, or of the store alone. */
  private void restore(Statement s) {
    VirtualNode node = simulation.node(s.word(1));
    if (node.isRunning()) {
      node.crash();
    }
    if (s.has("store")) {
      node.restoreStore(simulation.backup(s.word(1)));
    } else {
      node.restore(simulation.backup(s.word(1)));
    }
    node.start();
  }

  private void setClock(Statement s) {
    VirtualNode node = simulation.node(s.word(1));
    String to = s.word(2);
    switch (to) {
      case "true" -> {
        node.clock.skewMillis = 0;
        node.clock.driftPpm = 0;
      }
      case "1970" -> node.clock.set(0);
      case "2099" -> node.clock.set(4_070_908_800_000L);
      default -> {
        boolean back = to.startsWith("-");
        if (!back && !to.startsWith("+")) {
          throw new ScenarioException("the clock must be true, 1970, 2099, +TIME or -TIME");
        }
        node.clock.skewMillis += (back ? -1 : 1) * Times.millis(to.substring(1));
      }
    }
  }

  /** Starts a duplicate node on a copy of the node's folder. */
  private void startDuplicate(Statement s) {
    VirtualNode original = simulation.node(s.word(1));
    String name = s.after("as").orElseThrow(() -> new ScenarioException("expected: as NAME"));
    if (simulation.nodes().containsKey(name)) {
      return;
    }
    VirtualNode copy = swarm.copyOf(original, cellsAfterOn(s));
    copy.restartMillis = RESTART_MILLIS;
    simulation.addDuplicate(name, copy);
    copy.start();
  }

  /**
   * Lets the first node remove a member. The member keeps the key for frames, which is the harder
   * case: it continues to take part in every exchange.
   */
  private void remove(Statement s) {
    VirtualNode operator = swarm.node(0);
    Author member = simulation.node(s.word(1)).author();
    if (member.equals(operator.author())) {
      throw new ScenarioException("the first node is the operator and cannot be removed");
    } else if (!isAwake(operator) || operator.core().roster().member(member).isEmpty()) {
      return;
    }
    Body.RosterItem.Revoke revoke =
        new Body.RosterItem.Revoke(member, operator.core().ledger().headsOf(member));
    Signer authority = swarm.parts().authority();
    // Write each removal to a new log, as after a restart, because a crash or restore may lose any
    // earlier one.
    LogId log =
        new LogId(
            authority.author(), SwarmParts.AUTHORITY_EPOCH + 1 + simulation.removals().size());
    Body item = new Body.RosterItem((int) operator.core().roster().version() + 1, 1, revoke);
    Draft draft = new Draft(log, 1, 0, TaskId.ROSTER.bytes(), HybridTime.ZERO, item);
    Entry removal = swarm.parts().codec().compose(draft, authority);
    simulation.addRemoval(removal);
    operator.importEntries(List.of(removal));
  }

  /** Stops a duplicate node for good and deletes its folder. */
  void retire(String name) {
    VirtualNode node = simulation.nodes().get(name);
    if (node == null || simulation.isRetired(name)) {
      return;
    }
    simulation.retire(name);
    node.restartMillis = -1;
    if (node.isRunning()) {
      node.crash();
    }
    node.restore(List.of());
  }

  private void ifRunning(Statement s, Consumer<VirtualNode> action) {
    VirtualNode node = simulation.node(s.word(1));
    if (node.isRunning()) {
      action.accept(node);
    }
  }
}
