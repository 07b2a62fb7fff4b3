package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.ReadingText;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.node.ContinuityView;
import io.echofield.swarmkit.core.node.EntriesAhead;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.IncarnationDetector;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the problems of this node that are not covered by health readings or missing machines. */
final class OwnProblems {
  /** How long refused frames are reported. */
  private static final long REFUSAL_WINDOW_MILLIS = 600_000;

  private final NodeSnapshot snapshot;
  private final SwarmNode node;
  private final List<Problem> problems = new ArrayList<>();

  OwnProblems(NodeSnapshot snapshot) {
    this.snapshot = snapshot;
    this.node = snapshot.node();
  }

  /**
   * Returns all problems of this node, including {@code externalProblems}, which were found outside
   * the core.
   */
  List<Problem> findAll(List<Reason> externalProblems) {
    externalProblems.stream()
        .filter(reason -> reason.code() != ProblemCode.BROKER_MISSING || hasOnlyFallbacks())
        .forEach(this::addExternal);

    checkDataFolder(node.continuity(snapshot.nowMillis()));
    if (node.roster().isPaused()) {
      add(pauseOfSwarm());
    }
    if (node.roster()
        .keyHolders(node.ledger().reader())
        .membersWithoutKey()
        .contains(node.self())) {
      add(ProblemCode.KEY_MISSING.reason().with("type_on", NodeNames.authorities(node)));
    }
    if (node.forgedEntries() > 0) {
      add(ProblemCode.FORGED_ENTRIES.reason().with("count", node.forgedEntries()));
    }
    node.entriesAhead().forEach(this::checkClockAhead);
    long unread = node.ledger().index().unreadEntries();
    if (node.ledger().index().isOutOfSpace()) {
      add(ProblemCode.INDEX_LACKS_ROOM.reason());
    } else if (unread > 0 && !node.ledger().isSmall()) {
      add(
          ProblemCode.INDEXING
              .reason()
              .with("percent", 100 - unread * 100 / node.ledger().arrivals()));
    }
    long windowStartMillis = snapshot.nowMillis() - REFUSAL_WINDOW_MILLIS;
    node.rejections()
        .counts()
        .forEach((refusal, count) -> {
          if (node.rejections().occurredSince(refusal, windowStartMillis)
              && !refusal.equals(FrameCodec.OWN_EARLIER_KEY)) {
            add(refusalReason(node, refusal, windowStartMillis).with("count", count));
          }
        });
    problems.addAll(duplicateNames());
    if (!snapshot.info().live() && !snapshot.peers().isEmpty()) {
      add(ProblemCode.NOT_RUNNING.reason());
    }
    return problems;
  }

  /**
   * Returns whether only fallback links are up. A node needs no broker of its own while a
   * configured link is up.
   */
  private boolean hasOnlyFallbacks() {
    List<LinkStatus> up =
        snapshot.links().stream().filter(link -> link.state() == LinkStatus.State.UP).toList();
    return !up.isEmpty() && up.stream().map(LinkStatus::name).allMatch(OwnLinks::isFallback);
  }

  /**
   * Reports entries with future timestamps, naming both machines, unless one of them already
   * reports a wrong clock.
   */
  private void checkClockAhead(EntriesAhead.FutureEntries entries) {
    Problem.Machine peer = snapshot.machine(entries.last().author());
    Optional<HealthReport> theirs =
        node.board().viewIfReachable(peer.id(), snapshot.nowMillis()).flatMap(PeerView::report);
    if (Stream.of(node.report(), theirs)
        .flatMap(Optional::stream)
        .allMatch(report -> report.reading(PeerClocks.READING).isEmpty())) {
      Reason reason =
          ProblemCode.ENTRIES_AHEAD
              .reason()
              .with("node", snapshot.self().name())
              .with("peer", peer.name())
              .with("count", entries.count())
              .with("offset", ReadingText.clockOffset(entries.aheadMillis()));
      problems.add(new Problem(reason, List.of(peer)));
    }
  }

  private void addExternal(Reason reason) {
    if (reason.fields().get("members") instanceof List<?> names) {
      List<Problem.Machine> machines =
          snapshot.peers().stream()
              .filter(view -> view.author().map(node::nameOf).filter(names::contains).isPresent())
              .map(snapshot::machine)
              .toList();
      if (!machines.isEmpty()) {
        problems.add(new Problem(reason, machines));
      }
      return;
    }
    if (!ProblemCode.endsByAck(reason.code().word())) {
      add(reason);
      return;
    }
    Problem.Machine machine =
        node.roster().members().stream()
            .filter(member -> member.name().text().equals(reason.text("node")))
            .findFirst()
            .map(member -> snapshot.machine(member.author()))
            .orElse(snapshot.self());
    problems.add(
        new Problem(reason, List.of(machine)).subject(reason.text("about"), HealthState.CRITICAL));
  }

