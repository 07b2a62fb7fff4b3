package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.OutsideAttacker;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.sim.air.AirUse;
import io.echofield.swarmkit.tools.sim.air.Mesh;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * A virtual swarm with names for its parts, its checkers, and the violations that they found. Not
 * thread-safe.
 */
public final class Simulation {
  /** Limit of recorded violations: one is enough to end a run, and the first ones say the most. */
  static final int VIOLATIONS_MAX = 16;

  /** Interval at which conditions are checked, in milliseconds of virtual time. */
  private static final long POLL_MILLIS = 250;

  // Set at construction.
  private final VirtualSwarm swarm;
  private final List<Checker> checkers;
  private final OutsideAttacker attacker;
  // The parts of the simulation, by their names in the scenario.
  private final SortedMap<String, VirtualCell> cells = new TreeMap<>();
  private final SortedMap<String, VirtualBridge> bridges = new TreeMap<>();
  private final SortedMap<String, VirtualNode> nodes = new TreeMap<>();
  private final SortedSet<String> duplicateNodes = new TreeSet<>();
  private final SortedSet<String> retiredNodes = new TreeSet<>();
  private final SortedMap<String, TaskId> tasks = new TreeMap<>();
  private final SortedMap<TaskKey, String> taskNames = new TreeMap<>();
  private final SortedSet<TaskKey> bulkTasks = new TreeSet<>();
  private final SortedMap<String, List<List<Write>>> backups = new TreeMap<>();
  private final SortedMap<String, SortedMap<VirtualCell.Topic, VirtualCell.RetainedFrame>>
      savedRetainedByCell = new TreeMap<>();
  private final List<Entry> removals = new ArrayList<>();
  // Results of the run.
  private final List<Violation> violations = new ArrayList<>();
  private boolean fullyHealed;
  private boolean reachedQuiescence;

  Simulation(VirtualSettings settings, List<Checker> checkers, Tamper tamper) {
    this.swarm = new VirtualSwarm(settings);
    this.checkers = List.copyOf(checkers);
    this.attacker = new OutsideAttacker(swarm, settings.seed());
    swarm.tamper(tamper);
    for (Checker checker : checkers) {
      checker.attach(this);
      swarm.watch(checker);
    }
    swarm.watch(attacker);
  }

  public VirtualSwarm swarm() {
    return swarm;
  }

  public OutsideAttacker attacker() {
    return attacker;
  }

  /** Whether all links work, all nodes run, and hostile senders are gone. */
  public boolean fullyHealed() {
    return fullyHealed;
  }

  void fullyHealed(boolean healed) {
    fullyHealed = healed;
  }

  /** Notifies the checkers that all faults are healed and all nodes have converged. */
  void notifyQuiescence() {
    reachedQuiescence = true;
    checkers.forEach(Checker::onQuiescence);
  }

  /**
   * Lets time pass until a condition holds; returns false if it does not in time, or if an
   * invariant was violated.
   */
  boolean runUntil(BooleanSupplier condition, long withinMillis) {
    long end = swarm.nowMillis() + withinMillis;
    while (!condition.getAsBoolean()) {
      if (swarm.nowMillis() >= end || !violations.isEmpty()) {
        return false;
      }
      swarm.run(POLL_MILLIS);
    }
    return true;
  }

  /** Whether checkers have checked converged nodes at least once. */
  boolean hasReachedQuiescence() {
    return reachedQuiescence;
  }

  List<Checker> checkers() {
    return checkers;
  }

  void add(String name, VirtualCell cell) {
    cells.put(name, cell);
  }

  void add(String name, VirtualBridge bridge) {
    bridges.put(name, bridge);
  }

  void add(String name, VirtualNode node) {
    nodes.put(name, node);
  }

  /** Adds a duplicate of an existing node. */
  void addDuplicate(String name, VirtualNode node) {
    nodes.put(name, node);
    duplicateNodes.add(name);
  }

  boolean isDuplicate(String name) {
    return duplicateNodes.contains(name);
  }

  void addRemoval(Entry rosterItem) {
    removals.add(rosterItem);
  }

