package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.DueRepairs;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the machines that need an alert. Confined to the driver thread. */
final class AlertConditionFinder {
  /** A machine that restarts is expected back within this time. */
  static final long RESTART_MILLIS = 15 * 60_000;

  /** Grace period before a stalled task raises an alert, in which a user may still resolve it. */
  private static final long STALLED_MILLIS = 5 * 60_000;

  /**
   * Maximum report interval of a machine that is reachable only through other nodes, possibly by
   * radio.
   */
  private static final long FAR_MILLIS = 60 * 60_000;

  /** Number of report intervals for which a machine may be silent. */
  private static final long PAUSES = 4;

  /** Maximum time by which a machine's all-clear may follow its next shutdown. */
  private static final long CROSSING_MILLIS = 2 * 60_000;

  /** A broken connection shows as offline within this time. */
  private static final long NOTICED_MILLIS = 45_000;

  /** The longest pause between beacons while nothing changes, with default settings. */
  private static final long CALM_MILLIS_MAX = 170_000;

  private final AlertIndex alertIndex;
  private final LastLinks links;
  private final IncidentSettings settings;
  private final long usualMillis;
  private final WatchedTime watched;
  private final CriticalReadings readings;

  /** Report intervals of the machines that are reachable only through other nodes. */
  private final SortedMap<Author, Rhythm> rhythms = new TreeMap<>();

  /** When a machine last reported, and its last two intervals; 0 if unknown. */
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

  AlertConditionFinder(
      AlertIndex alertIndex,
      LastLinks links,
      IncidentSettings settings,
      WatchedTime watched,
      CriticalReadings readings) {
    this.alertIndex = alertIndex;
    this.links = links;
    this.settings = settings;
    this.usualMillis = settings.silentAfterMillis();
    this.watched = watched;
    this.readings = readings;
  }

  /**
   * Returns the missing machines, and the critical readings and stalled tasks of the others.
   *
   * @param paused machines to leave out
   * @param repairs whether a machine is still trying to repair itself
   * @param stalledTasks the tasks that need manual intervention
   */
  List<AlertCondition> find(
      List<PeerView> views,
      List<Author> paused,
      Repairing repairs,
      List<StalledTask> stalledTasks,
      Now now) {
    List<AlertCondition> found = new ArrayList<>();
    for (PeerView view : views) {
      follow(view);
      Author machine = AlertedMachine.idOf(view);
      if (paused.contains(machine)) {
        continue;
      } else if (!view.state().isThere()) {
        missing(view, now).ifPresent(found::add);
        continue;
      }
      List<StalledTask> stalled =
          stalledTasks.stream().filter(task -> task.machine().equals(machine)).toList();
      for (CriticalReadings.Fault fault : readings.of(machine)) {
        found.add(critical(view, fault, repairs, stalled, now));
      }
      stalled.forEach(task -> found.add(stuck(view, task, now)));
    }
    return found;
  }

  private AlertCondition critical(
      PeerView view,
      CriticalReadings.Fault fault,
      Repairing repairs,
      List<StalledTask> stalled,
      Now now) {
    boolean due =
        fault.fineMono().isEmpty()
            && view.report()
                .filter(
                    report ->
                        DueRepairs.covers(
                            report, fault.reading(), now.wallMillis() - view.reportedWallMillis()))
                .isPresent();
    boolean alone = !due && !repairs.tries(AlertedMachine.idOf(view), fault.reading().name());
    return new AlertCondition(
        view,
        Kind.CRITICAL,
        now.wallMillis() - (now.monoMillis() - fault.sinceMono()),
        alone && fault.filledMillis() >= usualMillis,
        alone && fault.filledMillis() >= usualMillis / 4 * 3,
        Optional.of(fault),
        stalled.stream().filter(task -> repairs(task, fault)).findFirst());
  }

  private static boolean repairs(StalledTask task, CriticalReadings.Fault fault) {
    return task.repair().filter(note -> note.reading().equals(fault.reading().name())).isPresent();
  }

  /**
   * Returns the condition for a stalled task. The repair of a critical reading is covered by the
   * alert about that reading, unless it later waits for an approval which that alert did not offer.
   */
  private AlertCondition stuck(PeerView view, StalledTask task, Now now) {
    boolean apart =
        readings.of(task.machine()).stream()
            .filter(fault -> repairs(task, fault))
            .allMatch(
                fault ->
                    task.kind() == StalledTask.For.APPROVAL
                        && alertIndex.isReported(task.machine(), fault.reading().name()));
    long lasted = watched.within(now.wallMillis() - task.sinceMillis());
    boolean lasts = apart && lasted >= Math.min(STALLED_MILLIS, usualMillis);
    return new AlertCondition(
        view, Kind.STUCK, task.sinceMillis(), lasts, lasts, Optional.empty(), Optional.of(task));
  }

