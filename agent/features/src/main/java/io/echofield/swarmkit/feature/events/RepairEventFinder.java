package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the self-healing events of all machines in new ledger entries. Confined to the driver
 * thread.
 */
final class RepairEventFinder {
  /** The state of a repair whose action only reported what it would do. */
  static final String DRY_RUN_STATE = "open";

  /**
   * The state of a repair that was cancelled because the problem ended before its action started.
   */
  static final String CANCELLED_STATE = "cancelled";

  private static final int ENTRIES_MAX = 500;

  private long cursor = -1;

  /** Whether all ledger entries have been processed. */
  boolean isCaughtUp(SwarmNode node) {
    return cursor >= node.ledger().arrivals();
  }

  /** Returns the events since the last call. A long backlog takes several calls. */
  List<FleetEvent> next(SwarmNode node) {
    List<FleetEvent> found = new ArrayList<>();
    if (cursor < 0) {
      cursor = node.ledger().arrivals();
      return found;
    }
    List<StoredEntry> entries = node.ledger().reader().arrivals(cursor, ENTRIES_MAX);
    for (StoredEntry stored : entries) {
      cursor = Math.max(cursor, stored.arrival());
      if (mayBeEvent(stored.entry().body())) {
        toEvent(stored.entry(), node).ifPresent(found::add);
      }
    }
    return found;
  }

  private static boolean mayBeEvent(Body body) {
    return switch (body) {
      case Body.Note _, Body.Cancel _ -> true;
      case Body.Result result -> RepairNote.dryRunIn(result.text()).isPresent();
      case Body.Create _,
          Body.Edit _,
          Body.Life _,
          Body.Reopen _,
          Body.Approve _,
          Body.EpochStart _,
          Body.RosterItem _ ->
          false;
    };
  }

  private static Optional<FleetEvent> toEvent(Entry entry, SwarmNode node) {
    Optional<TaskView> task = entry.key().flatMap((TaskKey key) -> node.ledger().task(key));
    Optional<RepairNote> rule =
        task.filter(TaskView::accepted)
            .filter(view -> view.creator().equals(entry.author()))
            .flatMap(RepairNote::of);
    return rule.flatMap(note ->
        toEvent(entry, task.get(), note, node).map(event -> event.withRule(note.condition())));
  }

  private static Optional<FleetEvent> toEvent(
      Entry entry, TaskView task, RepairNote rule, SwarmNode node) {
    String name = node.nameOf(entry.author());
    long at = entry.hlc().wallMillis();
    if (entry.body() instanceof Body.Cancel) {
      String text = "%s recovered before any repair ran: %s.".formatted(name, rule.condition());
      return task.attempts() == 0 && task.gen() == 0
          ? Optional.of(FleetEvent.of(at, CANCELLED_STATE, List.of(name), text, true))
          : Optional.empty();
    }
    String action = task.body().action().text();
    if (entry.body() instanceof Body.Result result) {
      String text =
          name
              + " only simulated its repair: "
              + RepairNote.dryRunIn(result.text()).orElseThrow()
              + ".";
      return Optional.of(FleetEvent.of(at, DRY_RUN_STATE, List.of(name), text, false));
    } else if (entry.body() instanceof Body.Note note && RepairNote.isAsking(note.text())) {
      return Optional.of(
          FleetEvent.of(at, "degraded", List.of(name), name + " " + note.text() + ".", false));
    }
    // Derive the event from this note, not from the task's state: several notes may arrive
    // together.
    String noted = entry.noteText();
    Optional<String> cured = RepairNote.parseCure(noted).map(RepairNote::formatObservation);
    Optional<String> back = RepairNote.parseRecurrence(noted).map(RepairNote::formatObservation);
    if (cured.isEmpty() && back.isEmpty() && !RepairNote.isFiredNote(noted)) {
      return Optional.empty();
    }
    // A rule's mode may differ from its machine's, so only later entries show whether the action
    // runs.
    boolean needsApproval = isInMode("approve", entry, node);
    boolean unsure = needsApproval || isInMode("dry-run", entry, node);
    String text =
        cured
            .map(seen -> "%s repaired itself: %s. It used %s.".formatted(name, seen, action))
            .or(() -> back.map(seen -> "The problem of %s came back: %s.".formatted(name, seen)))
            .orElseGet(() ->
                "%s has a problem: %s. %s %s."
                    .formatted(
                        name,
                        RepairNote.formatObservation(rule.observation()),
                        unsure ? "Its rule calls for" : "It tries",
                        action));
    String state;
    if (cured.isPresent()) {
      state = "done";
    } else if (back.isPresent()) {
      state = "failed";
    } else {
      state = needsApproval ? "degraded" : "running";
    }
    return Optional.of(FleetEvent.of(at, state, List.of(name), text, cured.isPresent()));
  }

  private static boolean isInMode(String mode, Entry entry, SwarmNode node) {
    return node.profile(entry.author())
        .filter(profile -> profile.remediation().equals(mode))
        .isPresent();
  }
}
