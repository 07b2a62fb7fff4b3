package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.health.Card;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCards;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.ActionHelp;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.remedy.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Answers {@code task.actions}: what a node can do, with an example to copy for each action. Called
 * on the node's thread.
 */
final class ActionDocuments {
  /** Text that needs no quotes in a shell. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

  private final SwarmNode node;
  private final KnownActions own;

  ActionDocuments(SwarmNode node, KnownActions own) {
    this.node = node;
    this.own = own;
  }

  ApiAnswer of(Author author) {
    boolean self = author.equals(node.self());
    String name = node.nameOf(author);
    Optional<Card> card = node.card(author);
    if (!self && node.roster().open()) {
      return ApiAnswer.error(
          Exit.FAILED,
          name + " runs only its own tasks: this swarm is open",
          "close it: echofield swarm create NAME");
    } else if (!self && card.isEmpty()) {
      return ApiAnswer.error(
          Exit.FAILED,
          name + " has not reported its actions: it was never reachable, or runs an older version",
          "type on " + name + ": echofield task actions");
    }
    ActionCatalog catalog = self ? own.catalog() : ActionCards.catalog(card.orElseThrow());
    List<Map<String, Object>> actions =
        catalog.actions().stream()
            .filter(action -> !action.ownRulesOnly())
            .map(action -> row(action, catalog.isOrder(action.name()), self ? "" : " --on " + name))
            .toList();
    return Documents.of("task.actions")
        .with("node", name)
        .withSaid("remediation", card.map(Card::remediation).orElse(""))
        .with("complete", self ? own.complete() : !card.orElseThrow().partial())
        .with("actions", actions)
        .ok();
  }

  private static Map<String, Object> row(Action action, boolean order, String on) {

    List<Object> parameters = new ArrayList<>();
    StringBuilder example = new StringBuilder("echofield task add " + action.name() + on);
    for (Parameter parameter : action.variable()) {
      parameters.add(
          new Row()
              .with("name", parameter.name())
              .with("allowed", parameter.kind().allowed())
              .with("needed", parameter.defaultValue().isEmpty())
              .with("default", parameter.defaultValue())
              .with("help", ActionHelp.of(parameter)));
      example.append(" --param ").append(parameter.name()).append('=').append(sample(parameter));
    }
    return new Row()
        .with("action", action.name().text())
        .with("help", ActionHelp.of(action))
        .with("operators", action.risk().needsOperator())
        .with("order", order)
        .with("parameters", parameters)
        .with("example", example.toString());
  }

  /** Returns an example value that needs no quotes. */
  private static String sample(Parameter parameter) {
    return parameter
        .defaultValue()
        .or(() -> Optional.of(parameter.kind().sample()))
        .filter(value -> PLAIN.matcher(value).matches())
        .orElse("VALUE");
  }
}
