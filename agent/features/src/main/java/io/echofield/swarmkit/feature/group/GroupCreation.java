package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.api.task.TaskCheck.Result;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.GroupHook;
import io.echofield.swarmkit.feature.group.GroupMember.Contact;
import io.echofield.swarmkit.remedy.Orders;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles {@code task.add} and {@code task.check} for several machines. Must not be called on the
 * driver thread.
 */
final class GroupCreation {
  /** Number of this node's latest groups that are searched for a repeated request. */
  private static final int LOOK_BACK_GROUPS = 100;

  /** Maximum number of notices shown. Further ones are only counted. */
  private static final int NOTICES_MAX = 3;

  private final FeatureContext context;
  private final NodeClient client;
  private final GroupHooks hooks;
  private final GroupRunner runner;
  private final EarlierRolls rolls;

  GroupCreation(FeatureContext context, NodeClient client, GroupHooks hooks, GroupRunner runner) {
    this.context = context;
    this.client = client;
    this.hooks = hooks;
    this.runner = runner;
    this.rolls = new EarlierRolls(context, client, hooks, runner);
  }

  /**
   * Validates the request, and returns the machines in the order in which they would get the task.
   */
  TaskAdded.OfGroup check(Arguments arguments) {
    List<String> notices = new ArrayList<>();
    GroupPlan plan = plan(arguments, notices);
    rolls.replacedBy(plan).forEach(roll -> notices.add(replacementNotice(roll)));
    return answer(plan, notices, Optional.empty(), Optional.empty());
  }

  /** Adds the group, unless an earlier call with the same request did. */
  synchronized TaskAdded.OfGroup add(Arguments arguments) {
    Optional<String> request = arguments.optionalText(GroupPlan.REQUEST);
    Optional<GroupReader> earlier = request.flatMap(this::find);
    List<String> notices = new ArrayList<>();
    GroupReader group = earlier.orElseGet(() -> write(arguments, request, notices));
    try {
      runner.begin(group);
    } catch (CallRefusal e) {
      notices.add("some tasks will be added later: " + e.getMessage());
    }
    return answer(
        group.plan(),
        notices,
        Optional.of(group.head().id().toString()),
        request.isPresent() ? Optional.of(earlier.isPresent()) : Optional.empty());
  }

  private GroupReader write(Arguments arguments, Optional<String> request, List<String> notices) {
    GroupPlan plan = plan(arguments, notices);
    List<GroupReader> replaced = rolls.replacedBy(plan);
    if (plan.awaitsBoot() && !arguments.flag("risked")) {
      throw new CallRefusal(
          Exit.DENIED,
          "this reboots "
              + plan.machines().size()
              + " machines, one at a time; nothing was changed",
          "confirm it with --yes");
    }
    TaskKey head = plan.write(request, client::write).key();
    for (GroupReader roll : replaced) {
      notices.add(replacementNotice(roll));
      var _ = runner.runBetweenSteps(() -> new GroupChanges(client, roll).replaceBy(head));
    }
    return GroupReader.of(client, hooks, head).orElseThrow();
  }

  private static String replacementNotice(GroupReader roll) {
    return "this replaces the roll "
        + roll.key().brief()
        + (roll.notes().stopReason().isPresent()
            ? ", which had stopped"
            : ", which waited for absent machines");
  }

  private Optional<GroupReader> find(String request) {
    client.repeatUntilDone(node -> node.ledger().index().advanceRecent());
    return client
        .query(node -> {
          TaskFilter own = TaskFilter.of(GroupPlan.TYPE.action()).withNode(node.self());
          return node.ledger().index().page(own, Optional.empty(), LOOK_BACK_GROUPS).stream()
              .flatMap(place -> node.ledger().task(place.task()).stream())
              .filter(head ->
                  head.creator().equals(node.self())
                      && request.equals(head.body().spec().parameters().get(GroupPlan.REQUEST)))
              .findFirst();
        })
        .flatMap(head -> GroupReader.of(client, hooks, head.id().key()));
  }

  private TaskAdded.OfGroup answer(
      GroupPlan plan, List<String> notices, Optional<String> id, Optional<Boolean> addedBefore) {
    List<String> shown = new ArrayList<>(notices.stream().limit(NOTICES_MAX).toList());
    if (notices.size() > shown.size()) {
      shown.add("and " + (notices.size() - shown.size()) + " more like these");
    }
    return new TaskAdded.OfGroup(
        client.query(node -> plan.machines().stream().map(node::nameOf).toList()),
        plan.isRoll() ? Optional.of(plan.batch()) : Optional.empty(),
        Documents.unlessEmpty(String.join("\n", shown)),
        id,
        addedBefore);
  }

