package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.alarm.Known;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the one list of problems that the page, {@code status}, {@code watch}, {@code check}, the
 * metrics and Home Assistant show. Called on the node's thread.
 */
final class Problems {
  /** From this number on, problems that are alike are reported as one. */
  private static final int TOGETHER_MIN = 3;

  private static final int APPROVALS_MAX = 5;

  private Problems() {}

  /**
   * Returns all problems in their order.
   *
   * @param outside problems of this node that its core does not know
   */
  static List<Problem> of(Sight sight, List<Reason> outside) {
    List<Problem> found = new OwnProblems(sight).all(outside);
    Optional<Problem> removed =
        found.stream().filter(each -> each.reason.is(ProblemCode.REMOVED)).findFirst();
    if (removed.isPresent()) {
      found = List.of(removed.get()); // all others only follow from it
    } else if (sight.info().live()) {
      List<PeerView> peers =
          sight.peers().stream().filter(view -> !sight.node().needsNoReport(view)).toList();
      found.addAll(new HealthProblems(sight).all(peers));
      found.addAll(new MissingProblems(sight).all(peers));
    } else {
      new HealthProblems(sight).own().ifPresent(found::add);
    }
    found.forEach(problem -> complete(problem, sight));
    List<Problem> once = joined(found, sight.self());
    once.sort(Problem.ORDER);
    return once;
  }

  /** Returns only the names that several nodes share. */
  static List<Problem> sameNames(Sight sight) {
    List<Problem> found = new OwnProblems(sight).sameNames();
    found.forEach(problem -> complete(problem, sight));
    return found;
  }

  private static void complete(Problem problem, Sight sight) {
    if (problem.marks.isEmpty()) {
      String check = problem.reason.text("check");
      problem.about(
          problem.reason.code().word() + (check.isEmpty() ? "" : "-" + check),
          HealthState.DEGRADED);
    }
    boolean isHere = problem.machines.equals(List.of(sight.self()));
    boolean operates = sight.node().ledger().operator(sight.node().self());
    if (problem.who() == Who.ON_SITE ? isHere : problem.who() == Who.OPERATOR && operates) {
      problem.by(Who.YOU);
    }
    if (problem.needsPerson()) {
      known(problem, sight).ifPresent(said -> problem.known(said, sight.names().of(said.by())));
    }
  }

  /** Returns the word that ends first, if all that is wrong with all its machines is known. */
  private static Optional<Known> known(Problem problem, Sight sight) {
    List<Optional<Known>> words = new ArrayList<>();
    for (Problem.Machine machine : problem.machines) {
      problem.marks.forEach((about, level) -> words.add(sight.known(machine, about, level)));
    }
    return words.contains(Optional.<Known>empty())
        ? Optional.empty()
        : words.stream().map(Optional::get).min(Comparator.comparingLong(Known::untilMillis));
  }

  /**
   * Joins the same readings of many machines, and the same trouble of many tasks. This node's own
   * stay apart: it knows more about them, and others must act on them.
   */
  private static List<Problem> joined(List<Problem> problems, Problem.Machine self) {
    long approvals =
        problems.stream().filter(each -> each.reason.is(ProblemCode.NEEDS_APPROVAL)).count();
    Map<Object, List<Problem>> alike = new LinkedHashMap<>();
    for (Problem problem : problems) {
      Reason reason = problem.reason;
      // With all its readings, so that no machine's further trouble hides behind another's.
      String readings = reason.text("reading").isEmpty() ? "" : problem.marks.keySet().toString();
      String shared = problem.stuck().isEmpty() ? readings : reason.text("action");
      // Each approval has a command of its own.
      boolean asks = reason.is(ProblemCode.NEEDS_APPROVAL) && approvals <= APPROVALS_MAX;
      Object key =
          shared.isEmpty() || asks || !(problem.needsPerson() || problem.isKnown())
              ? problem
              : List.of(reason.code(), shared, problem.who(), problem.machines.contains(self));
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
  static List<Map<String, Object>> rows(List<Problem> problems, long nowMillis) {
    Map<Object, Integer> times = new LinkedHashMap<>();
    List<Map<String, Object>> rows = new ArrayList<>();
    for (Problem problem : problems) {
      Map<String, Object> row = problem.row(nowMillis);
      int time = times.merge(row.get("id"), 1, Integer::sum);
      row.put("id", row.get("id") + (time == 1 ? "" : "/" + time));
      rows.add(row);
    }
    return rows;
  }
}
