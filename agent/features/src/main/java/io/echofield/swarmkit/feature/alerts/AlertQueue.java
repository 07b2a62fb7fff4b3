package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.feature.alerts.QueuedAlert.Route;
import io.echofield.swarmkit.notice.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The alerts that are not delivered yet, oldest first. Not thread-safe. */
final class AlertQueue {
  /** Maximum number of alerts per route and alert class. Beyond it, the oldest are dropped. */
  private static final int LETTERS_MAX = 200;

  /**
   * Maximum number of delayed alerts that are sent individually. More are combined into a summary.
   */
  private static final int SINGLY_MAX = 5;

  /** Age after which queued alerts are combined into a summary. */
  private static final Duration LONG = Duration.ofDays(7);

  /** The queued copies of one alert. */
  static final class Offer {
    /**
     * Completes with true once a destination accepts a copy, or with false if none did and no
     * attempt is in progress.
     */
    final CompletableFuture<Boolean> accepted = new CompletableFuture<>();

    /**
     * Whether the queue stores and retries the copies. Until then, the caller is responsible for
     * retries.
     */
    private boolean kept;

    private Offer(boolean kept) {
      this.kept = kept;
    }
  }

  /** An alert in the queue. Entries are compared by identity, because two alerts may be equal. */
  static final class Entry {
    final QueuedAlert letter;
    private final Offer offer;

    private Entry(QueuedAlert letter, Offer offer) {
      this.letter = letter;
      this.offer = offer;
    }

    /** Whether the caller is still waiting for the result of the first attempt. */
    boolean isFresh() {
      return !offer.accepted.isDone();
    }
  }

  private final JsonListFile file;
  private final List<Entry> entries = new ArrayList<>();

  /** Creates a queue with the alerts stored in the file that match {@code wanted}. */
  AlertQueue(JsonListFile file, Predicate<QueuedAlert> wanted) {
    this.file = file;
    Offer earlier = new Offer(true);
    earlier.accepted.complete(false);
    file.read().stream()
        .map(QueuedAlert::read)
        .flatMap(Optional::stream)
        .filter(wanted)
        .forEach(letter -> entries.add(new Entry(letter, earlier)));
  }

  /**
   * Adds the copies of one alert.
   *
   * @param kept whether the copies stay queued even if no destination accepts one
   */
  Offer add(List<QueuedAlert> letters, boolean kept) {
    Offer offer = new Offer(kept);
    letters.forEach(letter -> entries.add(new Entry(letter, offer)));
    if (letters.isEmpty()) {
      offer.accepted.complete(false);
    }
    save();
    return offer;
  }

  void withdraw(Offer offer) {
    entries.removeIf(each -> each.offer.equals(offer));
    save();
  }

  /** Returns the routes with queued notices. */
  List<Route> routes() {
    return entries.stream().map(each -> each.letter.route()).distinct().toList();
  }

  List<Entry> of(Route route) {
    return entries.stream().filter(each -> each.letter.route().equals(route)).toList();
  }

  List<Entry> of(Route route, AlertClass quota) {
    return of(route).stream().filter(each -> AlertClass.of(each.letter.alert()) == quota).toList();
  }

  /**
   * Returns the number of persistent alerts queued for a route. Callers count the others
   * themselves.
   */
  long waiting(Route route) {
    return of(route).stream().filter(each -> each.offer.kept).count();
  }

  /**
   * Returns the entries for the next message: one, or several for a summary.
   *
   * @param refused whether the last message was refused; its text may be the reason, so a new alert
   *     goes first
   */
  List<Entry> next(Route route, AlertClass quota, boolean refused, Instant now) {
    List<Entry> all = of(route, quota);
    Optional<Entry> fresh = all.stream().filter(Entry::isFresh).findFirst();
    if (refused && fresh.isPresent()) {
      return List.of(fresh.get());
    }
    // A new alert is not hidden in a summary, which has room for the oldest texts only.
    List<Entry> late = all.stream().filter(each -> !each.isFresh()).toList();
    boolean old = !late.isEmpty() && late.get(0).letter.alert().time().isBefore(now.minus(LONG));
    return old || late.size() > SINGLY_MAX ? late : List.of(all.get(0));
  }

  /**
   * Removes entries whose message was accepted.
   *
   * @param deferred recipients that get the message later
   */
  void delivered(List<Entry> sent, Alert message, List<String> deferred) {
    entries.removeAll(sent);
    Entry last = sent.get(sent.size() - 1);
    QueuedAlert letter = sent.size() == 1 ? last.letter : last.letter.with(message);
    deferred.forEach(receiver -> entries.add(new Entry(letter.only(receiver), last.offer)));
    sent.forEach(each -> each.offer.kept = true);
    save();
    sent.forEach(each -> each.offer.accepted.complete(true));
  }

  /**
   * Fails each pending offer that has no copy on a busy route, that is, no delivery in progress.
   */
  void giveUp(Set<Route> busy) {
    for (Offer offer : entries.stream().filter(Entry::isFresh).map(each -> each.offer).toList()) {
      if (entries.stream()
          .noneMatch(each -> each.offer.equals(offer) && busy.contains(each.letter.route()))) {
        entries.removeIf(each -> each.offer.equals(offer) && !offer.kept);
        offer.accepted.complete(false);
      }
    }
  }

  private void save() {
    for (Route route : routes()) {
      for (AlertClass quota : AlertClass.values()) {
        List<Entry> kept = of(route, quota).stream().filter(each -> each.offer.kept).toList();
        entries.removeAll(kept.subList(0, Math.max(0, kept.size() - LETTERS_MAX)));
      }
    }
    file.write(
        entries.stream()
            .filter(each -> each.offer.kept)
            .map(each -> each.letter.document())
            .toList());
  }
}
