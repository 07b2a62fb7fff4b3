package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.time.Spans;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds what changed between two answers of {@code overview}. Not thread-safe. */
final class OverviewDiff {
  private static final Set<String> UNHEALTHY_STATES = Set.of("degraded", "critical");

  /** The state of a machine or link, when that state began, and whether it was ever reachable. */
  private record ObservedState(String state, long sinceMillis, boolean everReachable) {}

  private final SortedMap<String, ObservedState> machines = new TreeMap<>(NaturalOrder.NAMES);
  private final SortedMap<String, ObservedState> links = new TreeMap<>();

  /** Machines that were listed after the start and have not been reachable yet. */
  private final Set<String> notYetReachable = new TreeSet<>();

  private boolean firstOverview = true;

  /** Returns the events since the last answer. */
  List<FleetEvent> next(Overview overview, long nowMillis) {
    List<FleetEvent> found = new ArrayList<>();
    Set<String> reported = new LinkedHashSet<>();
    for (NodeRow row : overview.nodes()) {
      machineEvent(row, overview.problems(), reported, nowMillis).ifPresent(found::add);
    }
    for (LinkRow row : overview.links()) {
      linkEvent(row, nowMillis).ifPresent(found::add);
    }
    firstOverview = false;
    return found;
  }

  private Optional<FleetEvent> machineEvent(
      NodeRow row, List<ProblemRow> problems, Set<String> reported, long now) {
    String name = row.node();
    String state = row.state();
    String key = row.key() + " " + (row.key().isEmpty() ? name : "");
    ObservedState previous = machines.get(key);
    // Ignore transient states: a broken connection may recover immediately.
    if (state.equals("suspect") || state.equals("starting")) {
      return Optional.empty();
    }
    boolean isPresent = !NodeRow.isGone(state);
    boolean same = previous != null && previous.state().equals(state);
    if (!same) {
      machines.put(
          key,
          new ObservedState(
              state, now, isPresent || (previous != null && previous.everReachable())));
    }
    boolean begins = previous == null && row.self();
    if (same || firstOverview || begins) {
      return Optional.empty();
    } else if (previous == null && !isPresent) {
      // An invitation, an entry or a beacon without health data may list a machine before it is
      // reachable.
      notYetReachable.add(key);
      return Optional.empty();
    } else if (previous == null || (isPresent && notYetReachable.remove(key))) {
      return Optional.of(
          FleetEvent.of(now, state, List.of(name), name + FleetEvent.ARRIVED, false));
    } else if (state.equals("ok")) {
      return recoveryEvent(name, previous, now);
    }
    return problemEvent(name, state, previous, problems, reported, now);
  }

  private static Optional<FleetEvent> recoveryEvent(String name, ObservedState previous, long now) {
    String span = Spans.approximate(now - previous.sinceMillis());
    if (UNHEALTHY_STATES.contains(previous.state())) {
      String text = "%s is well again after %s.".formatted(name, span);
      return Optional.of(FleetEvent.of(now, "ok", List.of(name), text, true));
    }
    // Report a return only for a peer that was reachable before, not for first contact after this
    // node's start.
    return previous.everReachable()
        ? Optional.of(
            FleetEvent.of(
                now, "ok", List.of(name), "%s is back after %s.".formatted(name, span), true))
        : Optional.empty();
  }

  private static Optional<FleetEvent> problemEvent(
      String name,
      String state,
      ObservedState previous,
      List<ProblemRow> problems,
      Set<String> reported,
      long now) {
    Optional<ProblemRow> problem =
        problems.stream()
            .filter(each -> each.nodes().contains(name))
            .filter(each -> isCause(each, state))
            .findFirst();
    if (NodeRow.isGone(state) && !previous.everReachable()) {
      return Optional.empty();
    } else if (problem.isEmpty()) {
      // A shutdown notice may only mean that the agent is restarting.
      String text =
          state.equals("offline")
              ? "The agent of " + name + " stopped."
              : name + " is " + state + ".";
      return Optional.of(FleetEvent.of(now, state, List.of(name), text, false));
    }
    String what = problem.get().what();
    return reported.add(what)
        ? Optional.of(FleetEvent.of(now, state, problem.get().nodes(), what, false))
        : Optional.empty();
  }

  /** Whether a problem explains a machine's state. The machine may also have unrelated problems. */
  private static boolean isCause(ProblemRow problem, String state) {
    return NodeRow.isGone(state)
        ? Acknowledgement.MISSING.equals(problem.about())
        : problem.fields().containsKey("reading");
  }

  private Optional<FleetEvent> linkEvent(LinkRow row, long now) {
    String name = row.name();
    String state = row.state();
    ObservedState previous = links.get(name);
    boolean isUp = row.isUp();
    if (previous != null && previous.state().equals("up") == isUp) {
      return Optional.empty();
    }
    links.put(
        name,
        new ObservedState(state, now, isUp || (previous != null && previous.everReachable())));
    if (previous == null || !previous.everReachable()) {
      return Optional.empty();
    }
    String text =
        isUp
            ? "The link %s is up again after %s."
                .formatted(name, Spans.approximate(now - previous.sinceMillis()))
            : "The link %s went down: %s.".formatted(name, row.reason());
    return Optional.of(FleetEvent.of(now, isUp ? "up" : "down", List.of(), text, isUp));
  }
}
