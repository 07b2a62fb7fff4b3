package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.wire.v1.Card;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Converts the profile in a beacon. It is only informational, so an invalid profile is ignored
 * without refusing the beacon. Has no side effects.
 */
public final class ProfileWire {
  /** Maximum size of a profile in a beacon. */
  public static final int BYTES_MAX = 2_048;

  /** Maximum size of a help text. */
  public static final int HELP_BYTES_MAX = 100;

  private static final int LABELS_MAX = 16;
  private static final int ACTIONS_MAX = 64;
  private static final int PARAMETERS_MAX = 16;
  private static final int WORD_BYTES_MAX = 32;

  /**
   * Matches an empty or HTTP(S) dashboard URL, so that browsers are never sent to any other kind of
   * address.
   */
  private static final Pattern DASHBOARD_URL = Pattern.compile("(https?://[!-~]{1,192})?");

  private ProfileWire() {}

  /**
   * Shortens a profile to fit into a beacon: removes help texts, starting with the last action,
   * then the facts about the machine, then actions.
   */
  public static NodeProfile shrinkToFit(NodeProfile profile) {
    NodeProfile fitting = profile;
    for (int i = profile.actions().size() - 1; i >= 0 && !fits(fitting); i--) {
      List<NodeProfile.Action> actions = new ArrayList<>(fitting.actions());
      actions.set(i, withoutHelp(actions.get(i)));
      fitting = withActions(fitting, actions, fitting.partial());
    }
    if (!fits(fitting)) {
      fitting = fitting.withMachine(NodeProfile.Machine.UNKNOWN);
    }
    while (!fitting.actions().isEmpty()
        && (!fits(fitting) || fitting.actions().size() > ACTIONS_MAX)) {
      List<NodeProfile.Action> actions = fitting.actions();
      fitting = withActions(fitting, actions.subList(0, actions.size() - 1), true);
    }
    return fits(fitting)
        ? fitting
        : new NodeProfile(
            new TreeMap<>(), fitting.remediation(), fitting.dashboardUrl(), List.of(), true);
  }

  private static boolean fits(NodeProfile profile) {
    return toProto(profile).getSerializedSize() <= BYTES_MAX;
  }

  private static NodeProfile withActions(
      NodeProfile profile, List<NodeProfile.Action> actions, boolean partial) {
    return new NodeProfile(
        profile.labels(),
        profile.remediation(),
        profile.dashboardUrl(),
        actions,
        partial,
        profile.consent(),
        profile.machine());
  }

  private static NodeProfile.Action withoutHelp(NodeProfile.Action action) {
    List<NodeProfile.Parameter> parameters =
        action.parameters().stream()
            .map(p ->
                new NodeProfile.Parameter(
                    p.name(), p.kind(), p.min(), p.max(), p.choices(), p.defaultValue(), ""))
            .toList();
    return new NodeProfile.Action(
        action.name(), "", parameters, action.operatorsOnly(), action.order());
  }

  static Card toProto(NodeProfile profile) {
    Card.Builder proto =
        Card.newBuilder()
            .setRemediation(profile.remediation())
            .setPage(profile.dashboardUrl())
            .setPartial(profile.partial());
    profile
        .labels()
        .forEach((name, value) ->
            proto.addLabels(Card.Label.newBuilder().setName(name).setValue(value)));
    profile
        .consent()
        .ifPresent(consent ->
            proto.setConsent(
                Card.Consent.newBuilder()
                    .addAllAccepts(consent.accepts())
                    .addAllNeeds(consent.needs())));
    NodeProfile.Machine machine = profile.machine();
    if (!machine.equals(NodeProfile.Machine.UNKNOWN)) {
      proto.setMachine(
          Card.Machine.newBuilder()
              .setSystem(machine.system())
              .addAllAddresses(machine.addresses())
              .setStartSeconds((int) machine.startSeconds()));
    }
    for (NodeProfile.Action action : profile.actions()) {
      Card.Action.Builder one =
          Card.Action.newBuilder()
              .setName(action.name().text())
              .setHelp(action.help())
              .setOperators(action.operatorsOnly())
              .setOrder(action.order());
      action.parameters().forEach(parameter -> one.addParameters(toProto(parameter)));
      proto.addActions(one);
    }
    return proto.build();
  }

  private static Card.Parameter toProto(NodeProfile.Parameter parameter) {
    Card.Parameter.Builder proto =
        Card.Parameter.newBuilder()
            .setName(parameter.name())
            .setKind(toProto(parameter.kind()))
            .setMin(parameter.min())
            .setMax(parameter.max())
            .addAllChoices(parameter.choices())
            .setHelp(parameter.help());
    parameter.defaultValue().ifPresent(proto::setUsual);
    return proto.build();
  }

