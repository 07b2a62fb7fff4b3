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
  private static final int MERGE_THRESHOLD = 3;

  private static final int APPROVALS_MAX = 5;

  private Problems() {}

  /**
   * Returns all problems in display order.
   *
   * @param externalProblems problems of this node that its core does not know. One with the fields
   *     {@code node} and {@code reading} only adds details to the problem of that reading. One with
   *     {@code node}, {@code about} and {@code extent} is a problem of that member which {@code
   *     ack} ends; its feature then stops reporting it. One with {@code members} is a problem of
   *     the peers with those names.
   */
  public static List<Problem> of(NodeSnapshot snapshot, List<Reason> externalProblems) {
    Map<Boolean, List<Reason>> byHasReading =
        externalProblems.stream()
            .collect(Collectors.partitioningBy(reason -> reason.fields().containsKey("reading")));
    List<Reason> detailed = byHasReading.get(true);
    List<Problem> found = new OwnProblems(snapshot).findAll(byHasReading.get(false));
    Optional<Problem> removed =
        found.stream().filter(each -> each.reason.is(ProblemCode.REMOVED)).findFirst();
    if (removed.isPresent()) {
      found = List.of(removed.get()); // All other problems are consequences of the removal.
    } else if (snapshot.info().live()) {
      List<PeerView> peers =
          snapshot.peers().stream().filter(view -> !snapshot.node().needsNoReport(view)).toList();
      found.addAll(new HealthProblems(snapshot, detailed).findAll(peers));
      found.addAll(new CarriedClocks(snapshot).findAll(peers));
      found.addAll(new UntakenTasks(snapshot).findAll());
      found.addAll(new MissingProblems(snapshot).findAll(peers));
    } else {
      new HealthProblems(snapshot, detailed).ownProblem().ifPresent(found::add);
    }
    found.forEach(problem -> complete(problem, snapshot));
    List<Problem> merged = mergeSimilar(mergeByGroup(found), snapshot.self());
    merged.sort(Problem.ORDER);
    return merged;
  }

  /** Returns only the problems about duplicate node names. */
  public static List<Problem> duplicateNames(NodeSnapshot snapshot) {
    List<Problem> found = new OwnProblems(snapshot).duplicateNames();
    found.forEach(problem -> complete(problem, snapshot));
    return found;
  }

  private static void complete(Problem problem, NodeSnapshot snapshot) {
    problem.included().forEach(further -> complete(further, snapshot));
    if (problem.severityBySubject.isEmpty()) {
      String check = problem.reason.text("check");
      problem.subject(
          problem.reason.code().word() + (check.isEmpty() ? "" : "-" + check),
          HealthState.DEGRADED);
    }
    boolean isHere = problem.machines.equals(List.of(snapshot.self()));
    boolean operates = snapshot.node().ledger().isOperator(snapshot.node().self());
    if (problem.responsible() == Responsible.ON_SITE
        ? isHere
        : problem.responsible() == Responsible.OPERATOR && operates) {
      problem.assignTo(Responsible.YOU);
    }
    if (problem.needsAttention()) {
      findAcknowledgement(problem, snapshot)
          .ifPresent(ack -> problem.acknowledge(ack, snapshot.names().of(ack.author())));
    }
  }

  /**
   * Returns the acknowledgement that expires first, if every subject of the problem is acknowledged
   * on all its machines.
   */
  private static Optional<Acknowledgement> findAcknowledgement(
      Problem problem, NodeSnapshot snapshot) {
    List<Optional<Acknowledgement>> acks = new ArrayList<>();
    for (Problem.Machine machine : problem.machines) {
      problem.severityBySubject.forEach(
          (about, level) -> acks.add(snapshot.acknowledgement(machine, about, level)));
    }
    return acks.contains(Optional.<Acknowledgement>empty())
        ? Optional.empty()
        : acks.stream()
            .map(Optional::get)
            .min(Comparator.comparingLong(Acknowledgement::untilMillis));
  }

  /** Merges the failed tasks of each group, and its stopped rollout, into one problem. */
  private static List<Problem> mergeByGroup(List<Problem> problems) {
    Map<Object, List<Problem>> groups = new LinkedHashMap<>();
    for (Problem problem : problems) {
      String group = problem.reason.text("group");
      Object key = group.isEmpty() ? problem : List.of(group, problem.isAcknowledged());
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(problem);
    }
    return groups.values().stream()
        .map(all -> all.size() == 1 ? all.getFirst() : mergeGroup(all))
        .toList();
  }

  private static Problem mergeGroup(List<Problem> parts) {
    parts.sort(
        Comparator.comparing((Problem part) -> part.reason.is(ProblemCode.TASK_FAILED))
            .thenComparing(part -> part.names().getFirst(), NaturalOrder.NAMES));
    Reason first = parts.getFirst().reason;
    if (!first.is(ProblemCode.TASK_FAILED)) {
      return Problem.merge(parts);
    }
    String group = first.text("group");
    String cause = first.text("cause");
    boolean same = parts.stream().allMatch(part -> part.reason.text("cause").equals(cause));
    Reason all = first.with("task", group).with("cause", same ? cause : "the causes differ");
    Reason next =
        Phrase.GROUP_FAILED.reason().with("task", group).with("cancel_on", first.text("cancel_on"));
    return Problem.merge(parts, all).advise(Responsible.YOU, next);
  }

  /**
   * Merges equal reading problems of several machines, and equal problems of several tasks. This
   * node's own stay separate: they have more detail, and a different person must act on them.
   */
  private static List<Problem> mergeSimilar(List<Problem> problems, Problem.Machine self) {
    long approvals =
        problems.stream().filter(each -> each.reason.is(ProblemCode.NEEDS_APPROVAL)).count();
    Map<Object, List<Problem>> alike = new LinkedHashMap<>();
    for (Problem problem : problems) {
      Reason reason = problem.reason;
      // Compare all unhealthy readings, so that merging does not hide a machine's additional ones.
      String readings =
          reason.text("reading").isEmpty() ? "" : problem.severityBySubject.keySet().toString();
      String shared = problem.blockedKind().isEmpty() ? readings : reason.text("action");
      // Keep a few approvals separate, because each has its own command.
      boolean asks = reason.is(ProblemCode.NEEDS_APPROVAL) && approvals <= APPROVALS_MAX;
      Object key =
          shared.isEmpty() || asks || !(problem.needsAttention() || problem.isAcknowledged())
              ? problem
              : List.of(
                  reason.code(),
                  shared,
                  problem.responsible(),
                  problem.machines.contains(self),
                  problem.consent());
      alike.computeIfAbsent(key, any -> new ArrayList<>()).add(problem);
    }
    List<Problem> merged = new ArrayList<>();
    for (List<Problem> group : alike.values()) {
      if (group.size() < MERGE_THRESHOLD) {
        merged.addAll(group);
        continue;
      }
      group.sort(Problem.ORDER);
      Problem worst = Problem.merge(group);
      List<String> others = worst.names().subList(1, worst.machines.size());
      merged.add(
          worst.addDetail(
              !worst.reason.text("reading").isEmpty()
                  ? Phrase.SAME_PROBLEM.reason().with("nodes", others)
                  : Phrase.SAME_AGAIN.reason().with("count", group.size() - 1)));
    }
    return merged;
  }

  /** Returns the rows of {@code problems}, each with a unique ID. */
  public static List<ProblemRow> rows(List<Problem> problems, long nowMillis) {
    Map<String, Integer> countById = new LinkedHashMap<>();
    List<ProblemRow> rows = new ArrayList<>();
    for (Problem problem : problems) {
      int occurrence = countById.merge(problem.id(), 1, Integer::sum);
      rows.add(problem.row(problem.id() + (occurrence == 1 ? "" : "/" + occurrence), nowMillis));
    }
    return rows;
  }
}
