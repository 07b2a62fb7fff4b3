package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.alert.Absences;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.alert.Maintenance;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Finds machines that are missing or out of sync, with one problem per cause (see {@link
 * Absences}), and broken links that isolate no machine.
 */
final class MissingProblems {
  /** How long a machine may take to appear or return before its absence needs attention. */
  private static final long GRACE_PERIOD_MILLIS = 300_000;

  /** Time after which a link that is still connecting is considered broken. */
  private static final long CONNECT_TIMEOUT_MILLIS = 15_000;

  private final NodeSnapshot snapshot;
  private final Presence presence;
  private final List<LinkStatus> links;
  private final Map<LinkName, LinkStatus> brokenLinks = new TreeMap<>();
  private final List<Problem> problems = new ArrayList<>();

  MissingProblems(NodeSnapshot snapshot) {
    this.snapshot = snapshot;
    this.presence = new Presence(snapshot);
    // Ignore discovered fallback links: nearby peers come and go, and a shared address may be meant
    // for later use.
    this.links =
        snapshot.links().stream()
            .filter(link -> !(link.found() && OwnLinks.isFallback(link.name())))
            .toList();
    for (LinkStatus link : links) {
      // A link that was down, even before a restart, is still down while it tries to reconnect.
      boolean stillDown =
          link.state() == LinkStatus.State.CONNECTING
              && !link.isDrive()
              && snapshot.nowMillis() - snapshot.history().sinceMillis(link)
                  > CONNECT_TIMEOUT_MILLIS;
      if (link.isBroken(snapshot.nowMillis()) || stillDown) {
        brokenLinks.put(link.name(), link);
      }
    }
  }

  List<Problem> findAll(List<PeerView> peers) {
    List<PeerView> notSeenYet = new ArrayList<>();
    List<PeerView> missing = new ArrayList<>();
    List<PeerView> down = new ArrayList<>();
    // Until the links are up after a start, an old report says nothing about its machine.
    boolean connects =
        brokenLinks.isEmpty()
            && links.stream().anyMatch(link -> link.state() == LinkStatus.State.CONNECTING);
    for (PeerView view : peers) {
      if (view.state().isReachable() || presence.isAway(view)) {
        continue;
      }
      OptionalLong late = presence.lateSince(view);
      if (late.isPresent()) {
        Reason reason = ProblemCode.LATE.reason().withTime("until", late.getAsLong());
        problems.add(problem(reason, List.of(view)).startedAt(late.getAsLong()));
      } else if (presence.overdueSince(view).isPresent()) {
        problems.add(overdueProblem(view, presence.overdueSince(view).getAsLong()));
      } else if (view.peer().isEmpty()
          ? view.author().isPresent() && isRecent(view, true)
          : connects && isStartUnobserved(view)) {
        notSeenYet.add(view);
      } else if (view.state() == PeerState.SUSPECT && isRecent(view, false)) {
        problems.add(
            problem(ProblemCode.MAY_BE_GONE.reason().with("cause", view.reason()), List.of(view)));
      } else if (hasJustStarted(view)) {
        problems.add(problem(ProblemCode.JUST_STARTED.reason(), List.of(view)));
      } else if (view.peer().filter(Peer::isShutDown).isEmpty()) {
        missing.add(view);
      } else if (staysDown(view)) {
        down.add(view);
      } else if (isExpectedBack(view)) {
        problems.add(problem(ProblemCode.MAY_BE_RESTARTING.reason(), List.of(view)));
      }
    }
    for (Absences.Group group :
        new Absences(snapshot.history().links(), any -> false).groupByCause(down)) {
      long at = group.machines().getFirst().sinceWallMillis();
      problems.add(problem(ProblemCode.SHUT_DOWN.reason().withTime("at", at), group.machines()));
    }
    if (!notSeenYet.isEmpty()) {
      problems.add(problem(ProblemCode.NOT_HEARD_YET.reason(), notSeenYet));
    }
    Map<LinkName, LinkStatus> unreportedLinks = new TreeMap<>(brokenLinks);
    Absences absences = new Absences(snapshot.history().links(), brokenLinks::containsKey);
    for (Absences.Group group : absences.groupByCause(missing)) {
      Optional<LinkStatus> link = group.link().map(unreportedLinks::remove);
      problems.add(
          link.map(status -> cutOffProblem(status, group))
              .orElseGet(() -> silentProblem(group.machines())));
    }
    unreportedLinks.values().forEach(link -> problems.add(linkDownProblem(link)));
    List<PeerView> behind = snapshot.divergedPeers();
    if (!behind.isEmpty()) {
      problems.add(problem(ProblemCode.LEDGER_DIFFERS.reason(), behind).startedAt(0));
    }
    return problems;
  }