  /** Returns the profile; empty if it breaks a rule of the protocol. */
  static Optional<NodeProfile> fromProto(Card proto) {
    try {
      Limits.require(proto.getSerializedSize() <= BYTES_MAX, "card too long");
      return Optional.of(
          new NodeProfile(
              labels(proto.getLabelsList()),
              checkWord(proto.getRemediation()),
              checkDashboardUrl(proto.getPage()),
              actions(proto.getActionsList()),
              proto.getPartial(),
              proto.hasConsent() ? Optional.of(consent(proto.getConsent())) : Optional.empty(),
              machine(proto.getMachine())));
    } catch (InvalidBytes refusal) {
      return Optional.empty();
    }
  }

  private static NodeProfile.Machine machine(Card.Machine proto) throws InvalidBytes {
    checkLine(proto.getSystem() + String.join("", proto.getAddressesList()));
    return new NodeProfile.Machine(
        proto.getSystem(), proto.getAddressesList(), Limits.unsigned(proto.getStartSeconds()));
  }

  private static NodeProfile.Consent consent(Card.Consent proto) throws InvalidBytes {
    checkLine(String.join("", proto.getAcceptsList()) + String.join("", proto.getNeedsList()));
    return new NodeProfile.Consent(proto.getAcceptsList(), proto.getNeedsList());
  }

  private static SortedMap<String, String> labels(List<Card.Label> protos) throws InvalidBytes {
    Limits.checkCount(protos.size(), LABELS_MAX, "labels");
    SortedMap<String, String> labels = new TreeMap<>();
    for (Card.Label label : protos) {
      labels.put(checkLine(label.getName()), checkLine(label.getValue()));
    }
    return labels;
  }

  private static List<NodeProfile.Action> actions(List<Card.Action> protos) throws InvalidBytes {
    Limits.checkCount(protos.size(), ACTIONS_MAX, "actions");
    List<NodeProfile.Action> actions = new ArrayList<>(protos.size());
    String previousName = "";
    for (Card.Action proto : protos) {
      Limits.require(ActionName.isLegal(proto.getName()), "action name illegal");
      Limits.require(proto.getName().compareTo(previousName) > 0, "actions not in order");
      previousName = proto.getName();
      actions.add(
          new NodeProfile.Action(
              new ActionName(proto.getName()),
              checkLine(proto.getHelp()),
              parameters(proto.getParametersList()),
              proto.getOperators(),
              proto.getOrder()));
    }
    return actions;
  }

  private static List<NodeProfile.Parameter> parameters(List<Card.Parameter> protos)
      throws InvalidBytes {
    Limits.checkCount(protos.size(), PARAMETERS_MAX, "parameters");
    List<NodeProfile.Parameter> parameters = new ArrayList<>(protos.size());
    for (Card.Parameter proto : protos) {
      Limits.require(NodeProfile.Parameter.isLegalName(proto.getName()), "parameter name illegal");
      Limits.require(
          parameters.stream().noneMatch(other -> other.name().equals(proto.getName())),
          "duplicate parameter");
      parameters.add(
          new NodeProfile.Parameter(
              proto.getName(),
              EnumWire.find(proto.getKind(), NodeProfile.Kind.values(), ProfileWire::toProto)
                  .orElse(NodeProfile.Kind.OTHER),
              proto.getMin(),
              proto.getMax(),
              proto.getChoicesList(),
              proto.hasUsual() ? Optional.of(proto.getUsual()) : Optional.empty(),
              checkLine(proto.getHelp())));
    }
    return parameters;
  }

  private static Card.Kind toProto(NodeProfile.Kind kind) {
    return switch (kind) {
      case OTHER -> Card.Kind.KIND_OTHER;
      case TEXT -> Card.Kind.KIND_TEXT;
      case NUMBER -> Card.Kind.KIND_NUMBER;
      case TIME -> Card.Kind.KIND_TIME;
      case TRUTH -> Card.Kind.KIND_TRUTH;
      case CHOICE -> Card.Kind.KIND_CHOICE;
      case ARGUMENT -> Card.Kind.KIND_ARGUMENT;
      case PATH -> Card.Kind.KIND_PATH;
    };
  }

  private static String checkWord(String text) throws InvalidBytes {
    Limits.require(text.length() <= WORD_BYTES_MAX, "word too long");
    return checkLine(text);
  }

  private static String checkDashboardUrl(String text) throws InvalidBytes {
    Limits.require(DASHBOARD_URL.matcher(text).matches(), "page illegal");
    return text;
  }

  private static String checkLine(String text) throws InvalidBytes {
    Limits.require(text.chars().noneMatch(Character::isISOControl), "control character");
    return text;
  }
}
