package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.host.DetailedCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes the result of an {@code mqtt} check from the running agent, because only that knows when
 * the last message arrived.
 */
final class AgentSensorCheck implements DetailedCheck {
  private final String name;
  private final RunningAgent agent;
  private final int timeoutMillis;

  AgentSensorCheck(String name, RunningAgent agent, int timeoutMillis) {
    this.name = name;
    this.agent = agent;
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    List<String> names =
        Stream.of("", "_up", "_starting", "_waits", "_pause").map(name::concat).toList();
    List<Reading> readings = new ArrayList<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    for (ReadingRow row : health().readingsAndDetails()) {
      if (names.contains(row.name())) {
        readings.add(
            new Reading(
                row.name(),
                row.milli(),
                HealthState.valueOf(row.state().toUpperCase(Locale.ROOT)),
                row.unit()));
        row.reason().ifPresent(reason -> reasons.put(row.name(), reason));
      }
    }
    if (readings.isEmpty()) {
      throw new CheckException(
          "the running agent has no result yet; if the check is new, type: echofield agent reload");
    }
    return new Findings(readings, List.of(), reasons);
  }

  private NodeHealth health() throws CheckException {
    try (AgentCalls calls = agent.calls(timeoutMillis)) {
      ApiAnswer answer = calls.call("health.show", Map.of());
      if (answer.isError()) {
        throw new CheckException("the running agent gave no readings; see echofield health show");
      }
      return AnswerFields.of(answer).as(NodeHealth.class);
    } catch (IOException e) {
      throw new CheckException("cannot ask the running agent: " + e.getMessage(), e);
    }
  }
}