  private GroupPlan plan(Arguments arguments, List<String> notices) {
    if (arguments.flag("any")) {
      throw new CallRefusal(Exit.USAGE, "--any cannot be used with several machines", "omit --any");
    } else if (context.swarmTitle().isEmpty()) {
      throw new CallRefusal(
          Exit.DENIED,
          "in an open swarm each node runs only its own tasks",
          "close the swarm: echofield swarm create NAME");
    }
    MachineChoice choice = MachineChoice.of(arguments);
    MachineChoice.Matched matched = client.query(choice::resolve);
    matched.notice().ifPresent(notices::add);
    Command.AddTask task = client.query(node -> context.api().tasks().localTask(arguments, node));
    int batch = (int) arguments.number("batch", 0, 1, Integer.MAX_VALUE);
    boolean isReboot = task.action().text().equals(Orders.REBOOT);
    List<Author> chosen =
        task.after()
            .flatMap(id -> GroupReader.of(client, hooks, id.key()))
            .map(earlier -> restrictToGroup(earlier, choice, matched.machines(), notices))
            .orElse(matched.machines());
    List<Author> machines =
        arguments.flag("unchecked")
            ? chosen
            : checkMachines(task, choice, chosen, batch > 0 || isReboot, notices);
    Spec spec = task.spec();
    if (isReboot && machines.size() > 1) {
      validateRebootRoll(machines, batch);
      SortedMap<String, String> parameters = new TreeMap<>(spec.parameters());
      parameters.put(Orders.CONFIRM, "true");
      spec = new Spec(1, spec.priority(), spec.notAfterSeconds(), spec.attemptsMax(), parameters);
      batch = 1;
    }
    GroupHook hook = hooks.of(task.action(), spec, batch > 0);
    Map<Boolean, List<Author>> reachable =
        client.query(node -> partitionByReachability(node, machines, hook));
    List<Author> ordered =
        Stream.concat(reachable.get(true).stream(), reachable.get(false).stream()).toList();
    GroupPlan plan =
        new GroupPlan(
            task.action(),
            spec,
            task.after(),
            task.exclusive(),
            batch,
            ordered,
            reachable.get(true).size());
    client
        .command(new Command.CheckTask(plan.task(TaskKey.ROSTER, 0, task.after())), "task.check")
        .orRefuse();
    return plan;
  }

  /**
   * Returns those machines that belong to the earlier group. Throws if none does, or if a machine
   * named explicitly does not.
   */
  private List<Author> restrictToGroup(
      GroupReader earlier, MachineChoice choice, List<Author> machines, List<String> notices) {
    List<String> outside =
        client.query(node ->
            machines.stream().filter(one -> !earlier.includes(one)).map(node::nameOf).toList());
    String lack = "the group " + earlier.key().brief() + " has no task for ";
    List<String> refused =
        outside.stream()
            .filter(name -> outside.size() == machines.size() || choice.names().contains(name))
            .toList();
    if (!refused.isEmpty()) {
      throw new CallRefusal(
          Exit.USAGE,
          lack + MessageCatalog.joinNames(refused) + " to wait for",
          "see its machines: echofield task show " + earlier.key().brief());
    } else if (!outside.isEmpty()) {
      notices.add("left out: " + lack + MessageCatalog.joinNames(outside));
    }
    return machines.stream().filter(earlier::includes).toList();
  }

  /**
   * Rewrites the arguments of a single-machine task so that it waits for that machine's task in the
   * earlier group.
   */
  Arguments afterOwnTask(Arguments arguments, GroupReader earlier) {
    MachineChoice choice = MachineChoice.of(arguments);
    String id = earlier.key().brief();
    if (arguments.flag("any") || !(choice.isEmpty() || choice.isSingleName())) {
      throw new CallRefusal(
          Exit.USAGE,
          "a task that runs after a group must specify its machines",
          "name them with --on or --all, or wait first: echofield task show " + id + " --wait");
    }
    List<Author> one =
        client.query(
            node -> choice.isEmpty() ? List.of(node.self()) : choice.resolve(node).machines());
    Author machine = restrictToGroup(earlier, choice, one, new ArrayList<>()).getFirst();
    TaskView own =
        client
            .query(node -> earlier.taskOf(node, machine))
            .orElseThrow(() ->
                new CallRefusal(
                    Exit.FAILED,
                    "the roll " + id + " has not reached that machine yet",
                    "choose it with a pattern, such as --on 'NAME*': a group waits for its turn"));
    Map<String, Object> changed = new TreeMap<>(arguments.values());
    changed.put("after", own.id().toString());
    return new Arguments(changed);
  }