  /**
   * Returns whether a machine that shut down has an alert, or would have one if this node sent
   * alerts.
   */
  private boolean staysDown(PeerView view) {
    long downMillis = snapshot.nowMillis() - view.sinceWallMillis();
    return snapshot.alertIndex().isReportedMissing(AlertedMachine.idOf(view))
        || (isExpectedBack(view) && downMillis >= snapshot.info().incidents().silentAfterMillis());
  }

  private boolean isExpectedBack(PeerView view) {
    return snapshot.info().incidents().expectsBack(view)
        && Maintenance.endMillis(view) <= snapshot.nowMillis();
  }

  /**
   * Returns whether the peer's state began within the grace period or, with {@code
   * includeOwnStart}, this node started within it.
   */
  private boolean isRecent(PeerView view, boolean includeOwnStart) {
    long since =
        Math.max(view.sinceWallMillis(), includeOwnStart ? snapshot.history().startedMillis() : 0);
    return snapshot.nowMillis() - since <= GRACE_PERIOD_MILLIS;
  }

  /** Returns whether a machine sent a message a moment ago and has not reported its health yet. */
  private boolean hasJustStarted(PeerView view) {
    return view.state() == PeerState.SILENT
        && view.peer()
            .filter(peer -> !peer.isShutDown() && peer.report().isEmpty())
            .filter(peer ->
                snapshot.nowMillis() - peer.lastSeenWallMillis() < Absences.SAME_CAUSE_MILLIS)
            .isPresent();
  }

  private Problem problem(Reason reason, List<PeerView> views) {
    List<Problem.Machine> machines =
        views.stream()
            .sorted(Comparator.comparing(PeerView::label, NaturalOrder.NAMES))
            .map(snapshot::machine)
            .toList();
    Reason named = reason.with("nodes", machines.stream().map(Problem.Machine::name).toList());
    Problem problem = new Problem(named, machines);
    if (!views.getFirst().state().isReachable()) {
      problem.subject(Acknowledgement.MISSING, HealthState.CRITICAL);
    }
    return problem
        .advise(problem.responsible(), named.with("typed", machines.getFirst().commandName()))
        .startedAt(views.stream().mapToLong(PeerView::sinceWallMillis).min().orElseThrow());
  }

  private Problem overdueProblem(PeerView view, long sinceMillis) {
    long longest =
        snapshot.alertIndex().availability(AlertedMachine.idOf(view)).longestAbsenceMillis();
    Reason reason =
        ProblemCode.OVERDUE
            .reason()
            .withSpan("span", snapshot.nowMillis() - view.lastSeenWallMillis())
            .withSpan("limit", longest);
    return problem(reason, List.of(view)).startedAt(sinceMillis);
  }

  private Problem cutOffProblem(LinkStatus link, Absences.Group group) {
    return problem(reason(ProblemCode.CUT_OFF, link), group.machines())
        .startedAt(snapshot.history().sinceMillis(link));
  }

  /**
   * Returns the problem for a group of silent peers, given in the order in which they fell silent.
   */
  private Problem silentProblem(List<PeerView> views) {
    PeerView first = views.getFirst();
    if (first.peer().isEmpty()) {
      return problem(ProblemCode.NEVER_HEARD.reason(), views);
    }
    if (views.stream().allMatch(PeerView::isCarried)) {
      long ageMillis = snapshot.nowMillis() - first.sinceWallMillis();
      return problem(ProblemCode.ONLY_VISITED.reason().withSpan("span", ageMillis), views);
    }
    boolean gone = first.state() == PeerState.OFFLINE;
    Problem problem = problem((gone ? ProblemCode.GONE : ProblemCode.SILENT).reason(), views);
    List<Optional<LinkName>> last = views.stream().map(snapshot.history().links()::of).toList();
    last.getFirst()
        .filter(link -> last.stream().distinct().count() == 1)
        .filter(link -> !OwnLinks.isBuiltIn(link.text()))
        .ifPresent(link -> problem.addDetail(Phrase.LAST_LINK.reason().with("link", link.text())));
    if (isStartUnobserved(first)) {
      problem.addDetail(Phrase.UNWATCHED.reason().with("self", snapshot.self().name()));
    }
    return problem;
  }

  private boolean isStartUnobserved(PeerView view) {
    return view.author()
        .flatMap(snapshot.history()::of)
        .filter(s -> !s.startObserved())
        .isPresent();
  }

  private Problem linkDownProblem(LinkStatus link) {
    // No other link replaces a drive, and a drive does not recover without a person.
    boolean needed = brokenLinks.size() == links.size() || link.isDrive();
    return new Problem(
            reason(needed ? ProblemCode.LINK_DOWN : ProblemCode.SPARE_LINK_DOWN, link),
            List.of(snapshot.self()))
        .subject("link-" + link.name(), HealthState.DEGRADED)
        .startedAt(snapshot.history().sinceMillis(link));
  }

  private static Reason reason(ProblemCode code, LinkStatus link) {
    return code.reason()
        .with("link", link.name().text())
        .with("cause", link.reason())
        .with("advice", link.next());
  }
}
