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
  public static final long LOOK_MILLIS = 500;

  /** Number of task changes after which a call returns. The rest follow in the next call. */
  private static final int TASKS_MAX = 5_000;

  /** A machine's identity. */
  private record Machine(String node, String key) {}

  /** A problem and one machine that it affects. */
  private record Affected(String node, ProblemRow problem) {}

  private final AgentCalls calls;
  private final Supplier<NodeDriver> driver;
  private final TaskChanges tasks;
  private NodeDriver followed;
  private Map<Machine, String> states = Map.of();
  private Map<String, Affected> problems = Map.of();

  /**
   * Creates a feed that reports events from now on.
   *
   * @param driver supplies the driver of the current node
   */
  public EventFeed(AgentCalls calls, Supplier<NodeDriver> driver) {
    this.calls = calls;
    this.driver = driver;
    // Poll before getting the driver, because a call blocks while the node changes its swarm.
    lookAtFleet(new ArrayList<>());
    this.followed = driver.get();
    this.tasks = NodeAnswers.await(followed.query(TaskChanges::new));
  }

  /**
   * Returns the events since the last call. If the node is unavailable, a later call returns them.
   */
  public List<Map<String, Object>> next() {
    List<Map<String, Object>> events = new ArrayList<>();
    try {
      NodeDriver now = driver.get();
      if (now != followed) {
        boolean unused = NodeAnswers.await(now.query(tasks::onRestart));
        followed = now;
      }
      do {
        for (Map<String, Object> change : NodeAnswers.await(now.query(tasks::next))) {
          change.put("event", "task");
          events.add(change);
        }
      } while (!tasks.isCaughtUp() && events.size() < TASKS_MAX);
      lookAtFleet(events);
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

  private void lookAtFleet(List<Map<String, Object>> events) {
    ApiAnswer answer = calls.call("overview", Map.of());
    if (!answer.isError()) {
      Overview overview = JsonRecords.read(Overview.class, answer.document());
      states = states(overview.nodes(), events);
      problems = problems(overview.problems(), events);
    }
  }

  private Map<Machine, String> states(List<NodeRow> nodes, List<Map<String, Object>> events) {
    Map<Machine, String> now = new LinkedHashMap<>();
    for (NodeRow node : nodes) {
      Machine machine = new Machine(node.node(), node.key());
      now.put(machine, node.state());
      if (!node.state().equals(states.get(machine))) {
        Row event = event("machine").with("node", node.node()).with("state", node.state());
        events.add(
            event
                .with("reason", node.reason())
                .with("before", Optional.ofNullable(states.get(machine))));
      }
    }
    Set<String> names = nodes.stream().map(NodeRow::node).collect(Collectors.toSet());
    states.forEach(
        (machine, before) -> {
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
  private Map<String, Affected> problems(List<ProblemRow> rows, List<Map<String, Object>> events) {
    Map<String, Affected> now = new LinkedHashMap<>();
    for (ProblemRow row : rows) {
      for (String node : row.nodes()) {
        now.putIfAbsent(row.code() + "/" + node + "/" + row.about(), new Affected(node, row));
      }
    }
    Stream.concat(missing(problems, now, "problem-ended"), missing(now, problems, "problem-began"))
        .forEach(events::add);
    return now;
  }

  private static Stream<Row> missing(
      Map<String, Affected> of, Map<String, Affected> in, String kind) {
    return of.keySet().stream()
        .filter(id -> !in.containsKey(id))
        .map(id -> with(event(kind), id, of.get(id)));
  }

  private static Row with(Row event, String id, Affected affected) {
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
