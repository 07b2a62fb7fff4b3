package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.node.Acknowledged;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.HasCommands;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.membership.calls.OwnerAdvice;
import io.echofield.swarmkit.app.membership.calls.SoleDuties;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.node.ReadingLimits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds information from the agent and its features to the core's API answers. */
final class AnswerAdditions {
  /** The fields of an answer that contain suggested commands. */
  private record Commands(Optional<String> undo, List<HasCommands> problems) {}

  private AnswerAdditions() {}

  /** Adds fields to a document that was generated from the record {@code core}. */
  static void add(NodeHost agent, AgentNode node, Record core, Row document) {
    agentFields(node, core).ifPresent(document::with);
    document.putAll(node.features().extraFields(core));
    Optional<Commands> suggested = commands(core, " -n " + agent.name());
    if (suggested.isPresent() && agent.isOneOfSeveral()) {
      document.with(suggested.get());
    }
  }

  private static Optional<Record> agentFields(AgentNode node, Record core) {
    Settings settings = node.settings();
    Optional<String> title = node.closedSwarm().map(swarm -> swarm.title());
    return switch (core) {
      case NodeStatus status -> {
        List<NodeStatus.Suggestion> steps =
            Stream.concat(OwnerAdvice.of(node).stream(), node.features().suggestions()).toList();
        yield Optional.of(
            new NodeStatus.Standing(
                title.isPresent(),
                title,
                steps,
                title.isPresent()
                    ? Optional.of(SoleDuties.of(node, status.senders()))
                    : Optional.empty()));
      }
      case Overview _ -> {
        long interval = Math.max(1, settings.syncIntervalMillis() / 1_000);
        yield Optional.of(
            new Overview.Configured(interval, settings.maxAgeMillis() / 1_000, title));
      }
      // A peer's health uses a different record type.
      case NodeHealth own ->
          own.measured().map(readings -> ReadingLimits.addTo(readings, settings.checks()));
      default -> Optional.empty();
    };
  }

  /** Returns an answer's suggested commands, with options appended that select this node. */
  private static Optional<Commands> commands(Record core, String options) {
    Optional<String> undo = Optional.empty();
    List<? extends HasCommands> problems;
    switch (core) {
      case NodeStatus status -> problems = status.problems();
      case Overview overview -> problems = overview.problems();
      case Acknowledged ack -> {
        undo = ack.undo().map(command -> command + options);
        problems = ack.problems();
      }
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(
        new Commands(undo, problems.stream().map(row -> row.withOptions(options)).toList()));
  }
}
