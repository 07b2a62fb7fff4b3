package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes and reads the ledger's alert records. They are stored as finished tasks, because every
 * release forwards those. Task lists show the alphabetically first parameter. Has no side effects.
 *
 * <ul>
 *   <li>{@link #NOTICES}: whether its creator can send alerts.
 *   <li>{@link #INCIDENT}: an incident that was reported. Its notes say which machines joined it,
 *       which are back, and when reminders were sent.
 *   <li>{@link #PRESENCE}: whether a machine is expected to be there, or that one of its problems
 *       has an {@link Acknowledgement}. Versions that do not know a value of {@code is} ignore the
 *       task.
 * </ul>
 */
public final class AlertTasks {
  public static final ActionName NOTICES = new ActionName("swarm-notices");
  public static final ActionName INCIDENT = new ActionName("swarm-alarm");
  public static final ActionName PRESENCE = new ActionName("swarm-presence");

  /** The action names of all alert records. */
  static final List<ActionName> ACTIONS = List.of(NOTICES, INCIDENT, PRESENCE);

  /** Maximum number of machines per task or note. Further machines go into additional notes. */
  private static final int MACHINES_MAX = 30;

  private static final int TEXT_BYTES_MAX = 200;

  private static final String JOINED = "joined ";
  private static final String BACK = "back ";
  private static final String SHUT_DOWN = "shut down ";
  private static final String LASTS = "lasts";

  private static final String KNOWN = "known";

  private static final Pattern BEFORE_ALERT =
      Pattern.compile(
          "^(?:(?:"
              + LASTS
              + "|[a-z ]{1,20}(?: [0-9a-f]{"
              + 2 * Author.BYTES
              + "}){1,99}); ){1,4}(?=.)");

  private AlertTasks() {}

  // ------------------------------------------------------------- writing

  static Command notices(boolean sends) {
    return new Command.RecordTask(
        NOTICES, new TreeMap<>(Collections.singletonMap("sends", sends ? "yes" : "no")));
  }

  /** Returns the announcement of a machine's presence; {@code until}: 0 if unknown. */
  public static Command presence(
      Author machine, Announcement.State state, long untilMillis, long session) {
    return new Command.RecordTask(PRESENCE, facts(machine, state.word(), untilMillis, session));
  }

  /** Returns the announcement of a pause; {@code until}: 0 if it has no end. */
  public static Command pause(
      Author machine, Announcement.State state, long untilMillis, String reason) {
    return withReason(facts(machine, state.word(), untilMillis, 0), reason);
  }

  /** Returns the record of an {@link Acknowledgement}; {@code until}: 0 withdraws it. */
  public static Command known(
      Author machine, String about, HealthState level, long untilMillis, String reason) {
    SortedMap<String, String> facts = facts(machine, KNOWN, untilMillis, 0);
    facts.put("about", about);
    facts.put("level", level.word());
    return withReason(facts, reason);
  }

  private static Command withReason(SortedMap<String, String> facts, String reason) {
    if (!reason.isEmpty()) {
      facts.put("reason", Utf8.clip(reason, TEXT_BYTES_MAX));
    }
    return new Command.RecordTask(PRESENCE, facts);
  }

  private static SortedMap<String, String> facts(
      Author machine, String is, long untilMillis, long session) {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("machine", machine.toString());
    facts.put("is", is);
    if (untilMillis > 0) {
      facts.put("until", String.valueOf(untilMillis / 1_000));
    }
    if (session > 0) {
      facts.put("session", String.valueOf(session));
    }
    return facts;
  }

  /**
   * Returns the record of a reported incident with its first machines.
   *
   * @param over whether the alert also reported that the machines have recovered
   */
  static Command incident(
      String number,
      Kind kind,
      String subject,
      String offered,
      long sinceMillis,
      List<Author> machines,
      boolean over,
      String text) {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("incident", number);
    facts.put("kind", kind.word());
    facts.put("machines", text(machines.subList(0, Math.min(MACHINES_MAX, machines.size()))));
    facts.put("since", String.valueOf(sinceMillis / 1_000));
    facts.put("alarm", Utf8.clip(text, TEXT_BYTES_MAX));
    if (!subject.isEmpty()) {
      facts.put(subjectKey(kind), subject);
    }
    if (!offered.isEmpty()) {
      facts.put("offered", offered);
    }
    if (over) {
      facts.put("over", "yes");
    }
    return new Command.RecordTask(INCIDENT, facts);
  }

  private static String subjectKey(Kind kind) {
    return kind == Kind.CRITICAL ? "readings" : "link";
  }

  static Command joined(TaskKey incidentTask, List<Author> machines) {
    return new Command.AddNote(incidentTask, JOINED + text(machines));
  }

  /**
   * Returns the record of an all-clear.
   *
   * @param shutDown the machines that have since been shut down, which only this node may know
   */
  static Command back(
      TaskKey incidentTask, List<Author> machines, Collection<Author> shutDown, String text) {
    String left = shutDown.isEmpty() ? "" : "; " + SHUT_DOWN + text(shutDown);
    return new Command.AddNote(
        incidentTask, BACK + text(machines) + left + (text.isEmpty() ? "" : "; " + text));
  }

  static Command lasts(TaskKey incidentTask, String text) {
    return new Command.AddNote(incidentTask, LASTS + "; " + text);
  }

  /** Returns a list of machines as records store it. */
  public static String text(Collection<Author> machines) {
    return String.join(" ", machines.stream().map(Author::toString).toList());
  }

  // ------------------------------------------------------------- reading

  /** Strips the machine lists from an incident note, provided that an alert text follows them. */
  public static String plain(String note) {
    return BEFORE_ALERT.matcher(note).replaceFirst("");
  }

  public static Optional<Boolean> notices(TaskView task) {
    return Optional.ofNullable(task.spec().parameters().get("sends")).map("yes"::equals);
  }

  /** Returns the machine that an announcement is about. */
  static Optional<Author> machine(TaskView task) {
    List<Author> named = machines(task.spec().parameters().getOrDefault("machine", ""));
    return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
  }

  public static Optional<Announcement> presence(TaskView task) {
    SortedMap<String, String> facts = task.spec().parameters();
    return Announcement.State.of(facts.getOrDefault("is", ""))
        .map(
            state ->
                new Announcement(
                    state,
                    number(facts, "until") * 1_000,
                    number(facts, "session"),
                    facts.getOrDefault("reason", ""),
                    task.create().hlc()));
  }

  static Optional<Acknowledgement> known(TaskView task) {
    SortedMap<String, String> facts = task.spec().parameters();
    boolean critical = HealthState.CRITICAL.word().equals(facts.get("level"));
    return Optional.ofNullable(facts.get("about"))
        .filter(about -> KNOWN.equals(facts.get("is")))
        .map(
            about ->
                new Acknowledgement(
                    about,
                    critical ? HealthState.CRITICAL : HealthState.DEGRADED,
                    number(facts, "until") * 1_000,
                    facts.getOrDefault("reason", ""),
                    task.creator(),
                    task.create().hlc()));
  }

  public static Optional<Incident> incident(TaskView task) {
    SortedMap<String, String> facts = task.spec().parameters();
    Optional<Kind> kind =
        List.of(Kind.values()).stream()
            .filter(each -> each.word().equals(facts.get("kind")))
            .findFirst();
    long over = facts.containsKey("over") ? task.create().hlc().wallMillis() : 0;
    SortedMap<Author, Long> machines = new TreeMap<>();
    machines(facts.getOrDefault("machines", "")).forEach(each -> machines.put(each, over));
    if (kind.isEmpty() || machines.isEmpty()) {
      return Optional.empty();
    }
    List<Author> shutDown = new ArrayList<>();
    HybridTime told = task.create().hlc();
    for (Entry remark : task.remarks()) {
      String[] parts = remark.noteText().split("; ", 3);
      String list = parts[0];
      if (list.startsWith(JOINED)) {
        machines(list.substring(JOINED.length())).forEach(each -> machines.put(each, 0L));
      } else if (list.startsWith(BACK)) {
        long back = remark.hlc().wallMillis();
        machines(list.substring(BACK.length()))
            .forEach(each -> machines.computeIfPresent(each, (same, before) -> back));
        if (parts.length > 1 && parts[1].startsWith(SHUT_DOWN)) {
          shutDown.addAll(machines(parts[1].substring(SHUT_DOWN.length())));
        }
      } else if (list.equals(LASTS)) {
        told = remark.hlc();
      }
    }
    // The note that added a machine to the incident may still be in transit.
    shutDown.removeIf(each -> !machines.containsKey(each));
    return Optional.of(
        new Incident(
            task.id().key(),
            task.creator(),
            facts.getOrDefault("incident", ""),
            kind.get(),
            facts.getOrDefault(subjectKey(kind.get()), ""),
            facts.getOrDefault("offered", ""),
            number(facts, "since") * 1_000,
            task.create().hlc().wallMillis(),
            told.wallMillis(),
            machines,
            shutDown));
  }

  /** Returns the key IDs in a text; anything else in it is ignored. */
  public static List<Author> machines(String text) {
    return Stream.of(text.split(" ", -1))
        .filter(word -> word.matches("[0-9a-f]{" + 2 * Author.BYTES + "}"))
        .map(word -> new Author(Bytes.ofHex(word)))
        .toList();
  }

  private static long number(SortedMap<String, String> facts, String name) {
    String text = facts.getOrDefault(name, "");
    return text.matches("[0-9]{1,15}") ? Long.parseLong(text) : 0;
  }
}
