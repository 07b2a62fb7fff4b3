package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.api.task.TaskCounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of {@code overview}.
 *
 * @param counts the number of machines in each state
 * @param needs the number of problems that need attention
 * @param nodes all machines, including this node, sorted by name
 * @param tasks the task counts; absent while the node is still reading its tasks
 * @param owed the same as {@code pending}, under the older name that all versions send
 */
public record Overview(
    String node,
    String key,
    String swarm,
    boolean open,
    String version,
    boolean running,
    String time,
    Headline headline,
    Map<String, Long> counts,
    long needs,
    List<ProblemRow> problems,
    Optional<Presence.Away> away,
    List<NodeRow> nodes,
    List<LinkRow> links,
    Optional<TaskCounts> tasks,
    long owed,
    long pending,
    Senders senders) {

  /**
   * The one-line summary of the swarm's state, with a short form for narrow screens.
   *
   * @param needs a phrase with the number of problems that need attention; empty if there are none
   */
  public record Headline(
      String code, String needs, String text, String shortNeeds, String shortText) {}

  /**
   * Fields that the agent adds from its settings: the maximum age of the data, and the title of a
   * closed swarm.
   */
  public record Configured(long intervalS, long maxAgeS, Optional<String> title) {}
}
