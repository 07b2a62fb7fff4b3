package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.api.task.TaskChanges;
import io.echofield.swarmkit.driver.NodeDriver;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the events for one subscriber: a task changed, a machine's state changed, a problem began
 * or ended. Not thread-safe.
 *
 * <p>The feed compares the current state with the last state reported to its subscriber. A slow
 * subscriber therefore fills no queue and delays no other, and nothing is computed without a
 * subscriber.
 */
public final class EventFeed {
  /** How often to call {@link #next}. */
  public static final long POLL_INTERVAL_MILLIS = 500;

  /** Number of task changes after which a call returns. The rest follow in the next call. */
  private static final int TASKS_MAX = 5_000;

  /** A machine's identity. */
  private record Machine(String node, String key) {}

  /** A problem and one machine that it affects. */
  private record NodeProblem(String node, ProblemRow problem) {}

  private final AgentCalls calls;
  private final Supplier<NodeDriver> driver;
  private final TaskChanges tasks;
  private NodeDriver currentDriver;
  private Map<Machine, String> stateByMachine = Map.of();
  private Map<String, NodeProblem> problemById = Map.of();

  /**
   * Creates a feed that reports events from now on.
   *
   * @param driver supplies the driver of the current node
   */
  public EventFeed(AgentCalls calls, Supplier<NodeDriver> driver) {
    this.calls = calls;
    this.driver = driver;
    // Poll before getting the driver, because a call blocks while the node changes its swarm.
    pollFleet(new ArrayList<>());
    this.currentDriver = driver.get();
    this.tasks = NodeAnswers.await(currentDriver.query(TaskChanges::new));
  }

  /**
   * Returns the events since the last call. If the node is unavailable, a later call returns them.
   */
  public List<Map<String, Object>> next() {
    List<Map<String, Object>> events = new ArrayList<>();
    try {
      NodeDriver now = driver.get();
      if (now != currentDriver) {
        var _ = NodeAnswers.await(now.query(tasks::onRestart));
        currentDriver = now;
      }
      do {
        for (Map<String, Object> change : NodeAnswers.await(now.query(tasks::next))) {
          change.put("event", "task");
          events.add(change);
        }
      } while (!tasks.isCaughtUp() && events.size() < TASKS_MAX);
      pollFleet(events);
    } catch (RuntimeException e) {
      // The store is down, or the node restarts.
    }
    return events;
  }

  /** Returns an event without further fields. */
  public static Row event(String kind) {
    String now = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
    return Documents.of("event").with("event", kind).with("time", now);
  }

  private void pollFleet(List<Map<String, Object>> events) {
    ApiAnswer answer = calls.call("overview", Map.of());
    if (!answer.isError()) {
      Overview overview = JsonRecords.read(Overview.class, answer.document());
      stateByMachine = diffStates(overview.nodes(), events);
      problemById = diffProblems(overview.problems(), events);
    }
  }

  private Map<Machine, String> diffStates(List<NodeRow> nodes, List<Map<String, Object>> events) {
    Map<Machine, String> now = new LinkedHashMap<>();
    for (NodeRow node : nodes) {
      Machine machine = new Machine(node.node(), node.key());
      now.put(machine, node.state());
      if (!node.state().equals(stateByMachine.get(machine))) {
        Row event = event("machine").with("node", node.node()).with("state", node.state());
        events.add(
            event
                .with("reason", node.reason())
                .with("before", Optional.ofNullable(stateByMachine.get(machine))));
      }
    }
    Set<String> names = nodes.stream().map(NodeRow::node).collect(Collectors.toSet());
    stateByMachine.forEach((machine, before) -> {
      if (!names.contains(machine.node())) {
        Row event = event("machine").with("node", machine.node()).with("state", "removed");
        events.add(event.with("before", before));
      }
    });
    return now;
  }

  /**
   * Adds events for problems that began or ended, and returns the current problems. A problem of
   * several machines is tracked separately for each.
   */
  private Map<String, NodeProblem> diffProblems(
      List<ProblemRow> rows, List<Map<String, Object>> events) {
    Map<String, NodeProblem> now = new LinkedHashMap<>();
    for (ProblemRow row : rows) {
      for (String node : row.nodes()) {
        now.putIfAbsent(row.code() + "/" + node + "/" + row.about(), new NodeProblem(node, row));
      }
    }
    Stream.concat(
            eventsForDifference(problemById, now, "problem-ended"),
            eventsForDifference(now, problemById, "problem-began"))
        .forEach(events::add);
    return now;
  }

  private static Stream<Row> eventsForDifference(
      Map<String, NodeProblem> source, Map<String, NodeProblem> other, String kind) {
    return source.keySet().stream()
        .filter(id -> !other.containsKey(id))
        .map(id -> withProblem(event(kind), id, source.get(id)));
  }

  private static Row withProblem(Row event, String id, NodeProblem affected) {
    ProblemRow row = affected.problem();
    return event
        .with("id", id)
        .with("node", affected.node())
        .with("code", row.code())
        .with("about", row.about())
        .with("state", row.state())
        .with("who", row.who())
        .with("since", row.since())
        .with("what", row.what())
        .with("why", row.why())
        .with("next", row.next())
        .with("command", row.command());
  }
}
