package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.ScheduleNote;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ScriptTimeout;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An action that a machine starts at set times.
 *
 * @param name a name that is unique on the machine; see {@link #withUniqueName}
 * @param shared whether it comes from shared settings
 * @param parallel whether its script runs in parallel with orders and other schedules
 * @param catchUp whether a missed run is caught up
 */
public record ScheduledAction(
    String name,
    ActionName action,
    SortedMap<String, String> parameters,
    Timetable when,
    boolean shared,
    boolean parallel,
    boolean catchUp) {
  /** Maximum number of schedules per machine. */
  public static final int COUNT_MAX = 16;

  public ScheduledAction {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /**
   * Returns a schedule that is named after its action and service, such as {@code restart-web},
   * with a numeric suffix if that name is taken.
   */
  public static ScheduledAction withUniqueName(
      List<ScheduledAction> others,
      ActionName action,
      SortedMap<String, String> parameters,
      Timetable when,
      boolean shared,
      boolean parallel,
      boolean catchUp) {
    String words = action + " " + parameters.getOrDefault("service", "");
    String base =
        words
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceFirst("^(?=[0-9])", "run-");
    List<String> taken = others.stream().map(ScheduledAction::name).toList();
    for (int number = 1; ; number++) {
      String end = number == 1 ? "" : "-" + number;
      int length = Math.min(base.length(), ScheduleReading.NAME_CHARACTERS_MAX - end.length());
      String name = base.substring(0, length).replaceFirst("-$", "") + end;
      if (!taken.contains(name)) {
        return new ScheduledAction(name, action, parameters, when, shared, parallel, catchUp);
      }
    }
  }

  /** Whether both run the same action with the same parameters. */
  public boolean hasSameAction(ScheduledAction other) {
    return action.equals(other.action) && parameters.equals(other.parameters);
  }

  /** Returns why this schedule may not run the resolved action; empty if it may. */
  public Optional<String> refusalReason(Action resolved) {
    if (shared && ProgramHandler.isAsRoot(resolved.fixed())) {
      return Optional.of(action + " runs as root, which only the machine's own file may schedule");
    } else if (!parallel && ScriptTimeout.isUnlimited(resolved)) {
      return Optional.of(action + " has no timeout, so its schedule needs parallel: true");
    }
    return shared && resolved.ownRulesOnly()
        ? Optional.of(action + " is only for this machine's own rules")
        : Optional.empty();
  }

  /** Returns a description such as {@code restart service=web at 03:00 on sun}. */
  public String text() {
    StringBuilder text = new StringBuilder(action.text());
    parameters.forEach((key, value) -> text.append(' ').append(key).append('=').append(value));
    return text
        + " "
        + when.text()
        + (parallel ? ", parallel" : "")
        + (catchUp ? "" : ", no catch-up");
  }

  /** Returns the note that is attached to this schedule's tasks. */
  String note() {
    return ScheduleNote.text(name, when.text(), parallel);
  }
}
