package io.echofield.swarmkit.tools.sim;

import static io.echofield.swarmkit.tools.sim.ScenarioException.validated;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Carries out the statements of a scenario.
 *
 * <p>Skips a statement that cannot apply now, such as a task added on a stopped node or the
 * cancellation of a task that was never created. A failing list can therefore be shortened by
 * leaving out any of its statements. An unknown or malformed statement is refused.
 */
final class ScenarioInterpreter {
  private static final int ATTEMPTS_MAX = 2;

  /** Maximum number of tasks that one statement adds. */
  private static final int TASKS_PER_STATEMENT_MAX = 10_000;

  /** How long actions take after {@code heal all}. */
  private static final long ACTION_MILLIS = 50;

  private static final String ANY = "any";
  private static final String AT = "at";

  private final Simulation simulation;
  private final VirtualSwarm swarm;
  private final Consumer<Statement> listener;
  private final NodeStatements nodes;
  private final SortedMap<String, Consumer<Statement>> commands = new TreeMap<>();

  /**
   * Creates an interpreter that passes each statement to {@code listener} just before executing it.
   */
  ScenarioInterpreter(Simulation simulation, Consumer<Statement> listener) {
    this.simulation = simulation;
    this.listener = listener;
    this.swarm = simulation.swarm();
    this.nodes = new NodeStatements(simulation);
    nodes.register(commands);
    new NetworkStatements(simulation).register(commands);
    commands.put("wait", s -> swarm.run(Times.millis(s.word(1))));
    commands.put("leap", s -> simulation.leap(Times.millis(s.word(1))));
    commands.put("heal", this::heal);
    commands.put("encrypted", s -> encrypt());
    commands.put("expect", new Expectations(simulation)::check);
  }

  /**
   * Carries out one statement.
   *
   * @throws ScenarioException if it is unknown or malformed
   */
  void perform(Statement statement) {
    try {
      Statement due = statement;
      while (due.word(0).equals(AT)) {
        waitUntil(Times.millis(due.word(1)));
        due = due.from(2);
      }
      listener.accept(due);
      commands.getOrDefault(due.word(0), this::task).accept(due);
    } catch (ScenarioException e) {
      throw e.withStatement(statement);
    }
    for (Checker checker : simulation.checkers()) {
      checker.afterStatement();
    }
  }

  /** Executes a statement in which a node adds, cancels, reopens or retries a task. */
  private void task(Statement s) {
    switch (s.word(1)) {
      case "adds" -> add(s);
      case "cancels" -> changeTask(s, VirtualNode::cancel);
      case "reopens" -> changeTask(s, VirtualNode::reopen);
      case "retries" -> changeTask(s, VirtualNode::retry);
      default -> throw new ScenarioException("unknown statement");
    }
  }

  /**
   * Executes {@code NODE adds [COUNT times] ACTION for NODE|any [after TASK] [exclusive] [as TASK]
   * [text WORD...]}.
   */
  private void add(Statement statement) {
    Statement s = statement.withoutText();
    VirtualNode author = simulation.node(s.word(0));
    Optional<VirtualNode> target = s.after("for").filter(t -> !t.equals(ANY)).map(simulation::node);
    boolean many = s.word(3).equals("times");
    int times = many ? Numbers.parsePositiveInt(s.word(2)) : 1;
    if (times > TASKS_PER_STATEMENT_MAX) {
      throw new ScenarioException("at most " + TASKS_PER_STATEMENT_MAX + " tasks at once");
    }
    String action = validated(() -> new ActionName(s.word(many ? 4 : 2))).text();
    String text = statement.from(Math.min(s.size() + 1, statement.size())).text();
    Map<String, String> parameters = text.isEmpty() ? Map.of() : Map.of("text", text);
    for (int i = 0; i < times && NodeStatements.isAwake(author); i++) {
      Optional<TaskId> added =
          author.add(
              target,
              action,
              parameters,
              ATTEMPTS_MAX,
              s.after("after").flatMap(simulation::task),
              s.has("exclusive"));
      added.ifPresent(id -> s.after("as").ifPresent(name -> simulation.add(name, id)));
      if (many) {
        added.ifPresent(simulation::addBulkTask);
      }
    }
  }

  private void changeTask(Statement s, BiConsumer<VirtualNode, TaskId> change) {
    VirtualNode author = simulation.node(s.word(0));
    if (NodeStatements.isAwake(author)) {
      simulation.task(s.word(2)).ifPresent(task -> change.accept(author, task));
    }
  }

  private void encrypt() {
    if (swarm.nodes().stream().anyMatch(node -> node.startsAndStops() > 0)) {
      throw new ScenarioException("it must come before the first start");
    }
    swarm.encrypt();
  }

  private void waitUntil(long millis) {
    long wait = millis - swarm.nowMillis();
    if (wait < 0) {
      throw new ScenarioException("that time has passed");
    }
    swarm.run(wait);
  }

  private void heal(Statement s) {
    if (s.word(1).equals("all")) {
      healAll();
    } else if (s.word(1).equals("bridge")) {
      Optional.ofNullable(simulation.bridges().get(s.word(2))).ifPresent(bridge -> bridge.heal());
    } else {
      simulation.node(s.word(1)).heal(simulation.cell(s.word(2)));
    }
  }

  /**
   * Makes all links good, frees all disks, makes actions quick and starts all nodes. Clocks stay as
   * wrong as they are.
   */
  private void healAll() {
    simulation.fullyHealed(true);
    for (String name : simulation.nodes().keySet()) {
      if (simulation.isDuplicate(name)) {
        nodes.retire(name);
      }
    }
    for (VirtualCell cell : simulation.cells().values()) {
      cell.quality = LinkQuality.GOOD;
      for (VirtualNode node : simulation.nodes().values()) {
        cell.mute(node, false);
        cell.deaf(node, false);
      }
      cell.startBroker();
    }
    simulation.bridges().values().forEach(bridge -> bridge.heal());
    for (VirtualNode node : simulation.nodes().values()) {
      node.crashes.clear();
      node.remedyMillis = ACTION_MILLIS;
      node.freeDisk();
      node.resume();
      node.cells().forEach(node::heal);
    }
    for (Map.Entry<String, VirtualNode> entry : simulation.nodes().entrySet()) {
      if (!entry.getValue().isRunning() && !simulation.isRetired(entry.getKey())) {
        entry.getValue().start();
      }
    }
  }
}
