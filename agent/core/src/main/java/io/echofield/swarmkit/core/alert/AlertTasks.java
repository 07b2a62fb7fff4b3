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

  private static final String JOINED_PREFIX = "joined ";
  private static final String ALL_CLEAR_PREFIX = "back ";
  private static final String SHUT_DOWN_PREFIX = "shut down ";
  private static final String REMINDER_PREFIX = "lasts";

  private static final String EXTENT_SEPARATOR = " up to ";
  private static final String ACKNOWLEDGED_STATE = "known";

  private static final Pattern MACHINE_LISTS_PREFIX =
      Pattern.compile(
          "^(?:(?:"
              + REMINDER_PREFIX
              + "|[a-z ]{1,20}(?: [0-9a-f]{"
              + 2 * Author.BYTES
              + "}){1,99}); ){1,4}(?=.)");

  private AlertTasks() {}

  // ------------------------------------------------------------- writing

  static Command senderDeclaration(boolean sends) {
    return new Command.RecordTask(
        NOTICES, new TreeMap<>(Collections.singletonMap("sends", sends ? "yes" : "no")));
  }

  /** Returns the announcement of a machine's presence; {@code until}: 0 if unknown. */
  public static Command presence(
      Author machine, Announcement.State state, long untilMillis, long session) {
    return new Command.RecordTask(
        PRESENCE, presenceParameters(machine, state.word(), untilMillis, session));
  }

  /** Returns a machine's declaration. */
  public static Command availability(Author machine, Availability availability) {
    Announcement.State state =
        availability.intermittent() ? Announcement.State.SOMETIMES : Announcement.State.ALWAYS;
    return availability(machine, state, availability);
  }

  /** Returns what applies to a machine until it is heard. */
  public static Command expectation(Author machine, Availability availability) {
    Announcement.State state =
        availability.intermittent()
            ? Announcement.State.EXPECT_SOMETIMES
            : Announcement.State.EXPECT_ALWAYS;
    return availability(machine, state, availability);
  }

  private static Command availability(
      Author machine, Announcement.State state, Availability availability) {
    SortedMap<String, String> parameters = presenceParameters(machine, state.word(), 0, 0);
    if (availability.longestAbsenceMillis() > 0) {
      parameters.put("longest", String.valueOf(availability.longestAbsenceMillis() / 1_000));
    }
    return new Command.RecordTask(PRESENCE, parameters);
  }

  /** Returns the announcement of a pause; {@code until}: 0 if it has no end. */
  public static Command pause(
      Author machine, Announcement.State state, long untilMillis, String reason) {
    return withReason(presenceParameters(machine, state.word(), untilMillis, 0), reason);
  }

  /** Returns the record of an {@link Acknowledgement}; {@code until}: 0 withdraws it. */
  public static Command acknowledgement(
      Author machine, String about, HealthState level, long untilMillis, String reason) {
    SortedMap<String, String> parameters =
        presenceParameters(machine, ACKNOWLEDGED_STATE, untilMillis, 0);
    parameters.put("about", about);
    parameters.put("level", level.word());
    return withReason(parameters, reason);
  }

  /** Returns the record of an {@link Acknowledgement} with an extent. It has no end time. */
  public static Command finalAcknowledgement(
      Author machine, String about, String extent, String reason) {
    return acknowledgement(
        machine, about + EXTENT_SEPARATOR + extent, HealthState.CRITICAL, 0, reason);
  }

  /** Whether a record with this parameter {@code about} is a {@link #finalAcknowledgement}. */
  public static boolean hasExtent(String about) {
    return about.contains(EXTENT_SEPARATOR);
  }

  private static Command withReason(SortedMap<String, String> parameters, String reason) {
    if (!reason.isEmpty()) {
      parameters.put("reason", Utf8.clip(reason, TEXT_BYTES_MAX));
    }
    return new Command.RecordTask(PRESENCE, parameters);
  }

  private static SortedMap<String, String> presenceParameters(
      Author machine, String stateWord, long untilMillis, long session) {
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put("machine", machine.toString());
    parameters.put("is", stateWord);
    if (untilMillis > 0) {
      parameters.put("until", String.valueOf(untilMillis / 1_000));
    }
    if (session > 0) {
      parameters.put("session", String.valueOf(session));
    }
    return parameters;
  }

  /**
   * Returns the command that records a reported incident and the machines initially affected.
   *
   * @param resolved whether the alert also reported that the machines have recovered
   */
  static Command incident(
      String number,
      Kind kind,
      String subject,
      String offeredRepair,
      long sinceMillis,
      List<Author> machines,
      boolean resolved,
      String text) {
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put("incident", number);
    parameters.put("kind", kind.word());
    parameters.put(
        "machines", formatMachines(machines.subList(0, Math.min(MACHINES_MAX, machines.size()))));
    parameters.put("since", String.valueOf(sinceMillis / 1_000));
    parameters.put("alarm", Utf8.clip(text, TEXT_BYTES_MAX));
    if (!subject.isEmpty()) {
      parameters.put(subjectKey(kind), subject);
    }
    if (!offeredRepair.isEmpty()) {
      parameters.put("offered", offeredRepair);
    }
    if (resolved) {
      parameters.put("over", "yes");
    }
    return new Command.RecordTask(INCIDENT, parameters);
  }

  private static String subjectKey(Kind kind) {
    return kind == Kind.CRITICAL ? "readings" : "link";
  }

  static Command joinNote(TaskKey incidentTask, List<Author> machines) {
    return new Command.AddNote(incidentTask, JOINED_PREFIX + formatMachines(machines));
  }

  /**
   * Returns the record of an all-clear.
   *
   * @param shutDown the machines that have since been shut down, which only this node may know
   */
  static Command allClearNote(
      TaskKey incidentTask, List<Author> machines, Collection<Author> shutDown, String text) {
    String left = shutDown.isEmpty() ? "" : "; " + SHUT_DOWN_PREFIX + formatMachines(shutDown);
    return new Command.AddNote(
        incidentTask,
        ALL_CLEAR_PREFIX + formatMachines(machines) + left + (text.isEmpty() ? "" : "; " + text));
  }

  static Command reminderNote(TaskKey incidentTask, String text) {
    return new Command.AddNote(incidentTask, REMINDER_PREFIX + "; " + text);
  }

  /** Formats a list of machines for storage in a record. */
  public static String formatMachines(Collection<Author> machines) {
    return String.join(" ", machines.stream().map(Author::toString).toList());
  }

  // ------------------------------------------------------------- reading

  /** Strips the machine lists from an incident note, provided that an alert text follows them. */
  public static String stripMachineLists(String note) {
    return MACHINE_LISTS_PREFIX.matcher(note).replaceFirst("");
  }

  public static Optional<Boolean> senderDeclaration(TaskView task) {
    return Optional.ofNullable(task.spec().parameters().get("sends")).map("yes"::equals);
  }

  /** Returns the machine that an announcement is about. */
  static Optional<Author> machine(TaskView task) {
    List<Author> named = parseMachines(task.spec().parameters().getOrDefault("machine", ""));
    return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
  }

  public static Optional<Announcement> presence(TaskView task) {
    SortedMap<String, String> parameters = task.spec().parameters();
    return Announcement.State.of(parameters.getOrDefault("is", ""))
        .map(state ->
            new Announcement(
                state,
                parseNumber(parameters, "until") * 1_000,
                parseNumber(parameters, "longest") * 1_000,
                parseNumber(parameters, "session"),
                parameters.getOrDefault("reason", ""),
                task.create().hlc()));
  }

  static Optional<Acknowledgement> acknowledgement(TaskView task) {
    SortedMap<String, String> parameters = task.spec().parameters();
    boolean critical = HealthState.CRITICAL.word().equals(parameters.get("level"));
    return Optional.ofNullable(parameters.get("about"))
        .filter(about -> ACKNOWLEDGED_STATE.equals(parameters.get("is")))
        .map(about -> about.split(EXTENT_SEPARATOR, 2))
        .map(about ->
            new Acknowledgement(
                about[0],
                about.length > 1 ? about[1] : "",
                critical ? HealthState.CRITICAL : HealthState.DEGRADED,
                parseNumber(parameters, "until") * 1_000,
                parameters.getOrDefault("reason", ""),
                task.creator(),
                task.create().hlc()));
  }

  public static Optional<Incident> incident(TaskView task) {
    SortedMap<String, String> parameters = task.spec().parameters();
    Optional<Kind> kind =
        List.of(Kind.values()).stream()
            .filter(each -> each.word().equals(parameters.get("kind")))
            .findFirst();
    long resolved = parameters.containsKey("over") ? task.create().hlc().wallMillis() : 0;
    SortedMap<Author, Long> machines = new TreeMap<>();
    parseMachines(parameters.getOrDefault("machines", ""))
        .forEach(each -> machines.put(each, resolved));
    if (kind.isEmpty() || machines.isEmpty()) {
      return Optional.empty();
    }
    List<Author> shutDown = new ArrayList<>();
    HybridTime lastAlertTime = task.create().hlc();
    for (Entry remark : task.remarks()) {
      String[] parts = remark.noteText().split("; ", 3);
      String list = parts[0];
      if (list.startsWith(JOINED_PREFIX)) {
        parseMachines(list.substring(JOINED_PREFIX.length()))
            .forEach(each -> machines.put(each, 0L));
      } else if (list.startsWith(ALL_CLEAR_PREFIX)) {
        long back = remark.hlc().wallMillis();
        parseMachines(list.substring(ALL_CLEAR_PREFIX.length()))
            .forEach(each -> machines.computeIfPresent(each, (same, before) -> back));
        if (parts.length > 1 && parts[1].startsWith(SHUT_DOWN_PREFIX)) {
          shutDown.addAll(parseMachines(parts[1].substring(SHUT_DOWN_PREFIX.length())));
        }
      } else if (list.equals(REMINDER_PREFIX)) {
        lastAlertTime = remark.hlc();
      }
    }
    // The note that added a machine to the incident may still be in transit.
    shutDown.removeIf(each -> !machines.containsKey(each));
    return Optional.of(
        new Incident(
            task.id().key(),
            task.creator(),
            parameters.getOrDefault("incident", ""),
            kind.get(),
            parameters.getOrDefault(subjectKey(kind.get()), ""),
            parameters.getOrDefault("offered", ""),
            parseNumber(parameters, "since") * 1_000,
            task.create().hlc().wallMillis(),
            lastAlertTime.wallMillis(),
            machines,
            shutDown));
  }

  /** Returns the key IDs in a text; anything else in it is ignored. */
  public static List<Author> parseMachines(String text) {
    return Stream.of(text.split(" ", -1))
        .filter(word -> word.matches("[0-9a-f]{" + 2 * Author.BYTES + "}"))
        .map(word -> new Author(Bytes.ofHex(word)))
        .toList();
  }

  private static long parseNumber(SortedMap<String, String> parameters, String name) {
    String text = parameters.getOrDefault(name, "");
    return text.matches("[0-9]{1,15}") ? Long.parseLong(text) : 0;
  }
}
