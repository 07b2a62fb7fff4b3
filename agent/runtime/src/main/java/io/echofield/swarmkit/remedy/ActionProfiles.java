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
  private static final String ELSEWHERE = "";

  private ActionProfiles() {}

  /**
   * Returns the actions that other members may request from this node. {@link SafetyGate} applies
   * the same rule.
   */
  public static List<NodeProfile.Action> told(ActionCatalog catalog, FromMembers fromMembers) {
    List<NodeProfile.Action> told = new ArrayList<>();
    for (Action action : catalog.actions()) {
      if (!action.ownRulesOnly()) {
        told.add(
            new NodeProfile.Action(
                action.name(),
                ActionHelp.of(action),
                action.variable().stream().map(ActionProfiles::told).toList(),
                !fromMembers.allows(action.risk()),
                catalog.isOrder(action.name())));
      }
    }
    return told;
  }

  /**
   * Returns a catalog of another node's actions, to check a task for that node before it is sent.
   */
  public static ActionCatalog catalog(NodeProfile profile) {
    List<Action> actions = new ArrayList<>();
    List<Action> orders = new ArrayList<>();
    for (NodeProfile.Action action : profile.actions()) {
      List<Parameter> parameters =
          action.parameters().stream().map(ActionProfiles::parameter).toList();
      RiskClass risk = action.operatorsOnly() ? RiskClass.R2 : RiskClass.R0;
      (action.order() ? orders : actions)
          .add(
              new Action(action.name(), ELSEWHERE, risk, new TreeMap<>(), parameters)
                  .withHelp(action.help()));
    }
    Orders told = new Orders(false, orders, new TreeMap<>());
    return new ActionCatalog(actions, () -> told);
  }

  private static NodeProfile.Parameter told(Parameter parameter) {
    Parameter.Kind kind = parameter.kind();
    NodeProfile.Kind word = NodeProfile.Kind.OTHER;
    long min = 0;
    long max = 0;
    List<String> choices = List.of();
    if (kind instanceof Parameter.Text text) {
      word = NodeProfile.Kind.TEXT;
      max = text.bytesMax();
    } else if (kind instanceof Parameter.WholeNumber number) {
      word = NodeProfile.Kind.NUMBER;
      min = number.min();
      max = number.max();
    } else if (kind instanceof Parameter.Span span) {
      word = NodeProfile.Kind.TIME;
      min = span.minMillis();
      max = span.maxMillis();
    } else if (kind instanceof Parameter.Truth) {
      word = NodeProfile.Kind.TRUTH;
    } else if (kind instanceof Parameter.OneOf one) {
      word = NodeProfile.Kind.CHOICE;
      choices = one.words();
    } else if (kind instanceof Parameter.Argument argument) {
      word = NodeProfile.Kind.ARGUMENT;
      max = argument.bytesMax();
    } else if (kind instanceof Parameter.Below below) {
      word = NodeProfile.Kind.PATH;
      max = below.bytesMax();
    }
    return new NodeProfile.Parameter(
        parameter.name(),
        word,
        min,
        max,
        choices,
        parameter.defaultValue(),
        ActionHelp.of(parameter));
  }

  private static Parameter parameter(NodeProfile.Parameter told) {
    Parameter.Kind kind = kind(told);
    // A default that seems illegal here is still legal on the other node, so allow any value then.
    Optional<String> usual = told.defaultValue();
    boolean good = usual.flatMap(kind::fault).isEmpty();
    return new Parameter(told.name(), good ? kind : new Parameter.Anything(), usual, told.help());
  }

  private static Parameter.Kind kind(NodeProfile.Parameter told) {
    int bytes = (int) Math.max(1, Math.min(Integer.MAX_VALUE, told.max()));
    return switch (told.kind()) {
      case TEXT -> new Parameter.Text(bytes);
      case NUMBER -> new Parameter.WholeNumber(told.min(), told.max());
      case TIME -> new Parameter.Span(told.min(), told.max());
      case TRUTH -> new Parameter.Truth();
      case CHOICE -> new Parameter.OneOf(told.choices());
      case ARGUMENT -> new Parameter.Argument(bytes);
      case PATH -> new Parameter.Below(bytes);
      case OTHER -> new Parameter.Anything();
    };
  }
}
