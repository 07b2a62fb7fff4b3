package io.echofield.swarmkit.api;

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
import java.util.LinkedHashMap;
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
    Map<String, Object> document = Documents.of("task.actions");
    document.put("node", name);
    card.map(Card::remediation)
        .filter(mode -> !mode.isEmpty())
        .ifPresent(mode -> document.put("remediation", mode));
    document.put("complete", self ? own.complete() : !card.orElseThrow().partial());
    document.put(
        "actions",
        catalog.actions().stream()
            .filter(action -> !action.ownRulesOnly())
            .map(action -> row(action, catalog.isOrder(action.name()), self ? "" : " --on " + name))
            .toList());
    return new ApiAnswer(Exit.OK, document);
  }

  private static Map<String, Object> row(Action action, boolean order, String on) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("action", action.name().text());
    row.put("help", ActionHelp.of(action));
    row.put("operators", action.risk().needsOperator());
    row.put("order", order);
    List<Object> parameters = new ArrayList<>();
    StringBuilder example = new StringBuilder("echofield task add " + action.name() + on);
    for (Parameter parameter : action.variable()) {
      Map<String, Object> one = new LinkedHashMap<>();
      one.put("name", parameter.name());
      one.put("allowed", parameter.kind().allowed());
      one.put("needed", parameter.defaultValue().isEmpty());
      parameter.defaultValue().ifPresent(value -> one.put("default", value));
      one.put("help", ActionHelp.of(parameter));
      parameters.add(one);
      example.append(" --param ").append(parameter.name()).append('=').append(sample(parameter));
    }
    row.put("parameters", parameters);
    row.put("example", example.toString());
    return row;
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
