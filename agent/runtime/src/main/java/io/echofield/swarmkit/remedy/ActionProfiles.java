package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.health.NodeProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts actions to and from the {@link NodeProfile} in which a node describes itself to its
 * peers. Has no side effects.
 */
public final class ActionProfiles {
  /** Placeholder handler name for an action of another node. */
  private static final String REMOTE_HANDLER = "";

  private ActionProfiles() {}

  /**
   * Returns the actions that other members may request from this node. {@link SafetyGate} applies
   * the same rule.
   */
  public static List<NodeProfile.Action> toProfile(ActionCatalog catalog, FromMembers fromMembers) {
    List<NodeProfile.Action> advertised = new ArrayList<>();
    for (Action action : catalog.actions()) {
      if (!action.ownRulesOnly()) {
        advertised.add(
            new NodeProfile.Action(
                action.name(),
                ActionHelp.of(action),
                action.variable().stream().map(ActionProfiles::toProfile).toList(),
                !fromMembers.allows(action.risk()),
                catalog.isOrder(action.name())));
      }
    }
    return advertised;
  }

  /**
   * Returns a catalog of another node's actions, to check a task for that node before it is sent.
   */
  public static ActionCatalog catalog(NodeProfile profile) {
    List<Action> actions = new ArrayList<>();
    List<Action> orders = new ArrayList<>();
    for (NodeProfile.Action action : profile.actions()) {
      List<Parameter> parameters =
          action.parameters().stream().map(ActionProfiles::fromProfile).toList();
      RiskClass risk = action.operatorsOnly() ? RiskClass.R2 : RiskClass.R0;
      (action.order() ? orders : actions)
          .add(
              new Action(action.name(), REMOTE_HANDLER, risk, new TreeMap<>(), parameters)
                  .withHelp(action.help()));
    }
    Orders advertised = new Orders(false, orders, new TreeMap<>());
    return new ActionCatalog(actions, () -> advertised);
  }

  private static NodeProfile.Parameter toProfile(Parameter parameter) {
    return switch (parameter.kind()) {
      case Parameter.Text(var bytesMax) -> toProfile(parameter, NodeProfile.Kind.TEXT, 0, bytesMax);
      case Parameter.WholeNumber(var min, var max) ->
          toProfile(parameter, NodeProfile.Kind.NUMBER, min, max);
      case Parameter.Span(var minMillis, var maxMillis) ->
          toProfile(parameter, NodeProfile.Kind.TIME, minMillis, maxMillis);
      case Parameter.Truth _ -> toProfile(parameter, NodeProfile.Kind.TRUTH, 0, 0);
      case Parameter.OneOf _ -> toProfile(parameter, NodeProfile.Kind.CHOICE, 0, 0);
      case Parameter.Argument(var bytesMax) ->
          toProfile(parameter, NodeProfile.Kind.ARGUMENT, 0, bytesMax);
      case Parameter.Below(var bytesMax) ->
          toProfile(parameter, NodeProfile.Kind.PATH, 0, bytesMax);
      case Parameter.Anything _ -> toProfile(parameter, NodeProfile.Kind.OTHER, 0, 0);
    };
  }

  private static NodeProfile.Parameter toProfile(
      Parameter parameter, NodeProfile.Kind kind, long min, long max) {
    List<String> choices =
        parameter.kind() instanceof Parameter.OneOf(var words) ? words : List.of();
    return new NodeProfile.Parameter(
        parameter.name(),
        kind,
        min,
        max,
        choices,
        parameter.defaultValue(),
        ActionHelp.of(parameter));
  }

  private static Parameter fromProfile(NodeProfile.Parameter advertised) {
    Parameter.Kind kind = kind(advertised);
    // If the advertised default fails local validation, allow any value: the other node accepts
    // that default.
    Optional<String> defaultValue = advertised.defaultValue();
    boolean valid = defaultValue.flatMap(kind::fault).isEmpty();
    return new Parameter(
        advertised.name(),
        valid ? kind : new Parameter.Anything(),
        defaultValue,
        advertised.help());
  }

  private static Parameter.Kind kind(NodeProfile.Parameter advertised) {
    int bytes = Math.clamp(advertised.max(), 1, Integer.MAX_VALUE);
    return switch (advertised.kind()) {
      case TEXT -> new Parameter.Text(bytes);
      case NUMBER -> new Parameter.WholeNumber(advertised.min(), advertised.max());
      case TIME -> new Parameter.Span(advertised.min(), advertised.max());
      case TRUTH -> new Parameter.Truth();
      case CHOICE -> new Parameter.OneOf(advertised.choices());
      case ARGUMENT -> new Parameter.Argument(bytes);
      case PATH -> new Parameter.Below(bytes);
      case OTHER -> new Parameter.Anything();
    };
  }
}
