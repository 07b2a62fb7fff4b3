package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Determines which machines are expected to be away. Called on the driver thread. */
public final class Presence {
  /** Silence after which a machine without an alert, such as a ship at sea, is considered away. */
  private static final long AWAY_AFTER_MILLIS = 24 * 3_600_000L;

  /**
   * Maximum number of announced absences that are listed by name. Beyond that, only a count is
   * shown.
   */
  private static final int LISTED_NAMES_MAX = 3;

  private final AlertIndex alertIndex;
  private final long nowMillis;
  private final boolean judgesVisits;

  public Presence(NodeSnapshot snapshot) {

    this.alertIndex = snapshot.alertIndex();
    this.nowMillis = snapshot.nowMillis();
    this.judgesVisits = alertIndex.judgesVisits(snapshot.node());
  }

  /**
   * The part of a machine's row that says whether it is expected to be away.
   *
   * @param lateSince when the machine should have been back
   */
  public record Absence(
      Optional<String> awayUntil, Optional<Boolean> comesAndGoes, Optional<String> lateSince)
      implements Inlined {}

  /** The machines that are away, and a sentence about them. */
  public record Away(List<String> nodes, String text) {}

  private OptionalLong awayUntil(Author machine) {
    return alertIndex.announcedAbsence(machine).stream()
        .mapToLong(Announcement::untilMillis)
        .filter(until -> until > nowMillis)
        .findFirst();
  }

  /**
   * Returns when a missing machine was due back; empty if that is in the future, or if it has been
   * seen since.
   */
  OptionalLong lateSince(PeerView view) {
    long lastSeenMillis = view.peer().map(Peer::lastSeenWallMillis).orElse(0L);
    if (view.state().isReachable() || alertIndex.hasLongestAbsence(AlertedMachine.idOf(view))) {
      return OptionalLong.empty();
    }
    return view.author().flatMap(alertIndex::announcedAbsence).stream()
        .mapToLong(Announcement::untilMillis)
        .filter(until -> until <= nowMillis && until > lastSeenMillis)
        .findFirst();
  }

  /**
   * Returns when a missing machine's longest absence ended. A node that does not judge visits
   * follows an alert.
   */
  OptionalLong overdueSince(PeerView view) {
    Author machine = AlertedMachine.idOf(view);
    return !view.state().isReachable() && (judgesVisits || alertIndex.isReportedMissing(machine))
        ? alertIndex.overdueSince(machine, view.lastSeenWallMillis(), nowMillis)
        : OptionalLong.empty();
  }

  /** Returns whether a machine is unreachable and its absence is expected. */
  public boolean isAway(PeerView view) {
    boolean longGone =
        view.peer().filter(peer -> !alertIndex.isReportedMissing(peer.author())).isPresent()
            && nowMillis - view.sinceWallMillis() > AWAY_AFTER_MILLIS;
    boolean expected =
        view.author()
            .filter(id -> awayUntil(id).isPresent() || alertIndex.isIntermittent(id))
            .isPresent();
    return !view.state().isReachable()
        && lateSince(view).isEmpty()
        && overdueSince(view).isEmpty()
        && (longGone || expected);
  }

  /** Returns the reason for a state. A machine with a longest absence owes nobody a beacon. */
  public static String reason(PeerView view, AlertIndex alertIndex) {
    boolean mayBeSilent =
        !view.state().isReachable()
            && !view.isCarried()
            && view.peer()
                .filter(peer -> !peer.isShutDown() && alertIndex.hasLongestAbsence(peer.author()))
                .isPresent();
    return mayBeSilent ? "no news since the last contact" : view.reason();
  }

  public Absence of(PeerView view) {
    OptionalLong late = lateSince(view);
    return of(view.author(), late.isPresent() ? late : overdueSince(view));
  }

  /** Returns the absence that this node has announced for itself. */
  public Absence ofSelf(Author self) {
    return of(Optional.of(self), OptionalLong.empty());
  }

  private Absence of(Optional<Author> machine, OptionalLong lateSince) {
    return new Absence(
        machine.map(this::awayUntil).flatMap(Presence::time),
        Documents.unlessFalse(machine.filter(alertIndex::isIntermittent).isPresent()),
        time(lateSince));
  }

  private static Optional<String> time(OptionalLong wallMillis) {
    return wallMillis.stream().mapToObj(Documents::time).findFirst();
  }

  /** Returns a summary of the machines that are away; see {@link #isAway}. */
  public Away describeAway(List<PeerView> away) {
    List<Reason> sentences = new ArrayList<>();
    List<PeerView> others = new ArrayList<>();
    for (PeerView view : away) {
      Reason named = Phrase.AWAY_UNTIL.reason().with("node", view.label());
      view.author()
          .map(this::awayUntil)
          .orElse(OptionalLong.empty())
          .ifPresentOrElse(
              until -> sentences.add(named.withTime("until", until)), () -> others.add(view));
    }
    if (sentences.size() > LISTED_NAMES_MAX) {
      Reason counted = Phrase.AWAY_ANNOUNCED.reason().with("count", sentences.size());
      sentences.clear();
      sentences.add(counted);
    }
    if (!others.isEmpty()) {
      long newest = others.stream().mapToLong(PeerView::sinceWallMillis).max().getAsLong();
      sentences.add(
          (others.size() == 1 ? Phrase.AWAY_LONG : Phrase.AWAY_LONG_MANY)
              .reason()
              .with("node", others.getFirst().label())
              .with("count", others.size())
              .withSpan("span", nowMillis - newest));
    }
    return new Away(
        away.stream().map(PeerView::label).toList(),
        sentences.stream().map(MessageCatalog::of).collect(Collectors.joining(" ")));
  }
}
