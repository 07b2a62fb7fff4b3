package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the single list of problems that the dashboard, {@code status}, {@code watch}, {@code
 * check}, the metrics and Home Assistant show. Called on the driver thread.
 */
public final class Problems {
  /** Minimum number of similar problems that are merged into one. */
  private static final int TOGETHER_MIN = 3;

  private static final int APPROVALS_MAX = 5;

  private Problems() {}

  /**
   * Returns all problems in display order.
   *
   * @param outside problems of this node that its core does not know. One with the fields {@code
   *     node} and {@code reading} only adds details to the problem of that reading.
   */
  public static List<Problem> of(NodeSnapshot snapshot, List<Reason> outside) {
    Map<Boolean, List<Reason>> byHasReading =
        outside.stream()
            .collect(Collectors.partitioningBy(reason -> reason.fields().containsKey("reading")));
    List<Reason> detailed = byHasReading.get(true);
    List<Problem> found = new OwnProblems(snapshot).all(byHasReading.get(false));
    Optional<Problem> removed =
        found.stream().filter(each -> each.reason.is(ProblemCode.REMOVED)).findFirst();
    if (removed.isPresent()) {
      found = List.of(removed.get()); // All other problems are consequences of the removal.
    } else if (snapshot.info().live()) {
      List<PeerView> peers =
          snapshot.peers().stream().filter(view -> !snapshot.node().needsNoReport(view)).toList();
      found.addAll(new HealthProblems(snapshot, detailed).all(peers));
      found.addAll(new UntakenTasks(snapshot).all());
      found.addAll(new MissingProblems(snapshot).all(peers));
    } else {
      new HealthProblems(snapshot, detailed).own().ifPresent(found::add);
    }
    found.forEach(problem -> complete(problem, snapshot));
    List<Problem> once = joined(byGroup(found), snapshot.self());
    once.sort(Problem.ORDER);
    return once;
  }

  /** Returns only the problems about duplicate node names. */
  public static List<Problem> sameNames(NodeSnapshot snapshot) {
    List<Problem> found = new OwnProblems(snapshot).sameNames();
    found.forEach(problem -> complete(problem, snapshot));
    return found;
  }

  private static void complete(Problem problem, NodeSnapshot snapshot) {
    if (problem.marks.isEmpty()) {
      String check = problem.reason.text("check");
      problem.about(
          problem.reason.code().word() + (check.isEmpty() ? "" : "-" + check),
          HealthState.DEGRADED);
    }
    boolean isHere = problem.machines.equals(List.of(snapshot.self()));
    boolean operates = snapshot.node().ledger().operator(snapshot.node().self());
    if (problem.who() == Responsible.ON_SITE
        ? isHere
        : problem.who() == Responsible.OPERATOR && operates) {
      problem.by(Responsible.YOU);
    }
    if (problem.needsPerson()) {
      known(problem, snapshot)
          .ifPresent(said -> problem.known(said, snapshot.names().of(said.by())));
    }
  }

  /**
   * Returns the acknowledgement that expires first, if every subject of the problem is acknowledged
   * on all its machines.
   */
  private static Optional<Acknowledgement> known(Problem problem, NodeSnapshot snapshot) {
    List<Optional<Acknowledgement>> words = new ArrayList<>();
    for (Problem.Machine machine : problem.machines) {
      problem.marks.forEach((about, level) -> words.add(snapshot.known(machine, about, level)));
    }
    return words.contains(Optional.<Acknowledgement>empty())
        ? Optional.empty()
        : words.stream()
            .map(Optional::get)
            .min(Comparator.comparingLong(Acknowledgement::untilMillis));
  }

  /** Merges the failed tasks of each group, and its stopped rollout, into one problem. */
  private static List<Problem> byGroup(List<Problem> problems) {
    Map<Object, List<Problem>> groups = new LinkedHashMap<>();
    for (Problem problem : problems) {
      String group = problem.reason.text("group");
      Object key = group.isEmpty() ? problem : List.of(group, problem.isKnown());
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(problem);
    }
    return groups.values().stream()
        .map(all -> all.size() == 1 ? all.get(0) : ofGroup(all))
        .toList();
  }

  private static Problem ofGroup(List<Problem> parts) {
    parts.sort(
        Comparator.comparing((Problem part) -> part.reason.is(ProblemCode.TASK_FAILED))
            .thenComparing(part -> part.names().get(0), NaturalOrder.NAMES));
    Reason first = parts.get(0).reason;
    if (!first.is(ProblemCode.TASK_FAILED)) {
      return Problem.joined(parts);
    }
    String group = first.text("group");
    String cause = first.text("cause");
    boolean same = parts.stream().allMatch(part -> part.reason.text("cause").equals(cause));
    Reason all = first.with("task", group).with("cause", same ? cause : "the causes differ");
    Reason next =
        Phrase.GROUP_FAILED.reason().with("task", group).with("cancel_on", first.text("cancel_on"));
    return Problem.joined(parts, all).advise(Responsible.YOU, next);
  }

  /**
   * Merges equal reading problems of several machines, and equal problems of several tasks. This
   * node's own stay separate: they have more detail, and a different person must act on them.
   */
  private static List<Problem> joined(List<Problem> problems, Problem.Machine self) {
    long approvals =
        problems.stream().filter(each -> each.reason.is(ProblemCode.NEEDS_APPROVAL)).count();
    Map<Object, List<Problem>> alike = new LinkedHashMap<>();
    for (Problem problem : problems) {
      Reason reason = problem.reason;
      // Compare all unhealthy readings, so that merging does not hide a machine's additional ones.
      String readings = reason.text("reading").isEmpty() ? "" : problem.marks.keySet().toString();
      String shared = problem.stuck().isEmpty() ? readings : reason.text("action");
      // Keep a few approvals separate, because each has its own command.
      boolean asks = reason.is(ProblemCode.NEEDS_APPROVAL) && approvals <= APPROVALS_MAX;
      Object key =
          shared.isEmpty() || asks || !(problem.needsPerson() || problem.isKnown())
              ? problem
              : List.of(
                  reason.code(),
                  shared,
                  problem.who(),
                  problem.machines.contains(self),
                  problem.consent());
      alike.computeIfAbsent(key, any -> new ArrayList<>()).add(problem);
    }
    List<Problem> once = new ArrayList<>();
    for (List<Problem> group : alike.values()) {
      if (group.size() < TOGETHER_MIN) {
        once.addAll(group);
        continue;
      }
      group.sort(Problem.ORDER);
      Problem worst = Problem.joined(group);
      List<String> others = worst.names().subList(1, worst.machines.size());
      once.add(
          worst.and(
              !worst.reason.text("reading").isEmpty()
                  ? Phrase.SAME_PROBLEM.reason().with("nodes", others)
                  : Phrase.SAME_AGAIN.reason().with("count", group.size() - 1)));
    }
    return once;
  }

  /** Returns the rows of {@code problems}, each with an ID of its own. */
  public static List<ProblemRow> rows(List<Problem> problems, long nowMillis) {
    Map<String, Integer> times = new LinkedHashMap<>();
    List<ProblemRow> rows = new ArrayList<>();
    for (Problem problem : problems) {
      int time = times.merge(problem.id(), 1, Integer::sum);
      rows.add(problem.row(problem.id() + (time == 1 ? "" : "/" + time), nowMillis));
    }
    return rows;
  }
}
