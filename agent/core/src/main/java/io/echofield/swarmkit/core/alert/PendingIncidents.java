package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.event.Command;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The incidents that no node has reported yet, as far as this node knows. */
final class PendingIncidents {
  /** Maximum number of pending incidents. New ones are deferred until others have been reported. */
  static final int PENDING_MAX = 1_000;

  private static final int NUMBER_CHARACTERS = 4;

  /** Maximum number of readings per incident. Further readings form another incident. */
  private static final int READINGS_MAX = 6;

  /** Alphabet of incident numbers, without characters that are easily confused. */
  private static final String NUMBER_ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789";

  private final AlertIndex alertIndex;
  private final LastLinks links;
  private final SendDelay sendDelay;

  /** Pending incidents by incident number. */
  private final SortedMap<String, PendingIncident> pendingByNumber = new TreeMap<>();

  PendingIncidents(
      AlertIndex alertIndex,
      LastLinks links,
      SendDelay sendDelay,
      Collection<PendingIncident> restored) {
    this.alertIndex = alertIndex;
    this.links = links;
    this.sendDelay = sendDelay;
    restored.forEach(each -> pendingByNumber.put(each.number(), each));
  }

  List<PendingIncident> snapshot() {
    return List.copyOf(pendingByNumber.values());
  }

  /** Call when a message about an incident was accepted. */
  void markSent(String number) {
    pendingByNumber.computeIfPresent(number, (same, each) -> each.asSent());
  }

  void collectDue(
      FleetSnapshot fleet,
      Absences absences,
      List<DueAlert> alerts,
      SortedMap<String, Command> records) {
    for (PendingIncident each : snapshot()) {
      // An incident is no longer updated once its alert has been sent.
      Optional<PendingIncident> updated = Optional.empty();
      if (!isReported(each)) {
        updated = each.sent() ? Optional.of(each) : refresh(each, fleet);
      }
      updated.ifPresentOrElse(
          after -> pendingByNumber.put(each.number(), after), () -> drop(each.number()));
    }
    discover(fleet, absences, records);
    for (PendingIncident each : pendingByNumber.values()) {
      DueAlert alert = toAlert(each, fleet);
      if (each.sent()) {
        // An earlier process sent the alert but exited before recording it.
        records.putIfAbsent(alert.key(), toRecord(each));
      } else if (each.machines().keySet().stream().noneMatch(fleet.pausedMachines()::contains)
          && !fleet.areAcknowledged(
              each.unresolvedMachines(), each.kind(), each.subject(), alertIndex)
          && each.unresolvedMachines().stream()
              .noneMatch(machine -> fleet.appearsRecovered(machine, each.kind(), each.subject()))
          && sendDelay.maySend(
              fleet.node(),
              alert.key(),
              fleet.machine(alertIndex.representativeOf(each.machines().keySet())),
              Optional.empty())) {
        alerts.add(alert);
      }
    }
  }

  private void drop(String number) {
    pendingByNumber.remove(number);
    sendDelay.drop(number + " " + DueAlert.Stage.BEGUN);
  }

  private static Command toRecord(PendingIncident each) {
    List<Author> missing = each.unresolvedMachines();
    List<Author> machines = missing.isEmpty() ? List.copyOf(each.machines().keySet()) : missing;
    return AlertTasks.incident(
        each.number(),
        each.kind(),
        each.subject(),
        "",
        each.sinceMillis(),
        machines,
        missing.isEmpty(),
        "");
  }

  /** Whether any node has reported an incident. */
  private boolean isReported(PendingIncident each) {
    return alertIndex.incidents().stream()
        .filter(incident -> incident.kind().isSameProblem(each.kind()))
        .filter(incident -> hasSameSubject(incident, each))
        .anyMatch(incident ->
            each.machines().keySet().stream()
                .anyMatch(machine -> incident.coversMachine(machine, each.noticedMillis())));
  }

  private static boolean hasSameSubject(Incident incident, PendingIncident each) {
    return switch (each.kind()) {
      case STUCK -> incident.subject().equals(each.subject());
      case CRITICAL -> {
        boolean later = each.sinceMillis() > incident.reportedMillis();
        if (incident.subject().isEmpty() || each.subject().isEmpty()) {
          yield !incident.subject().isEmpty() || !later;
        }
        boolean relapse =
            later && incident.hasSeveralReadings() && !incident.subject().equals(each.subject());
        yield !relapse
            && !Collections.disjoint(
                Incident.readings(incident.subject()), Incident.readings(each.subject()));
      }
      case SILENT, OFF, SHUTDOWN, LATE -> true;
    };
  }

