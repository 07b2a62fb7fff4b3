package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.DidYouMean;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionProfiles;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.RiskClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks before a task is added whether its node can run it, as far as this node knows. Missing
 * information is not an error: other nodes may run another version. Called on the driver thread.
 */
public final class TaskCheck {
  private static final String ALL = "echofield task actions";
  private static final String ANYWAY = "or add it anyway with --unchecked";

  private final SwarmNode node;
  private final KnownActions own;

  public TaskCheck(SwarmNode node, KnownActions own) {
    this.node = node;
    this.own = own;
  }

  /**
   * The result of a check.
   *
   * @param exit the exit code; {@link Exit#OK} if there is no error
   * @param fault why no node could run the task; empty if one may
   * @param next the suggested next step after an error
   * @param notice a warning that does not prevent adding the task; may be empty
   */
  public record Found(int exit, String fault, String next, String notice) {
    static final Found GOOD = notice("");

    /** Returns the result for an invalid task. */
    static Found wrong(String fault, String next) {
      return new Found(Exit.USAGE, fault, next, "");
    }

    /** Returns the result for a task that its node would refuse. */
    static Found denied(String fault, String next) {
      return new Found(Exit.DENIED, fault, next + "; " + ANYWAY, "");
    }

    static Found notice(String text) {
      return new Found(Exit.OK, "", "", text);
    }

    public boolean bad() {
      return !fault.isEmpty();
    }
  }

  Found check(Command.AddTask task) {
    return task.target().map(target -> forOne(task, target)).orElseGet(() -> forAny(task));
  }

  private Found forOne(Command.AddTask task, Author target) {
    Found found = asReported(task, target);
    return !found.equals(Found.GOOD) && isArriving(task, target) ? Found.GOOD : found;
  }

  private boolean isArriving(Command.AddTask task, Author target) {
    return task.spec().parameters().isEmpty()
        && isOperator()
        && !offers(target, task.action())
        && own.arriving().include(node, target, task.action());
  }

  private boolean offers(Author target, ActionName action) {
    Optional<KnownActions> known =
        target.equals(node.self()) ? Optional.of(own) : node.profile(target).map(TaskCheck::told);
    return known.flatMap(actions -> actions.catalog().action(action)).isPresent();
  }

  private Found asReported(Command.AddTask task, Author target) {
    String name = node.nameOf(target);
    if (RemoteCommands.is(task.action(), task.spec().parameters())) {
      if (new PeerAbilities(node, target).isFirstRelease()) {
        return Found.wrong(
            name + " has an earlier release, which runs no commands", "upgrade it first");
      } else if (!offers(target, task.action())
          && (target.equals(node.self())
              ? own.complete()
              : node.profile(target).filter(told -> !told.partial()).isPresent())) {
        return Found.wrong(
            name + " does not accept commands",
            "on " + name + ", run sudo echofield config accept scripts");
      } else if (CommandInput.isRequired(task.spec().parameters())
          && !new PeerAbilities(node, target)
              .takes(task.action(), CommandInput.PARAMETER)
              .orElse(true)) {
        return Found.wrong(name + " has an earlier release without --stdin", "upgrade it first");
      }
    }
    if (target.equals(node.self())) {
      return OrderAdvice.ofOwn(task, name, own)
          .orElseGet(() -> withMode(look(task, name, own, ""), task, target));
    } else if (node.roster().open()) {
      return openSwarm(name + " will refuse it");
    }
    Optional<NodeProfile> profile = node.profile(target);
    if (profile.isEmpty()) {
      return Found.notice(name + " has not reported its actions, so this was not checked");
    }
    KnownActions known = told(profile.get());
    return OrderAdvice.of(task, name, known, isAway(target) && isOperator(), profile.get().needs())
        .orElseGet(() -> withMode(look(task, name, known, " " + name), task, target));
  }

  private boolean isAway(Author target) {
    return node.board().viewIfThere(target, node.now().wallMillis()).isEmpty();
  }

  private boolean isPaused(Author target) {
    Optional<HealthReport> report =
        target.equals(node.self())
            ? node.report()
            : node.board().peer(target).flatMap(Peer::report);
    return report.filter(last -> last.pauseEndMillis().isPresent()).isPresent();
  }

  private static Found openSwarm(String fault) {
    return Found.denied(
        fault + ": in an open swarm each node runs only its own tasks",
        "close the swarm: echofield swarm create NAME");
  }

