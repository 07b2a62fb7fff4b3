package io.echofield.swarmkit.core.alarm;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.Now;
import io.echofield.swarmkit.core.node.StalledTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the machines that people should know about. On the node's thread. */
final class TroubleFinder {
  /** A machine that restarts is expected back within this time. */
  static final long RESTART_MILLIS = 15 * 60_000;

  /** A task that waits for people may still be settled by somebody who is there. */
  private static final long STALLED_MILLIS = 5 * 60_000;

  /** Machines behind others may report this rarely, by radio. */
  private static final long FAR_MILLIS = 60 * 60_000;

  /** How many times the usual pause between its reports a machine may be silent. */
  private static final long PAUSES = 4;

  private final AlarmBook book;
  private final LastLinks links;
  private final long usualMillis;

  /** How often each machine behind others reports. */
  private final SortedMap<Author, Rhythm> rhythms = new TreeMap<>();

  private long startedMono = Long.MIN_VALUE;

  /** When a machine last reported, and its last two pauses; 0 if unknown. */
  private record Rhythm(long heardMillis, long pauseMillis, long pauseBeforeMillis) {
    Rhythm next(Rhythm news) {
      long pause = news.heardMillis - heardMillis;
      return pause <= 0 || pause > FAR_MILLIS
          ? new Rhythm(news.heardMillis, pauseMillis, pauseBeforeMillis)
          : new Rhythm(news.heardMillis, pause, pauseMillis);
    }

    long patienceMillis() {
      long usual = Math.max(pauseMillis, pauseBeforeMillis);
      return usual == 0 ? FAR_MILLIS : Math.min(PAUSES * usual, FAR_MILLIS);
    }
  }

  /** {@code usualMillis}: how long a machine is missing until people should know. */
  TroubleFinder(AlarmBook book, LastLinks links, long usualMillis) {
    this.book = book;
    this.links = links;
    this.usualMillis = usualMillis;
  }

  /**
   * Returns the machines that are missing, in a critical state, or waiting for people.
   *
   * @param paused machines to leave out
   * @param repairs whether a machine is still trying to repair itself
   * @param stalledTasks what machines wait for from people
   */
  List<Trouble> find(
      List<PeerView> views,
      List<Author> paused,
      Repairing repairs,
      Map<Author, StalledTask> stalledTasks,
      Now now) {
    startedMono = startedMono == Long.MIN_VALUE ? now.monoMillis() : startedMono;
    List<Trouble> found = new ArrayList<>();
    for (PeerView view : views) {
      follow(view);
      if (paused.contains(Machine.idOf(view))) {
        continue;
      }
      Optional<StalledTask> stalled = Optional.ofNullable(stalledTasks.get(Machine.idOf(view)));
      if (view.state() == PeerState.CRITICAL && !triesAll(view, repairs)) {
        found.add(
            trouble(view, Kind.CRITICAL, view.sinceWallMillis(), usualMillis, now).with(stalled));
      } else if (!view.state().isThere()) {
        missing(view, now).ifPresent(found::add);
      } else if (stalled.isPresent() && view.state() != PeerState.CRITICAL) {
        long patience = Math.min(STALLED_MILLIS, usualMillis);
        found.add(
            trouble(view, Kind.STUCK, stalled.get().sinceMillis(), patience, now).with(stalled));
      }
    }
    return found;
  }

  /**
   * Returns the machines on which people work, if they gave a time when that ends.
   *
   * @param all whether the whole swarm is paused
   */
  List<Author> paused(List<PeerView> views, boolean all, Now now) {
    boolean ends =
        all
            && book.pauseOfSwarm()
                .filter(pause -> pause.getValue().untilMillis() > now.wallMillis())
                .isPresent();
    return views.stream()
        .filter(view -> ends || Maintenance.endMillis(view) > now.wallMillis())
        .map(Machine::idOf)
        .toList();
  }

  /** Says whether a machine is still trying to change a reading. */
  @FunctionalInterface
  interface Repairing {
    boolean tries(Author machine, String reading);
  }

  /** Whether a machine is still trying to repair all that is critical. */
  private static boolean triesAll(PeerView view, Repairing repairs) {
    List<Reading> critical =
        view.peer().flatMap(Peer::report).map(HealthReport::readings).orElse(List.of()).stream()
            .filter(reading -> reading.state() == HealthState.CRITICAL)
            .toList();
    return !critical.isEmpty()
        && critical.stream().allMatch(each -> repairs.tries(Machine.idOf(view), each.name()));
  }

  private Optional<Trouble> missing(PeerView view, Now now) {
    Author id = Machine.idOf(view);
    long here = view.peer().map(Peer::heardWallMillis).orElse(view.sinceWallMillis());
    // Another node may have received something later, if its clock can be believed.
    long back = book.backMillis(id);
    long heard = back > now.wallMillis() ? here : Math.max(here, back);
    // An absence is over when the machine was there at its end or later.
    Optional<Announcement> away =
        book.away(id)
            .filter(each -> now.wallMillis() < each.untilMillis() || here < each.untilMillis());
    if (away.isPresent()) {
      long until = away.get().untilMillis();
      return now.wallMillis() < until
          ? Optional.empty()
          : Optional.of(trouble(view, Kind.LATE, Math.max(until, heard), usualMillis, now));
    } else if (book.comesAndGoes(id) || book.isShutDown(id, here)) {
      return Optional.empty();
    } else if (view.peer().filter(Peer::hasLeft).isPresent()) {
      return book.power(view.peer().get())
          .map(
              power ->
                  power.state() == Announcement.State.OFF
                      ? trouble(view, Kind.OFF, heard, 0, now)
                      : trouble(view, Kind.LATE, heard + RESTART_MILLIS, 0, now));
    }
    return Optional.of(trouble(view, Kind.SILENT, heard, patienceMillis(view), now));
  }

  private Trouble trouble(PeerView view, Kind kind, long since, long patienceMillis, Now now) {
    // After its own start a node cannot know yet who is missing.
    long watched = now.monoMillis() - startedMono;
    long lasted = Math.min(now.wallMillis() - since, kind == Kind.OFF ? Long.MAX_VALUE : watched);
    return new Trouble(
        Machine.of(view),
        view,
        kind,
        since,
        lasted >= patienceMillis,
        lasted >= patienceMillis / 4 * 3);
  }

  /** Takes note of how rarely a machine reports that is reachable only through others. */
  private void follow(PeerView view) {
    view.peer()
        .filter(peer -> view.via().isPresent())
        .ifPresent(
            peer ->
                rhythms.merge(
                    peer.author(), new Rhythm(peer.heardWallMillis(), 0, 0), Rhythm::next));
  }

  private long patienceMillis(PeerView view) {
    boolean maybeRadio = links.byRadio(view) || (links.anyRadio() && links.of(view).isEmpty());
    long least =
        view.via().isPresent() && !view.fed()
            ? view.peer().map(peer -> rhythms.get(peer.author()).patienceMillis()).orElse(0L)
            : maybeRadio ? FAR_MILLIS : 0;
    return Math.max(usualMillis, least);
  }
}
