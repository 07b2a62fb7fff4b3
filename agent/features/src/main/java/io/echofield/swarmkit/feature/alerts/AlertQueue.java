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
  private static final int QUEUED_ALERTS_MAX = 200;

  /**
   * Maximum number of delayed alerts that are sent individually. More are combined into a summary.
   */
  private static final int INDIVIDUAL_ALERTS_MAX = 5;

  /** Age after which queued alerts are combined into a summary. */
  private static final Duration SUMMARY_AGE = Duration.ofDays(7);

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
    private boolean persistent;

    private Offer(boolean persistent) {
      this.persistent = persistent;
    }
  }

  /** An alert in the queue. Entries are compared by identity, because two alerts may be equal. */
  static final class Entry {
    final QueuedAlert queued;
    private final Offer offer;

    private Entry(QueuedAlert queued, Offer offer) {
      this.queued = queued;
      this.offer = offer;
    }

    /** Whether the caller is still waiting for the result of the first attempt. */
    boolean isFirstAttempt() {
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
        .forEach(queued -> entries.add(new Entry(queued, earlier)));
  }

  /**
   * Adds the copies of one alert.
   *
   * @param persistent whether the copies stay queued even if no destination accepts one
   */
  Offer add(List<QueuedAlert> copies, boolean persistent) {
    Offer offer = new Offer(persistent);
    copies.forEach(queued -> entries.add(new Entry(queued, offer)));
    if (copies.isEmpty()) {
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
    return entries.stream().map(each -> each.queued.route()).distinct().toList();
  }

  List<Entry> entriesFor(Route route) {
    return entries.stream().filter(each -> each.queued.route().equals(route)).toList();
  }

  List<Entry> entriesFor(Route route, AlertClass alertClass) {
    return entriesFor(route).stream()
        .filter(each -> AlertClass.of(each.queued.alert()) == alertClass)
        .toList();
  }

  /**
   * Returns the number of persistent alerts queued for a route. Callers count the others
   * themselves.
   */
  long queuedCount(Route route) {
    return entriesFor(route).stream().filter(each -> each.offer.persistent).count();
  }

  /**
   * Returns the entries for the next message: one, or several for a summary.
   *
   * @param refused whether the last message was refused; its text may be the reason, so a new alert
   *     goes first
   */
  List<Entry> next(Route route, AlertClass alertClass, boolean refused, Instant now) {
    List<Entry> all = entriesFor(route, alertClass);
    Optional<Entry> fresh = all.stream().filter(Entry::isFirstAttempt).findFirst();
    if (refused && fresh.isPresent()) {
      return List.of(fresh.get());
    }
    // Keep new alerts out of the summary, which only has room for the oldest texts.
    List<Entry> late = all.stream().filter(each -> !each.isFirstAttempt()).toList();
    boolean old =
        !late.isEmpty() && late.getFirst().queued.alert().time().isBefore(now.minus(SUMMARY_AGE));
    return old || late.size() > INDIVIDUAL_ALERTS_MAX ? late : List.of(all.getFirst());
  }

  /**
   * Removes entries whose message was accepted.
   *
   * @param deferred recipients that get the message later
   */
  void markDelivered(List<Entry> sent, Alert message, List<String> deferred) {
    entries.removeAll(sent);
    Entry last = sent.getLast();
    QueuedAlert queued = sent.size() == 1 ? last.queued : last.queued.withAlert(message);
    deferred.forEach(
        receiver -> entries.add(new Entry(queued.withRecipient(receiver), last.offer)));
    sent.forEach(each -> each.offer.persistent = true);
    save();
    sent.forEach(each -> each.offer.accepted.complete(true));
  }

  /**
   * Fails each pending offer that has no copy on a busy route, that is, no delivery in progress.
   */
  void failIdleOffers(Set<Route> busy) {
    for (Offer offer :
        entries.stream().filter(Entry::isFirstAttempt).map(each -> each.offer).toList()) {
      if (entries.stream()
          .noneMatch(each -> each.offer.equals(offer) && busy.contains(each.queued.route()))) {
        entries.removeIf(each -> each.offer.equals(offer) && !offer.persistent);
        offer.accepted.complete(false);
      }
    }
  }

  private void save() {
    for (Route route : routes()) {
      for (AlertClass alertClass : AlertClass.values()) {
        List<Entry> kept =
            entriesFor(route, alertClass).stream().filter(each -> each.offer.persistent).toList();
        entries.removeAll(kept.subList(0, Math.max(0, kept.size() - QUEUED_ALERTS_MAX)));
      }
    }
    file.write(
        entries.stream()
            .filter(each -> each.offer.persistent)
            .map(each -> each.queued.toDocument())
            .toList());
  }
}