  /** Adds a notice if a pause or the target's remediation mode affects the task. */
  private Found withMode(Found found, Command.AddTask task, Author target) {
    Optional<NodeProfile> profile = node.profile(target);
    Optional<RemedyMode> mode = profile.map(NodeProfile::remediation).flatMap(RemedyMode::ofWord);
    if (!found.equals(Found.GOOD) || mode.isEmpty()) {
      return found;
    }
    String name = node.nameOf(target);
    boolean isOrder =
        (target.equals(node.self()) ? own : told(profile.get())).catalog().isOrder(task.action());
    boolean changes = isOrder || changes(task.action(), profile.get());
    if (isPaused(target)) {
      return Found.notice(name + " is paused: the task waits until the pause ends");
    } else if (changes && node.roster().paused()) {
      return Found.notice("the swarm is paused: the task waits until the pause ends");
    }
    return switch (mode.get()) {
      case OFF ->
          Found.notice(
              "remediation is off on " + name + ": the task waits until remediation.mode is set");
      case DRY_RUN ->
          changes && !isOrder
              ? Found.notice(
                  name
                      + " is in dry-run mode: orders run, but this only reports what it would do;"
                      + " set remediation.mode: auto there")
              : found;
      case APPROVE ->
          changes
              ? Found.notice(
                  name
                      + " runs changes only after approval: the task waits for echofield task"
                      + " approve")
              : found;
      case AUTO -> found;
    };
  }

  /**
   * Returns whether an action changes something. Profiles have no risk class, but most actions have
   * the same on all nodes.
   */
  private boolean changes(ActionName action, NodeProfile profile) {
    return own.catalog()
        .action(action)
        .map(known -> known.risk() != RiskClass.R0)
        .orElseGet(
            () ->
                profile.actions().stream()
                    .anyMatch(told -> told.name().equals(action) && told.operators()));
  }

  /**
   * Checks an any-node task. Reports an error only if the actions of all candidates are known and
   * none can run it.
   */
  private Found forAny(Command.AddTask task) {
    SortedSet<String> names = new TreeSet<>();
    Optional<Found> fault = Optional.empty();
    boolean anyFits = false;
    boolean isPartial = false;
    for (Author author : takers()) {
      boolean self = author.equals(node.self());
      Optional<NodeProfile> profile = node.profile(author);
      if (!self && profile.isEmpty()) {
        if (has(task, author, NodeProfile.BLANK)) {
          return Found.GOOD;
        }
        isPartial = true;
      } else if (fits(task, author, profile.orElse(NodeProfile.BLANK))) {
        KnownActions known = self ? own : told(profile.orElseThrow());
        String name = node.nameOf(author);
        Found found = look(task, name, known, self ? "" : " " + name);
        if (!found.bad() || isArriving(task, author)) {
          return Found.GOOD;
        }
        anyFits = true;
        names.addAll(names(known));
        // Prefer the error from a node that has the action, because it is more specific.
        boolean better = fault.isEmpty() && known.catalog().action(task.action()).isPresent();
        fault = better ? Optional.of(found) : fault;
      }
    }
    if (!anyFits) {
      return forNobody(task);
    } else if (isPartial) {
      return Found.GOOD;
    }
    String who = task.labels().isEmpty() ? "" : " with " + String.join(" and ", task.labels());
    return fault.orElseGet(() -> unknown("no known node" + who + " has an", task, names, ""));
  }

  /** Handles a task whose labels no possible node is known to have. */
  private Found forNobody(Command.AddTask task) {
    Optional<String> refusing =
        node.board().peers().stream()
            .map(Peer::author)
            .filter(peer -> node.roster().open() && !peer.equals(node.self()))
            .filter(peer -> has(task, peer, node.profile(peer).orElse(NodeProfile.BLANK)))
            .map(node::nameOf)
            .findFirst();
    return refusing
        .map(name -> openSwarm("it is for " + name + ", which will refuse it"))
        .orElseGet(() -> Found.notice(nobody(task.labels())));
  }

  private static String nobody(List<String> labels) {
    return NodeSettings.namedBy(labels)
        .map(name -> name + " has not been reachable yet: the task waits for it")
        .orElse(
            "no known node has " + String.join(" and ", labels) + ": the task waits until one has");
  }

