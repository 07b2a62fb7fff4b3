package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Lists;
import io.echofield.swarmkit.tools.show.WhyFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield why node NODE [-o json]",
    description = {
      "Explains the state of a machine: reason, since when, and next step.",
      "It shows what this node knows. \"peer\" is another name of the same command."
    },
    footer = "  echofield why node van-2")
public class WhyNodeCommand extends Subcommand {
  /** Fields to copy from the node's row in the overview. */
  private static final List<String> OF_ROW =
      List.of(
          "since", "since_s", "age_s", "link", "via", "away_until", "late_since", "comes_and_goes");

  @Parameters(paramLabel = "NODE", description = "a name from node list")
  private String node;

  @Override
  public Integer call() {
    return explain(globals, node);
  }

  static int explain(Globals globals, String node) {
    try (AgentCalls agent = globals.agent()) {
      // Fails if no node or several nodes have this name.
      AnswerFields health =
          AnswerPrinter.check(
              ProgressDisplay.call(globals, agent, "health.show", Map.of("node", node), "asking"));
      AnswerFields overview =
          AnswerPrinter.check(ProgressDisplay.call(globals, agent, "overview", Map.of(), "asking"));
      Map<String, Object> document = document(node, health, overview);
      if (Lists.isGone(new AnswerFields(document))) {
        boolean closed = overview.fields().containsKey("title");
        document.put(
            "forget",
            (closed ? "echofield swarm remove " : "echofield node forget ")
                + ShellWord.of(node)
                + AgentChoice.nodeOptions(globals));
      }
      ApiAnswer answer = new ApiAnswer(Exit.OK, document);
      return AnswerPrinter.print(globals, answer, "problems", WhyFormatter::node);
    }
  }

  /**
   * Combines a node's health with its row and problems in the overview.
   *
   * @param typed its name or key
   */
  static Map<String, Object> document(String typed, AnswerFields health, AnswerFields overview) {
    Optional<AnswerFields> row =
        overview.docs("nodes").stream()
            .filter(one -> List.of(one.text("node"), one.text("key")).contains(typed))
            .findFirst();
    String name = row.map(known -> known.text("node")).orElse(health.text("node"));
    Map<String, Object> document = AnswerPrinter.document("why.node");
    document.put("node", name);
    document.put("state", health.text("state"));
    document.put("reason", health.text("reason"));
    row.ifPresent(
        known ->
            OF_ROW.stream()
                .filter(known::has)
                .forEach(field -> document.put(field, known.fields().get(field))));
    row.filter(known -> Lists.isGone(known) && known.has("link"))
        .ifPresent(known -> document.put("heard_there", reachableOn(known.text("link"), overview)));
    document.put("self", row.filter(known -> known.flag("self")).isPresent());
    document.put(
        "problems",
        overview.docs("problems").stream()
            .filter(problem -> problem.texts("nodes").contains(name))
            .map(AnswerFields::fields)
            .toList());
    return document;
  }

  /** Returns the other nodes that are reachable on a link. */
  private static List<String> reachableOn(String link, AnswerFields overview) {
    return overview.docs("nodes").stream()
        .filter(one -> !one.flag("self") && !Lists.isGone(one) && one.text("link").equals(link))
        .map(one -> one.text("node"))
        .toList();
  }

  /** An alias of this command. */
  @Command(
      customSynopsis = "echofield why peer NODE [-o json]",
      footer = "  echofield why peer van-2")
  public static final class Peer extends WhyNodeCommand {}
}