  /**
   * Returns the machines in a maintenance pause that has an end time.
   *
   * @param all whether the whole swarm is paused
   */
  List<Author> paused(List<PeerView> views, boolean all, Now now) {
    boolean ends =
        all
            && alertIndex
                .pauseOfSwarm()
                .filter(pause -> pause.getValue().untilMillis() > now.wallMillis())
                .isPresent();
    return views.stream()
        .filter(view -> ends || Maintenance.endMillis(view) > now.wallMillis())
        .map(AlertedMachine::idOf)
        .toList();
  }

  /** Tests whether a machine is still trying to repair a critical reading. */
  @FunctionalInterface
  interface Repairing {
    boolean tries(Author machine, String reading);
  }

  private Optional<AlertCondition> missing(PeerView view, Now now) {
    Author id = AlertedMachine.idOf(view);
    long here = view.peer().map(Peer::heardWallMillis).orElse(view.sinceWallMillis());
    // An all-clear shows that another node saw the machine later. Ignore it if its time is in the
    // future.
    long back = alertIndex.backMillis(id);
    long heard = back > now.wallMillis() ? here : Math.max(here, back);
    // An absence is over when the machine was reachable at its end or later.
    Optional<Announcement> away =
        alertIndex
            .away(id)
            .filter(each -> now.wallMillis() < each.untilMillis() || here < each.untilMillis());
    if (away.isPresent()) {
      long until = away.get().untilMillis();
      return now.wallMillis() < until
          ? Optional.empty()
          : Optional.of(trouble(view, Kind.LATE, Math.max(until, heard), usualMillis, now));
    }
    boolean expectedBack = settings.expectsBack(view);
    if (alertIndex.comesAndGoes(id) || alertIndex.isShutDown(id, here, expectedBack)) {
      return Optional.empty();
    }
    Optional<Peer> left = view.peer().filter(Peer::hasLeft);
    Optional<Announcement> power = left.flatMap(alertIndex::power);
    if (power.isPresent()) {
      return Optional.of(
          power.get().state() == Announcement.State.OFF
              ? trouble(view, Kind.OFF, heard, 0, now)
              : trouble(view, Kind.LATE, heard + RESTART_MILLIS, 0, now));
    } else if (left.isPresent() && !expectedBack) {
      return Optional.empty();
    }
    return Optional.of(
        left.isPresent() && heard - here <= CROSSING_MILLIS
            ? trouble(view, Kind.SHUTDOWN, here, patienceMillis(view), now)
            : trouble(view, Kind.SILENT, heard, patienceMillis(view), now));
  }

  private AlertCondition trouble(
      PeerView view, Kind kind, long since, long patienceMillis, Now now) {
    long lasted = kind == Kind.OFF ? 0 : watched.within(now.wallMillis() - since);
    boolean sure = kind == Kind.OFF || !watched.isRecovering();
    return new AlertCondition(
        view,
        kind,
        since,
        sure && lasted >= patienceMillis,
        sure && lasted >= patienceMillis / 4 * 3,
        Optional.empty(),
        Optional.empty());
  }

  /** Records the report interval of a machine that is reachable only through other nodes. */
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
    // For a machine with a known link to this node, a gateway only confirms the loss.
    boolean isLost = view.state() == PeerState.OFFLINE && links.of(view).isPresent();
    long least = 0;
    if (view.via().isPresent() && !view.fed() && !isLost) {
      least = view.peer().map(peer -> rhythms.get(peer.author()).patienceMillis()).orElse(0L);
    } else if (maybeRadio) {
      least = FAR_MILLIS;
    }
    // An idle machine was reachable until its connection broke, which may be minutes after its last
    // beacon.
    long heard = view.peer().map(Peer::heardWallMillis).orElse(view.sinceWallMillis());
    long calm = view.via().isEmpty() ? view.sinceWallMillis() - heard - NOTICED_MILLIS : 0;
    return Math.max(usualMillis, least) + Math.max(0, Math.min(calm, CALM_MILLIS_MAX));
  }
}