  /**
   * Partitions machines by reachability. This machine comes last among the reachable ones, because
   * it leads the roll and the task may harm it.
   */
  private static Map<Boolean, List<Author>> partitionByReachability(
      SwarmNode node, List<Author> machines, GroupHook hook) {
    long now = System.currentTimeMillis();
    return machines.stream()
        .sorted(Comparator.comparing(node.self()::equals))
        .collect(
            Collectors.partitioningBy(machine ->
                Contact.of(node, machine, now) == Contact.REACHABLE
                    && !hook.lacksLinkForInput(node, machine)));
  }

  /**
   * Checks that the machines can run the task and returns them. Omits this machine if it cannot run
   * the task and was not named explicitly.
   *
   * @param strict whether to reject the group if any machine cannot run the action. Otherwise that
   *     machine's task fails, unless the action becomes available first
   */
  private List<Author> checkMachines(
      Command.AddTask task,
      MachineChoice choice,
      List<Author> machines,
      boolean strict,
      List<String> notices) {
    Map<Author, Result> found = new LinkedHashMap<>();
    client.forEachSlice(
        machines,
        (node, slice) ->
            slice.forEach(
                machine -> found.put(machine, context.api().tasks().check(task, machine, node))));
    Author self = client.query(SwarmNode::self);
    boolean advises = hooks.of(task.action(), task.spec(), strict).isForAllMachines();
    boolean isNamed = choice.names().contains(context.name().text());
    if (found.size() > 1 && found.containsKey(self) && found.get(self).isError() && !isNamed) {
      Result own = found.remove(self);
      notices.add("left out: " + own.error() + (advises ? "; " + own.nextStep() : ""));
    }
    List<Author> unable =
        found.keySet().stream().filter(machine -> found.get(machine).isError()).toList();
    if (unable.size() == found.size()) {
      Result first = found.get(unable.getFirst());
      throw new CallRefusal(first.exit(), first.error(), first.nextStep());
    } else if (strict && !unable.isEmpty()) {
      Result first = found.get(unable.getFirst());
      throw new CallRefusal(
          first.exit(),
          first.error() + ", so the roll would stop there",
          (advises ? first.nextStep() + "; " : "") + exclusionAdvice(unable));
    }
    unable.forEach(machine -> notices.add(found.get(machine).error() + ", so its task may fail"));
    found.values().stream()
        .map(one -> one.notice())
        .filter(notice -> !notice.isEmpty())
        .distinct()
        .forEach(notices::add);
    return List.copyOf(found.keySet());
  }

  private String exclusionAdvice(List<Author> machines) {
    return client.query(node ->
        machines.stream()
            .map(machine -> "!" + node.nameOf(machine))
            .collect(
                Collectors.joining(
                    ",",
                    "to leave "
                        + (machines.size() == 1 ? "it" : "such machines")
                        + " out, add --on '",
                    "'")));
  }

  private void validateRebootRoll(List<Author> machines, int batch) {
    if (batch > 1) {
      throw new CallRefusal(Exit.USAGE, "machines reboot one at a time", "omit --batch");
    }
    long now = System.currentTimeMillis();
    List<Author> unable =
        client.query(node ->
            machines.stream().filter(machine -> !canConfirmReboot(node, machine, now)).toList());
    if (!unable.isEmpty()) {
      String names =
          client.query(
              node -> MessageCatalog.joinNames(unable.stream().map(node::nameOf).toList()));
      throw new CallRefusal(
          Exit.DENIED,
          names + " cannot confirm a reboot, so nothing was added",
          "reboot each with --on NODE; " + exclusionAdvice(unable));
    }
  }

  /**
   * Whether a machine may be able to confirm a reboot. A configured action of that name cannot. A
   * machine without a profile is assumed to, unless only its entries arrive.
   */
  private static boolean canConfirmReboot(SwarmNode node, Author machine, long nowMillis) {
    return new PeerAbilities(node, machine)
        .acceptsParameter(new ActionName(Orders.REBOOT), Orders.CONFIRM)
        .orElseGet(() -> Contact.of(node, machine, nowMillis) != Contact.INDIRECT);
  }
}
