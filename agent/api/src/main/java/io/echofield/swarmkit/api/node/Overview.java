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
 * @param needs the number of problems that need a person
 * @param nodes all machines by name, this one among them
 * @param tasks missing while the node still reads its tasks
 * @param owed the released name of {@code pending}, which all versions send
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
   * The conclusion, also in a short form for narrow screens.
   *
   * @param needs how many things need a person; empty if none does
   */
  public record Headline(
      String code, String needs, String text, String shortNeeds, String shortText) {}

  /**
   * What an agent adds from its settings: how old the data may be, and the title of a closed swarm.
   */
  public record Configured(long intervalS, long maxAgeS, Optional<String> title) {}
}
