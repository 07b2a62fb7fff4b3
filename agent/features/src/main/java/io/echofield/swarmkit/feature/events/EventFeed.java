package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.Row;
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
 * Finds the events for one program: a task changed, a machine's state changed, a problem began or
 * ended. One thread.
 *
 * <p>It compares with what that program was told last. So a slow program fills no queue and delays
 * no other, and without a program nothing is computed.
 */
public final class EventFeed {
  /** How often to call {@link #next}. */
  public static final long LOOK_MILLIS = 500;

  /** Further changes of tasks come with the next call. */
  private static final int TASKS_MAX = 5_000;

  private static final List<String> OF_PROBLEM =
      List.of("code", "about", "state", "who", "since", "what", "why", "next", "command");

  private final AgentCalls calls;
  private final Supplier<NodeDriver> driver;
  private final TaskChanges tasks;
  private NodeDriver followed;
  private Map<List<Object>, Object> states = Map.of();
  private Map<Object, Row> problems = Map.of();

  /**
   * Reports what happens from now on.
   *
   * @param driver of the node that runs now
   */
  public EventFeed(AgentCalls calls, Supplier<NodeDriver> driver) {
    this.calls = calls;
    this.driver = driver;
    // First, because a call waits while the node changes its swarm.
    lookAtFleet(new ArrayList<>());
    this.followed = driver.get();
    this.tasks = NodeAnswers.await(followed.query(TaskChanges::new));
  }

  /**
   * Returns the events since the last call. What the node cannot tell now comes with a later one.
   */
  public List<Map<String, Object>> next() {
    List<Map<String, Object>> events = new ArrayList<>();
    try {
      NodeDriver now = driver.get();
      if (now != followed) {
        boolean unused = NodeAnswers.await(now.query(tasks::restarted));
        followed = now;
      }
      do {
        for (Map<String, Object> change : NodeAnswers.await(now.query(tasks::next))) {
          change.put("event", "task");
          events.add(change);
        }
      } while (!tasks.isCurrent() && events.size() < TASKS_MAX);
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
    ApiAnswer overview = calls.call("overview", Map.of());
    if (!overview.isError()) {
      states = states(overview.rows("nodes"), events);
      problems = problems(overview.rows("problems"), events);
    }
  }

  private Map<List<Object>, Object> states(
      List<Map<String, Object>> nodes, List<Map<String, Object>> events) {
    Map<List<Object>, Object> now = new LinkedHashMap<>();
    for (Map<String, Object> node : nodes) {
      List<Object> key = List.of(node.get("node"), node.get("key"));
      now.put(key, node.get("state"));
      if (!node.get("state").equals(states.get(key))) {
        Row event = copy(node, List.of("node", "state", "reason"), event("machine"));
        events.add(event.with("before", Optional.ofNullable(states.get(key))));
      }
    }
    Set<Object> names = now.keySet().stream().map(key -> key.get(0)).collect(Collectors.toSet());
    states.forEach(
        (key, before) -> {
          if (!names.contains(key.get(0))) {
            events.add(
                event("machine")
                    .with("node", key.get(0))
                    .with("state", "removed")
                    .with("before", before));
          }
        });
    return now;
  }

  /** A problem of several machines counts for each: they begin and end one by one. */
  private Map<Object, Row> problems(
      List<Map<String, Object>> rows, List<Map<String, Object>> events) {
    Map<Object, Row> now = new LinkedHashMap<>();
    for (Map<String, Object> row : rows) {
      for (Object node : (List<?>) row.get("nodes")) {
        String id = row.get("code") + "/" + node + "/" + row.get("about");
        now.putIfAbsent(id, copy(row, OF_PROBLEM, new Row().with("id", id).with("node", node)));
      }
    }
    Stream.concat(missing(problems, now, "problem-ended"), missing(now, problems, "problem-began"))
        .forEach(events::add);
    return now;
  }

  private static Stream<Row> missing(Map<Object, Row> of, Map<Object, Row> in, String kind) {
    return of.values().stream()
        .filter(problem -> !in.containsKey(problem.get("id")))
        .map(problem -> copy(problem, List.copyOf(problem.keySet()), event(kind)));
  }

  private static Row copy(Map<String, Object> from, List<String> fields, Row to) {
    fields.forEach(name -> to.with(name, Optional.ofNullable(from.get(name))));
    return to;
  }
}
