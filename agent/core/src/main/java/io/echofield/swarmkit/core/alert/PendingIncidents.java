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
  static final int WAITING_MAX = 1_000;

  private static final int NUMBER_CHARACTERS = 4;

  /** Maximum number of readings per incident. Further readings form another incident. */
  private static final int READINGS_MAX = 6;

  /** Alphabet of incident numbers, without characters that are easily confused. */
  private static final String DIGITS = "abcdefghjkmnpqrstuvwxyz23456789";

  private final AlertIndex alertIndex;
  private final LastLinks links;
  private final SendDelay patience;

  /** Pending incidents by incident number. */
  private final SortedMap<String, PendingIncident> waiting = new TreeMap<>();

  PendingIncidents(
      AlertIndex alertIndex,
      LastLinks links,
      SendDelay patience,
      Collection<PendingIncident> restored) {
    this.alertIndex = alertIndex;
    this.links = links;
    this.patience = patience;
    restored.forEach(each -> waiting.put(each.number(), each));
  }

  List<PendingIncident> waiting() {
    return List.copyOf(waiting.values());
  }

  /** Call when a message about an incident was accepted. */
  void sent(String number) {
    waiting.computeIfPresent(number, (same, each) -> each.asSent());
  }

  void look(
      FleetSnapshot fleet,
      Absences absences,
      List<DueAlert> alerts,
      SortedMap<String, Command> records) {
    for (PendingIncident each : waiting()) {
      // An incident does not change once it is sent.
      Optional<PendingIncident> now = Optional.empty();
      if (!isTold(each)) {
        now = each.sent() ? Optional.of(each) : followed(each, fleet);
      }
      now.ifPresentOrElse(after -> waiting.put(each.number(), after), () -> drop(each.number()));
    }
    discover(fleet, absences, records);
    for (PendingIncident each : waiting.values()) {
      DueAlert alert = alert(each, fleet);
      if (each.sent()) {
        // An earlier process sent the alert but exited before recording it.
        records.putIfAbsent(alert.key(), record(each));
      } else if (each.machines().keySet().stream().noneMatch(fleet.paused()::contains)
          && !fleet.areAcknowledged(each.missing(), each.kind(), each.subject(), alertIndex)
          && each.missing().stream()
              .noneMatch(machine -> fleet.seemsBack(machine, each.kind(), each.subject()))
          && patience.may(
              fleet.node(),
              alert.key(),
              fleet.machine(alertIndex.first(each.machines().keySet())),
              Optional.empty())) {
        alerts.add(alert);
      }
    }
  }

  private void drop(String number) {
    waiting.remove(number);
    patience.drop(number + " " + DueAlert.Stage.BEGUN);
  }

  private static Command record(PendingIncident each) {
    List<Author> missing = each.missing();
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
  private boolean isTold(PendingIncident each) {
    return alertIndex.incidents().stream()
        .filter(incident -> incident.kind().isLike(each.kind()))
        .filter(incident -> isAbout(incident, each))
        .anyMatch(
            incident ->
                each.machines().keySet().stream()
                    .anyMatch(machine -> incident.tells(machine, each.noticedMillis())));
  }

  private static boolean isAbout(Incident incident, PendingIncident each) {
    return switch (each.kind()) {
      case STUCK -> incident.subject().equals(each.subject());
      case CRITICAL -> {
        boolean later = each.sinceMillis() > incident.reportedMillis();
        if (incident.subject().isEmpty() || each.subject().isEmpty()) {
          yield !incident.subject().isEmpty() || !later;
        }
        boolean relapse =
            later && incident.isShared() && !incident.subject().equals(each.subject());
        yield !relapse
            && !Collections.disjoint(
                Incident.readings(incident.subject()), Incident.readings(each.subject()));
      }
      case SILENT, OFF, SHUTDOWN, LATE -> true;
    };
  }

  /** Returns the incident as it is now; empty if it no longer needs an alert. */
  private static Optional<PendingIncident> followed(PendingIncident each, FleetSnapshot fleet) {
    SortedMap<Author, Long> machines = new TreeMap<>();
    each.machines()
        .forEach(
            (machine, back) -> {
              if (fleet.lasts(machine, each.kind(), each.subject())) {
                machines.put(machine, 0L);
              } else if (fleet.paused().contains(machine)) {
                machines.put(machine, back);
              } else if (each.kind() == Kind.STUCK) {
                // The stalled task was resolved before an alert was sent.
                return;
              } else if (back > 0) {
                machines.put(machine, back);
              } else {
                fleet
                    .backMillis(machine, each.kind(), each.subject(), each.sinceMillis())
                    .or(
                        () ->
                            fleet.seemsBack(machine, each.kind(), each.subject())
                                ? Optional.of(0L)
                                : Optional.empty())
                    .ifPresent(time -> machines.put(machine, time));
              }
              // Otherwise it was announced that the machine is away, or it was forgotten.
            });
    return machines.isEmpty() ? Optional.empty() : Optional.of(each.with(machines));
  }

  // ------------------------------------------------------------- new incidents

  private void discover(
      FleetSnapshot fleet, Absences absences, SortedMap<String, Command> records) {
    long now = fleet.now().wallMillis();
    List<AlertCondition> silent = new ArrayList<>();
    List<AlertCondition> shutDown = new ArrayList<>();
    SortedMap<String, List<AlertCondition>> critical = new TreeMap<>();
    for (List<AlertCondition> ofMachine : fleet.troubles().values()) {
      List<AlertCondition> readings = new ArrayList<>();
      for (AlertCondition trouble : ofMachine) {
        if (!trouble.settled() || trouble.isAcknowledged(fleet.node(), alertIndex, now)) {
          continue;
        }
        if (trouble.kind() == Kind.SILENT || trouble.kind() == Kind.SHUTDOWN) {
          (trouble.kind() == Kind.SILENT ? silent : shutDown).add(trouble);
        } else if (trouble.kind() == Kind.CRITICAL && !isKnown(trouble)) {
          readings.add(trouble);
        } else if (trouble.lasts() && !isKnown(trouble)) {
          add(trouble.kind(), trouble.subject(), withItsGroup(trouble, fleet), now);
        }
      }
      // Readings that fail together form one alert, shared by all machines with the same failing
      // readings.
      if (readings.stream().anyMatch(AlertCondition::lasts)) {
        List<AlertCondition> first = readings.subList(0, Math.min(READINGS_MAX, readings.size()));
        String names = String.join(" ", first.stream().map(AlertCondition::subject).toList());
        critical.computeIfAbsent(names, any -> new ArrayList<>()).addAll(first);
      }
    }
    critical.forEach((names, same) -> add(Kind.CRITICAL, names, same, now));
    discoverAbsences(silent, absences, records, now);
    discoverAbsences(shutDown, new Absences(links, link -> false), records, now);
  }

  /** Adds one incident for each cause of absence. All conditions must be of the same kind. */
  private void discoverAbsences(
      List<AlertCondition> troubles,
      Absences absences,
      SortedMap<String, Command> records,
      long now) {
    SortedMap<Author, AlertCondition> byMachine = new TreeMap<>();
    troubles.forEach(each -> byMachine.put(each.machine(), each));
    for (Absences.Group group :
        absences.byCause(troubles.stream().map(AlertCondition::view).toList())) {
      List<AlertCondition> machines =
          group.machines().stream().map(view -> byMachine.get(AlertedMachine.idOf(view))).toList();
      List<AlertCondition> unknown = machines.stream().filter(each -> !isKnown(each)).toList();
      if (unknown.stream().anyMatch(AlertCondition::lasts)) {
        String link = group.link().map(LinkName::text).orElse("");
        List<AlertCondition> known = machines.stream().filter(this::isKnown).toList();
        List<AlertCondition> late =
            unknown.stream().filter(each -> joins(each, link, known, absences, records)).toList();
        List<AlertCondition> fresh = unknown.stream().filter(each -> !late.contains(each)).toList();
        if (fresh.stream().anyMatch(AlertCondition::lasts)) {
          add(fresh.get(0).kind(), link, fresh, now);
        }
      }
    }
  }

  private static List<AlertCondition> withItsGroup(AlertCondition trouble, FleetSnapshot fleet) {
    return !trouble.isOfGroup()
        ? List.of(trouble)
        : fleet.troubles().values().stream()
            .flatMap(List::stream)
            .filter(other -> other.belongsTo(Kind.STUCK, trouble.subject()))
            .toList();
  }

  /**
   * Whether a task group already has an incident. That incident also covers machines that fail
   * before it is resolved.
   */
  private boolean isGroupKnown(AlertCondition trouble) {
    String subject = trouble.subject();
    return waiting.values().stream().anyMatch(each -> each.subject().equals(subject))
        || alertIndex.incidents().stream()
            .filter(each -> each.subject().equals(subject))
            .anyMatch(each -> !each.isOver() || each.overMillis() >= trouble.sinceMillis());
  }

  /** Whether a problem is reported or pending. */
  private boolean isKnown(AlertCondition trouble) {
    return (trouble.isOfGroup() && isGroupKnown(trouble))
        || reported(trouble).isPresent()
        || waiting.values().stream()
            .filter(each -> each.machines().containsKey(trouble.machine()))
            .anyMatch(each -> trouble.belongsTo(each.kind(), each.subject()));
  }

  private Optional<Incident> reported(AlertCondition trouble) {
    return alertIndex.incidents().stream()
        .filter(incident -> incident.machines().containsKey(trouble.machine()))
        .filter(incident -> incident.covers(trouble))
        .filter(
            incident ->
                incident.isMissing(trouble.machine())
                    // A task that has not changed since its alert needs no new one.
                    || (trouble.kind() == Kind.STUCK
                        && incident.reportedMillis() >= trouble.sinceMillis()))
        .findFirst();
  }

  /** Adds a machine to the incident that has the same cause, if there is one. */
  private boolean joins(
      AlertCondition late,
      String link,
      List<AlertCondition> known,
      Absences absences,
      SortedMap<String, Command> records) {
    for (AlertCondition other : known) {
      boolean near = absences.wentSilentTogether(late.view(), other.view());
      Optional<Incident> incident = reported(other);
      if (incident.isPresent() && (near || isSame(link, incident.get().subject()))) {
        Author machine = late.machine();
        records.put("join " + machine, AlertTasks.joined(incident.get().task(), List.of(machine)));
        return true;
      }
      for (PendingIncident each : waiting()) {
        if (each.machines().containsKey(other.machine())
            && (near || isSame(link, each.subject()))) {
          SortedMap<Author, Long> more = new TreeMap<>(each.machines());
          more.put(late.machine(), 0L);
          waiting.put(each.number(), each.with(more));
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isSame(String link, String other) {
    return !link.isEmpty() && link.equals(other);
  }

  private void add(Kind kind, String subject, List<AlertCondition> troubles, long nowMillis) {
    if (waiting.size() >= WAITING_MAX) {
      return;
    }
    SortedMap<Author, Long> machines = new TreeMap<>();
    troubles.forEach(each -> machines.put(each.machine(), 0L));
    long since = troubles.stream().mapToLong(AlertCondition::sinceMillis).min().orElseThrow();
    Author id = alertIndex.first(machines.keySet());
    AlertedMachine first =
        troubles.stream()
            .filter(each -> each.machine().equals(id))
            .map(each -> AlertedMachine.of(each.view()))
            .findFirst()
            .orElseThrow();
    String number = number(kind, kind.isAbsence() ? "" : subject, first);
    waiting.put(
        number, new PendingIncident(number, kind, subject, since, nowMillis, machines, false));
  }

  /**
   * Returns the number of a new incident. Nodes that cannot reach each other find the same one, so
   * that people recognise two messages about one incident.
   */
  private String number(Kind kind, String subject, AlertedMachine first) {
    for (int times = 0; ; times++) {
      String name =
          kind.isLike(Kind.CRITICAL)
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
        number.append(DIGITS.charAt((digest[i] & 0xff) % DIGITS.length()));
      }
      String text = number.toString();
      if (!waiting.containsKey(text)
          && alertIndex.incidents().stream().noneMatch(each -> each.number().equals(text))) {
        return text;
      }
    }
  }

  private DueAlert alert(PendingIncident each, FleetSnapshot fleet) {
    List<Author> missing = each.missing();
    List<Author> back =
        each.machines().keySet().stream().filter(machine -> !missing.contains(machine)).toList();
    String over =
        Optional.ofNullable(fleet.views().get(each.machines().firstKey()))
            .flatMap(
                view ->
                    view.via()
                        .map(fleet.node()::nameOf)
                        .or(() -> links.of(view).map(LinkName::text)))
            .orElse("");
    return new DueAlert(
        DueAlert.Stage.BEGUN,
        Optional.empty(),
        each.number(),
        each.kind(),
        each.subject(),
        fleet.machines(missing.isEmpty() ? back : missing, each.kind(), each.subject()),
        fleet.machines(missing.isEmpty() ? List.of() : back, each.kind(), each.subject()),
        over,
        each.sinceMillis(),
        each.untilMillis(),
        1
            + alertIndex.timesLately(
                each.machines().firstKey(), each.kind(), each.subject(), fleet.now().wallMillis()));
  }
}