  /**
   * Returns the nodes that may run this node's tasks, itself first: in an open swarm only itself.
   */
  private List<Author> takers() {
    TreeSet<Author> takers = new TreeSet<>();
    if (!node.roster().open()) {
      node.roster().members().forEach(member -> takers.add(member.author()));
      node.board().peers().stream().map(Peer::author).forEach(takers::add);
    }
    takers.remove(node.self());
    List<Author> all = new ArrayList<>(List.of(node.self()));
    all.addAll(takers);
    return all;
  }

  private boolean fits(Command.AddTask task, Author author, NodeProfile profile) {
    // A truncated profile may have lost its labels, so assume that they match.
    boolean cut = profile.partial() && profile.labels().isEmpty() && !author.equals(node.self());
    return cut || has(task, author, profile);
  }

  /** Returns whether a node is known to have all labels of the task. */
  private boolean has(Command.AddTask task, Author author, NodeProfile profile) {
    SortedMap<String, String> labels = new TreeMap<>(profile.labels());
    labels.putIfAbsent("node", node.nameOf(author));
    return task.labels().stream()
        .allMatch(
            label -> {
              int equals = label.indexOf('=');
              return label.substring(equals + 1).equals(labels.get(label.substring(0, equals)));
            });
  }

  private static KnownActions told(NodeProfile profile) {
    return new KnownActions(ActionProfiles.catalog(profile), !profile.partial());
  }

  /**
   * Checks the action and its parameters. {@code of} is appended to the suggested command that
   * lists the actions.
   */
  private Found look(Command.AddTask task, String name, KnownActions known, String of) {
    Optional<Action> action = known.catalog().action(task.action());
    if (action.isEmpty()) {
      return known.complete() ? unknown(name + " has no", task, names(known), of) : Found.GOOD;
    }
    Found fault = look(action.get(), task.spec().parameters(), ALL + of);
    boolean refused = !of.isEmpty() && action.get().risk().needsOperator() && !isOperator();
    return !fault.bad() && refused
        ? Found.denied(
            "%s runs %s for operators only, and this node is not one"
                .formatted(name, task.action()),
            "ask " + operators())
        : fault;
  }

  private static List<String> names(KnownActions known) {
    return known.catalog().actions().stream()
        .filter(action -> !action.ownRulesOnly())
        .map(action -> action.name().text())
        .toList();
  }

  private static Found unknown(
      String who, Command.AddTask task, Collection<String> names, String of) {
    return Found.wrong(
        who + " action \"" + task.action() + "\"", meant(task.action().text(), names) + ALL + of);
  }

  private static String meant(String typed, Collection<String> known) {
    return DidYouMean.of(typed, known)
        .map(word -> "did you mean \"" + word + "\"? All: ")
        .orElse("all: ");
  }

  /** Returns what is wrong with the parameters; unknown ones come first. */
  private static Found look(Action action, Map<String, String> given, String all) {
    List<String> names = action.variable().stream().map(Parameter::name).toList();
    for (String name : given.keySet()) {
      if (!names.contains(name)) {
        return names.isEmpty()
            ? Found.wrong(action.name() + " takes no parameters", "omit --param " + name)
            : Found.wrong(
                action.name() + " has no parameter \"" + name + "\"", meant(name, names) + all);
      }
    }
    for (Parameter parameter : action.variable()) {
      String value = given.get(parameter.name());
      if (value == null && parameter.defaultValue().isEmpty()) {
        return Found.wrong(
            action.name() + " needs the parameter " + parameter.name(),
            "add --param " + parameter.name() + "=..., " + parameter.kind().allowed());
      }
      Optional<String> fault = Optional.ofNullable(value).flatMap(parameter.kind()::fault);
      if (fault.isPresent()) {
        return Found.wrong(
            "%s %s, but this is \"%s\"".formatted(parameter.name(), fault.get(), value),
            "see " + all);
      }
    }
    return Found.GOOD;
  }

  /** Returns the end of the advice "ask ...", naming an operator if one is known. */
  private String operators() {
    return node.roster().members().stream()
        .filter(member -> member.may(Capability.OPERATOR))
        .map(member -> node.nameOf(member.author()))
        .sorted(NaturalOrder.NAMES)
        .findFirst()
        .map(name -> "an operator, such as " + name + ", to add it")
        .orElse("an operator to add it");
  }

  private boolean isOperator() {
    Optional<Member> self = node.roster().member(node.self());
    return self.filter(member -> member.may(Capability.OPERATOR)).isPresent();
  }
}
