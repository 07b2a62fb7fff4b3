package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.app.membership.answers.MemberList;
import io.echofield.swarmkit.app.membership.answers.MemberList.MemberRow;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.WhyFormatter;
import io.echofield.swarmkit.tools.show.WhyFormatter.WhyNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield why node NODE [-o json]",
    description = {
      "Explains the state of a machine: reason, since when, and next step.",
      "It shows what this node knows. \"peer\" is an alias of this command."
    },
    footer = "  echofield why node van-2")
public class WhyNodeCommand extends Subcommand {
  @Parameters(paramLabel = "NODE", description = "a name from node list")
  private String node;

  @Override
  public Integer call() {
    return explain(this, node);
  }

  static int explain(Subcommand command, String node) {
    Globals globals = command.globals;
    try (AgentCalls agent = globals.agent()) {
      // Fails if no node or several nodes have this name.
      AgentRequest show = command.request("health.show").with("node", node);
      NodeHealth health = show.withProgress("asking").sendChecked(agent).as(NodeHealth.class);
      AnswerFields overview = command.request("overview").withProgress("asking").sendChecked(agent);
      boolean closed = overview.as(Overview.Configured.class).title().isPresent();
      String removal = (closed ? "swarm remove " : "node forget ") + ShellWord.of(node);
      boolean lost = closed && NodeRow.isGone(health.state());
      String step = lost && isOnlyAuthority(agent, health.node()) ? "swarm recover FILE" : removal;
      String removalCommand = "echofield " + step + AgentChoice.nodeOptions(globals);
      WhyNode why = combine(node, health, overview.as(Overview.class).nodes(), removalCommand);
      // Pass the problems through unchanged, including fields unknown to this version.
      List<Map<String, Object>> problems =
          overview.docs("problems").stream()
              .filter(problem -> problem.as(ProblemRow.class).nodes().contains(why.node()))
              .map(AnswerFields::fields)
              .toList();
      ApiAnswer answer = Documents.of("why.node", why).with("problems", problems).ok();
      return command.print(answer, "problems", WhyFormatter::node);
    }
  }

  /** Whether the named member is the only authority, so that no other member can remove it. */
  private static boolean isOnlyAuthority(AgentCalls agent, String name) {
    return AnswerFields.of(agent, "swarm.members").as(MemberList.class).members().stream()
        .filter(MemberRow::authority)
        .map(MemberRow::node)
        .toList()
        .equals(List.of(name));
  }

  /**
   * Combines a node's health with its row in the overview.
   *
   * @param nameOrKey the node's name or key, as the user gave it
   */
  private static WhyNode combine(
      String nameOrKey, NodeHealth health, List<NodeRow> nodes, String removalCommand) {
    NodeRow row =
        nodes.stream()
            .filter(one -> List.of(one.node(), one.key()).contains(nameOrKey))
            .findFirst()
            .orElseGet(() -> JsonRecords.read(NodeRow.class, Map.of()));
    return new WhyNode(
        row.node().isEmpty() ? health.node() : row.node(),
        health.state(),
        health.reason().orElse(""),
        row.since(),
        row.ageS(),
        row.link(),
        row.via(),
        row.absence().awayUntil(),
        row.absence().lateSince(),
        row.absence().comesAndGoes(),
        row.isGone() ? row.link().map(link -> reachableOn(link, nodes)) : Optional.empty(),
        row.self(),
        row.profile().accepts(),
        row.profile().needs(),
        List.of(),
        NodeRow.isGone(health.state()) ? Optional.of(removalCommand) : Optional.empty());
  }

  /** Returns the other nodes that are reachable on a link. */
  private static List<String> reachableOn(String link, List<NodeRow> nodes) {
    return nodes.stream()
        .filter(one -> !one.self() && !one.isGone() && one.link().equals(Optional.of(link)))
        .map(NodeRow::node)
        .toList();
  }

  /** An alias of this command. */
  @Command(
      customSynopsis = "echofield why peer NODE [-o json]",
      footer = "  echofield why peer van-2")
  public static final class Peer extends WhyNodeCommand {}
}