  /** Returns the incident as it is now; empty if it no longer needs an alert. */
  private Optional<PendingIncident> refresh(PendingIncident each, FleetSnapshot fleet) {
    SortedMap<Author, Long> machines = new TreeMap<>();
    each.machines()
        .forEach((machine, back) -> {
          if (fleet.isOngoing(machine, each.kind(), each.subject())) {
            machines.put(machine, 0L);
          } else if (fleet.pausedMachines().contains(machine)) {
            machines.put(machine, back);
          } else if (each.kind() == Kind.STUCK) {
            // The stalled task was resolved before an alert was sent.
            return;
          } else if (back > 0) {
            machines.put(machine, back);
          } else {
            fleet
                .recoveryTimeMillis(
                    machine, each.kind(), each.subject(), each.sinceMillis(), alertIndex)
                .or(() ->
                    fleet.appearsRecovered(machine, each.kind(), each.subject())
                        ? Optional.of(0L)
                        : Optional.empty())
                .ifPresent(time -> machines.put(machine, time));
          }
          // Otherwise drop the machine: its absence was announced, or it was forgotten.
        });
    return machines.isEmpty() ? Optional.empty() : Optional.of(each.withMachines(machines));
  }

  // ------------------------------------------------------------- new incidents

  private void discover(
      FleetSnapshot fleet, Absences absences, SortedMap<String, Command> records) {
    long now = fleet.now().wallMillis();
    List<AlertCondition> silent = new ArrayList<>();
    List<AlertCondition> shutDown = new ArrayList<>();
    SortedMap<String, List<AlertCondition>> critical = new TreeMap<>();
    for (List<AlertCondition> ofMachine : fleet.conditions().values()) {
      List<AlertCondition> readings = new ArrayList<>();
      for (AlertCondition condition : ofMachine) {
        if (!condition.almostDue() || condition.isAcknowledged(fleet.node(), alertIndex, now)) {
          continue;
        }
        if (condition.kind() == Kind.SILENT || condition.kind() == Kind.SHUTDOWN) {
          (condition.kind() == Kind.SILENT ? silent : shutDown).add(condition);
        } else if (condition.kind() == Kind.CRITICAL && !isKnown(condition)) {
          readings.add(condition);
        } else if (condition.due() && !isKnown(condition)) {
          add(condition.kind(), condition.subject(), conditionsOfSameGroup(condition, fleet), now);
        }
      }
      // Readings that fail together form one alert, shared by all machines with the same failing
      // readings.
      if (readings.stream().anyMatch(AlertCondition::due)) {
        List<AlertCondition> first = readings.subList(0, Math.min(READINGS_MAX, readings.size()));
        String names = String.join(" ", first.stream().map(AlertCondition::subject).toList());
        if (first.getFirst().view().isCarried()) {
          // Each carried report has its own age.
          add(Kind.CRITICAL, names, first, now);
        } else {
          critical.computeIfAbsent(names, any -> new ArrayList<>()).addAll(first);
        }
      }
    }
    critical.forEach((names, same) -> add(Kind.CRITICAL, names, same, now));
    discoverAbsences(silent, absences, records, now);
    discoverAbsences(shutDown, new Absences(links, link -> false), records, now);
  }

  /** Adds one incident for each cause of absence. All conditions must be of the same kind. */
  private void discoverAbsences(
      List<AlertCondition> conditions,
      Absences absences,
      SortedMap<String, Command> records,
      long now) {
    SortedMap<Author, AlertCondition> byMachine = new TreeMap<>();
    conditions.forEach(each -> byMachine.put(each.machine(), each));
    for (Absences.Group group :
        absences.groupByCause(conditions.stream().map(AlertCondition::view).toList())) {
      List<AlertCondition> machines =
          group.machines().stream().map(view -> byMachine.get(AlertedMachine.idOf(view))).toList();
      List<AlertCondition> unknown = machines.stream().filter(each -> !isKnown(each)).toList();
      if (unknown.stream().anyMatch(AlertCondition::due)) {
        String link = group.link().map(LinkName::text).orElse("");
        List<AlertCondition> known = machines.stream().filter(this::isKnown).toList();
        List<AlertCondition> late =
            unknown.stream()
                .filter(each -> tryJoinIncident(each, link, known, absences, records))
                .toList();
        List<AlertCondition> fresh = unknown.stream().filter(each -> !late.contains(each)).toList();
        if (fresh.stream().anyMatch(AlertCondition::due)) {
          add(fresh.getFirst().kind(), link, fresh, now);
        }
      }
    }
  }

  private static List<AlertCondition> conditionsOfSameGroup(
      AlertCondition condition, FleetSnapshot fleet) {
    return !condition.isGroupTask()
        ? List.of(condition)
        : fleet.conditions().values().stream()
            .flatMap(List::stream)
            .filter(other -> other.belongsTo(Kind.STUCK, condition.subject()))
            .toList();
  }

  /**
   * Whether a task group already has an incident. That incident also covers machines that fail
   * before it is resolved.
   */
  private boolean isGroupKnown(AlertCondition condition) {
    String subject = condition.subject();
    return pendingByNumber.values().stream().anyMatch(each -> each.subject().equals(subject))
        || alertIndex.incidents().stream()
            .filter(each -> each.subject().equals(subject))
            .anyMatch(
                each -> !each.isResolved() || each.resolvedMillis() >= condition.sinceMillis());
  }

