package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.ActionHelp;
import io.echofield.swarmkit.remedy.ActionProfiles;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.remedy.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Answers {@code task.actions}: what a node can do, with an example to copy for each action. Called
 * on the driver thread.
 */
final class ActionDocuments {
  /** Text that needs no quotes in a shell. */
  private static final Pattern SHELL_SAFE = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

  private final SwarmNode node;
  private final KnownActions ownActions;
  private final OrderCommands commands;

  ActionDocuments(SwarmNode node, KnownActions ownActions, OrderCommands commands) {
    this.node = node;
    this.ownActions = ownActions;
    this.commands = commands;
  }

  ActionList of(Author author) {
    boolean self = author.equals(node.self());
    String name = node.nameOf(author);
    Optional<NodeProfile> profile = node.profile(author);
    if (!self && node.roster().isOpen()) {
      throw new CallRefusal(
          Exit.FAILED,
          name + " runs only its own tasks: this swarm is open",
          "close it: echofield swarm create NAME");
    } else if (!self && profile.isEmpty()) {
      throw new CallRefusal(
          Exit.FAILED,
          name + " has not reported its actions yet",
          "type on " + name + ": echofield task actions");
    }
    ActionCatalog catalog =
        self ? ownActions.catalog() : ActionProfiles.catalog(profile.orElseThrow());
    List<ActionList.ActionRow> actions =
        catalog.actions().stream()
            .filter(action -> !action.ownRulesOnly())
            .map(action -> row(action, catalog.isOrder(action.name()), self ? "" : " --on " + name))
            .toList();
    boolean complete = self ? ownActions.complete() : !profile.orElseThrow().partial();
    return new ActionList(
        name,
        profile.map(NodeProfile::remediation).flatMap(Documents::unlessEmpty),
        complete,
        actions);
  }

  private ActionList.ActionRow row(Action action, boolean order, String targetOption) {
    List<ActionList.ParameterRow> parameters = new ArrayList<>();
    StringBuilder example = new StringBuilder("echofield task add " + action.name() + targetOption);
    for (Parameter parameter : action.variable()) {
      Optional<String> defaultValue = parameter.defaultValue();
      parameters.add(
          new ActionList.ParameterRow(
              parameter.name(),
              parameter.kind().allowed(),
              defaultValue.isEmpty(),
              defaultValue,
              ActionHelp.of(parameter)));
      example.append(" --param ").append(parameter.name()).append('=').append(sample(parameter));
    }
    String help = ActionHelp.of(action);
    Optional<String> special = targetOption.isEmpty() ? Optional.empty() : commands.example(action);
    String command = special.map(line -> line + targetOption).orElseGet(example::toString);
    return new ActionList.ActionRow(
        action.name().text(), help, action.risk().needsOperator(), order, parameters, command);
  }

  /** Returns an example value that needs no quotes. */
  private static String sample(Parameter parameter) {
    return parameter
        .defaultValue()
        .or(() -> Optional.of(parameter.kind().sample()))
        .filter(value -> SHELL_SAFE.matcher(value).matches())
        .orElse("VALUE");
  }
}