  private void add(Reason reason) {
    problems.add(problem(reason));
  }

  private Problem problem(Reason reason) {
    return new Problem(reason.with("node", snapshot.self().name()), List.of(snapshot.self()));
  }

  private void checkDataFolder(ContinuityView view) {
    // Once the health report includes the duplicate node, it is reported from there, as for any
    // peer.
    boolean reported =
        node.report()
            .filter(report -> report.readings().contains(IncarnationDetector.DUPLICATE))
            .isPresent();
    view.currentBreak()
        .filter(discontinuity -> !reported)
        .ifPresent(discontinuity ->
            problems.add(
                problem(code(discontinuity).reason().with("detail", discontinuity.detail()))
                    .startedAt(discontinuity.sinceWallMillis())));
    if (!view.writeError().isEmpty()) {
      add(ProblemCode.CONTINUITY_UNWRITTEN.reason().with("cause", view.writeError()));
    }
  }

  private static ProblemCode code(ContinuityBreak discontinuity) {
    return switch (discontinuity.kind()) {
      case RESTORED -> ProblemCode.FOLDER_RESTORED;
      case COPIED -> ProblemCode.FOLDER_COPIED;
      case LOST_PARTS -> ProblemCode.STORE_PARTS_LOST;
      case ELSEWHERE -> ProblemCode.DUPLICATE_NODE;
    };
  }

  private Reason pauseOfSwarm() {
    return snapshot
        .alertIndex()
        .swarmPause()
        .filter(pause -> pause.getValue().untilMillis() > 0)
        .map(pause ->
            (snapshot.nowMillis() < pause.getValue().untilMillis()
                    ? ProblemCode.SWARM_PAUSED_UNTIL
                    : ProblemCode.SWARM_PAUSE_OVERDUE)
                .reason()
                .withTime("until", pause.getValue().untilMillis())
                .with("note", pause.getValue().reason())
                .with("by", snapshot.names().of(pause.getKey())))
        .orElseGet(ProblemCode.SWARM_PAUSED::reason)
        .with("type_on", NodeNames.authorities(node));
  }

  /** Returns the problem for refused frames, naming the known senders since {@code sinceMillis}. */
  static Reason refusalReason(SwarmNode node, String refusal, long sinceMillis) {
    List<Author> senders = node.rejections().senders(refusal, sinceMillis);
    List<String> members = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    for (Author sender : senders) {
      if (node.roster().member(sender).isPresent()) {
        members.add(node.nameOf(sender));
      } else if (node.roster().formerMember(sender).isPresent()) {
        removed.add(node.nameOf(sender));
      }
    }
    if (refusal.equals(FrameCodec.OPEN_SWARM)) {
      return ProblemCode.FRAMES_OF_OPEN_SWARM.reason();
    } else if (members.isEmpty() && !removed.isEmpty()) {
      return ProblemCode.FRAMES_OF_REMOVED.reason().with("nodes", removed);
    } else if (refusal.equals(FrameCodec.NOT_ENCRYPTED)) {
      return ProblemCode.FRAMES_NOT_ENCRYPTED.reason().with("nodes", members);
    } else if (refusal.equals(FrameCodec.EARLIER_KEY)) {
      return ProblemCode.FRAMES_WITH_FORMER_KEY.reason().with("nodes", members);
    }
    return members.isEmpty()
        ? ProblemCode.FRAMES_REFUSED.reason().with("cause", refusal)
        : ProblemCode.FRAMES_WITH_OTHER_KEY.reason().with("nodes", members);
  }

  /**
   * Returns a problem for each name that several nodes share. Machines cloned from one image work,
   * because their keys differ, but users confuse them.
   */
  List<Problem> duplicateNames() {
    if (!snapshot.info().live()) {
      return List.of();
    }
    Map<String, List<String>> keys = new TreeMap<>();
    keys.put(
        snapshot.self().name(), new ArrayList<>(List.of(node.self().brief() + ".. (this node)")));
    for (PeerView view : snapshot.peers()) {
      view.peer()
          .filter(peer -> view.state().isReachable())
          .ifPresent(peer ->
              keys.computeIfAbsent(peer.name(), any -> new ArrayList<>())
                  .add(peer.author().brief() + ".."));
    }
    keys.values().removeIf(same -> same.size() == 1);
    List<Problem> shared = new ArrayList<>();
    keys.forEach((name, same) ->
        shared.add(
            problem(
                ProblemCode.SAME_NAME
                    .reason()
                    .with("count", same.size())
                    .with("name", name.isEmpty() ? "nothing" : name)
                    .with("keys", same))));
    return List.copyOf(shared);
  }
}