  /** The roster items that remove a member, oldest first. */
  public List<Entry> removals() {
    return Collections.unmodifiableList(removals);
  }

  /** Marks a node as stopped for good. */
  void retire(String name) {
    retiredNodes.add(name);
  }

  boolean isRetired(String name) {
    return retiredNodes.contains(name);
  }

  void add(String name, TaskId task) {
    tasks.put(name, task);
    taskNames.put(task.key(), name);
  }

  /** Returns the cells, sorted by name. */
  public SortedMap<String, VirtualCell> cells() {
    return Collections.unmodifiableSortedMap(cells);
  }

  SortedMap<String, VirtualBridge> bridges() {
    return Collections.unmodifiableSortedMap(bridges);
  }

  /** All nodes, duplicates included, in the order of names. */
  public SortedMap<String, VirtualNode> nodes() {
    return Collections.unmodifiableSortedMap(nodes);
  }

  /**
   * The node of this name.
   *
   * @throws ScenarioException if there is none
   */
  VirtualNode node(String name) {
    VirtualNode node = nodes.get(name);
    if (node == null) {
      throw new ScenarioException("there is no node \"" + name + "\"");
    }
    return node;
  }

  /**
   * The cell of this name.
   *
   * @throws ScenarioException if there is none
   */
  VirtualCell cell(String name) {
    VirtualCell cell = cells.get(name);
    if (cell == null) {
      throw new ScenarioException("there is no cell \"" + name + "\"");
    }
    return cell;
  }

  /** Refuses a name that is in use. */
  static void requireUnusedName(String name, Map<String, ?> used) {
    if (used.containsKey(name)) {
      throw new ScenarioException("\"" + name + "\" already exists");
    }
  }

  /** Advances the clock without processing events, so timers that expire in between fire late. */
  void leap(long millis) {
    swarm.skipTime(millis);
    checkers.forEach(Checker::onTimeJump);
  }

  /** The running nodes, in the order of names. */
  public List<VirtualNode> running() {
    return nodes.values().stream().filter(VirtualNode::isRunning).toList();
  }

  Optional<TaskId> task(String name) {
    return Optional.ofNullable(tasks.get(name));
  }

  /** Records that a task was added by a bulk statement. */
  void addBulkTask(TaskId task) {
    bulkTasks.add(task.key());
  }

  boolean isBulkTask(TaskKey task) {
    return bulkTasks.contains(task);
  }

  /** Returns the worst figures of all Meshtastic channels; empty if there is none. */
  Optional<AirUse> airUse() {
    return cells.values().stream().flatMap(cell -> airUse(cell).stream()).reduce(AirUse::worst);
  }

  static Optional<AirUse> airUse(VirtualCell cell) {
    return cell.air.filter(Mesh.class::isInstance).map(air -> ((Mesh) air).utilisation());
  }

  /** Returns a task's name in the scenario. */
  Optional<String> nameOf(TaskKey task) {
    return Optional.ofNullable(taskNames.get(task));
  }

  /** Returns a node's name in this simulation; a duplicate's differs from its original's. */
  public String nameOf(VirtualNode node) {
    for (Map.Entry<String, VirtualNode> entry : nodes.entrySet()) {
      if (entry.getValue().equals(node)) {
        return entry.getKey();
      }
    }
    return node.id().text();
  }

  void backup(String node, List<List<Write>> backup) {
    backups.put(node, backup);
  }

  /** Returns the newest backup of a node; without one, its initial state. */
  List<List<Write>> backup(String node) {
    return backups.getOrDefault(node, List.of());
  }

  void saveRetained(String cell, SortedMap<VirtualCell.Topic, VirtualCell.RetainedFrame> kept) {
    savedRetainedByCell.put(cell, kept);
  }

  SortedMap<VirtualCell.Topic, VirtualCell.RetainedFrame> savedRetained(String cell) {
    return savedRetainedByCell.getOrDefault(cell, new TreeMap<>());
  }

  void report(Violation violation) {
    if (violations.size() < VIOLATIONS_MAX) {
      violations.add(violation);
    }
  }

  /** All violations so far, oldest first. */
  public List<Violation> violations() {
    return Collections.unmodifiableList(violations);
  }
}