  /** Whether a problem is reported or pending. */
  private boolean isKnown(AlertCondition condition) {
    return (condition.isGroupTask() && isGroupKnown(condition))
        || findReported(condition).isPresent()
        || pendingByNumber.values().stream()
            .filter(each -> each.machines().containsKey(condition.machine()))
            .anyMatch(each -> condition.belongsTo(each.kind(), each.subject()));
  }

  private Optional<Incident> findReported(AlertCondition condition) {
    return alertIndex.incidents().stream()
        .filter(incident -> incident.machines().containsKey(condition.machine()))
        .filter(incident -> incident.covers(condition))
        .filter(incident ->
            incident.isOpenFor(condition.machine())
                || condition.isUnchangedSince(incident.reportedMillis()))
        .findFirst();
  }

  /** Adds a machine to the incident that has the same cause, if there is one. */
  private boolean tryJoinIncident(
      AlertCondition late,
      String link,
      List<AlertCondition> known,
      Absences absences,
      SortedMap<String, Command> records) {
    for (AlertCondition other : known) {
      boolean near = absences.wentSilentTogether(late.view(), other.view());
      Optional<Incident> incident = findReported(other);
      if (incident.isPresent() && (near || isSameLink(link, incident.get().subject()))) {
        Author machine = late.machine();
        records.put(
            "join " + machine, AlertTasks.joinNote(incident.get().task(), List.of(machine)));
        return true;
      }
      for (PendingIncident each : snapshot()) {
        if (each.machines().containsKey(other.machine())
            && (near || isSameLink(link, each.subject()))) {
          SortedMap<Author, Long> more = new TreeMap<>(each.machines());
          more.put(late.machine(), 0L);
          pendingByNumber.put(each.number(), each.withMachines(more));
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isSameLink(String link, String other) {
    return !link.isEmpty() && link.equals(other);
  }

  private void add(Kind kind, String subject, List<AlertCondition> conditions, long nowMillis) {
    if (pendingByNumber.size() >= PENDING_MAX) {
      return;
    }
    SortedMap<Author, Long> machines = new TreeMap<>();
    conditions.forEach(each -> machines.put(each.machine(), 0L));
    long since = conditions.stream().mapToLong(AlertCondition::sinceMillis).min().orElseThrow();
    Author id = alertIndex.representativeOf(machines.keySet());
    AlertedMachine first =
        conditions.stream()
            .filter(each -> each.machine().equals(id))
            .map(each -> AlertedMachine.of(each.view()))
            .findFirst()
            .orElseThrow();
    String number = newIncidentNumber(kind, kind.isAbsence() ? "" : subject, first);
    pendingByNumber.put(
        number, new PendingIncident(number, kind, subject, since, nowMillis, machines, false));
  }

  /**
   * Returns the number of a new incident. The number is deterministic, so that recipients can
   * recognise duplicate alerts sent during a partition.
   */
  private String newIncidentNumber(Kind kind, String subject, AlertedMachine first) {
    for (int times = 0; ; times++) {
      String name =
          kind.isSameProblem(Kind.CRITICAL)
              + " "
              + first.id()
              + " "
              + first.session()
              + " "
              + times
              + subject;
      byte[] digest = SwarmHash.sha256().digest(name.getBytes(StandardCharsets.US_ASCII));
      StringBuilder number = new StringBuilder();
      for (int i = 0; i < NUMBER_CHARACTERS; i++) {
        number.append(NUMBER_ALPHABET.charAt((digest[i] & 0xff) % NUMBER_ALPHABET.length()));
      }
      String text = number.toString();
      if (!pendingByNumber.containsKey(text)
          && alertIndex.incidents().stream().noneMatch(each -> each.number().equals(text))) {
        return text;
      }
    }
  }

  private DueAlert toAlert(PendingIncident each, FleetSnapshot fleet) {
    List<Author> missing = each.unresolvedMachines();
    List<Author> back =
        each.machines().keySet().stream().filter(machine -> !missing.contains(machine)).toList();
    String lastRoute =
        Optional.ofNullable(fleet.views().get(each.machines().firstKey()))
            .flatMap(view ->
                view.via().map(fleet.node()::nameOf).or(() -> links.of(view).map(LinkName::text)))
            .orElse("");
    return new DueAlert(
        DueAlert.Stage.BEGUN,
        Optional.empty(),
        each.number(),
        each.kind(),
        each.subject(),
        fleet.machines(missing.isEmpty() ? back : missing, each.kind(), each.subject()),
        fleet.machines(missing.isEmpty() ? List.of() : back, each.kind(), each.subject()),
        lastRoute,
        each.sinceMillis(),
        each.untilMillis(),
        1
            + alertIndex.countRecentIncidents(
                each.machines().firstKey(), each.kind(), each.subject(), fleet.now().wallMillis()));
  }
}
