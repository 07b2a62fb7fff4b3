package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.record.PartChain;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the notes on a group's head task, which record the added tasks and the users' decisions.
 *
 * <p>A note has no signature of its own. A note that allows more tasks to run applies only once it
 * is verified; a note that holds tasks back applies immediately. Not thread-safe.
 */
final class GroupNotes {

  /** Maximum number of tasks in one note, and therefore in one step of the driver thread. */
  static final int TASKS_MAX = 16;

  private static final int SKIPPED_MAX = 64;
  private static final int PAGE_ENTRIES = 256;

  /** A note that is not yet covered by a signature of its log's head. */
  private record Unverified(StoredEntry stored, GroupNote note) {}

  /** The accepted versions of a script, and when they were accepted. */
  private record AcceptedTexts(GroupNote.Scripts scripts, HybridTime time) {}

  private final TaskView head;
  private final int machineCount;
  private final Map<Integer, TaskKey> taskByIndex = new TreeMap<>();
  private final Map<Integer, Long> addedArrivalByIndex = new TreeMap<>();
  private final Map<Integer, Long> skippedArrivalByIndex = new TreeMap<>();
  private final Set<Integer> checked = new TreeSet<>();
  private final Set<Integer> carried = new TreeSet<>();
  private final Set<Integer> epochs = new TreeSet<>();
  private final List<Unverified> unverified = new ArrayList<>();

  private long lastArrival;
  private int lastStopNumber;
  private int lastResumedNumber;
  private String stopCause = "";
  private Optional<String> cancelReason = Optional.empty();
  private Optional<AcceptedTexts> scriptsNote = Optional.empty();
  private boolean approved;
  private boolean ended;

  GroupNotes(TaskView head, int machineCount) {
    this.head = head;
    this.machineCount = machineCount;
    epochs.add(head.create().log().epoch());
  }

  boolean hasScriptsNote() {
    return scriptsNote.isPresent();
  }

  /** Whether this version of a shared script may run. Only rolls restrict the versions. */
  boolean accepts(String script) {
    return scriptsNote.map(accepted -> accepted.scripts().includes(script)).orElse(true);
  }

  /**
   * Like {@link #accepts}, but also considers unverified notes: a machine's signed task may arrive
   * before the head signature.
   */
  boolean mayAccept(String script) {
    return accepts(script)
        || unverified.stream()
            .anyMatch(
                one -> one.note() instanceof GroupNote.Scripts scripts && scripts.includes(script));
  }

  /** Returns the note that stops the roll. */
  String stopNote(String why) {
    return new RollStop(Math.max(lastStopNumber, lastResumedNumber) + 1, why).note();
  }

  /** Returns the notes that resume the roll after its latest stop and skip the given machines. */
  List<GroupNote> resumeNotes(List<Integer> skipped) {
    List<GroupNote> notes = new ArrayList<>();
    for (List<Integer> some : PartChain.slices(skipped, SKIPPED_MAX)) {
      // Only the last note resumes the roll, so that it never acts on a partial list.
      notes.add(new GroupNote.Continued(0, some));
    }
    notes.add(new GroupNote.Continued(lastStopNumber, List.of()));
    return notes;
  }

  /**
   * Reads the next page of notes and returns whether it was the last. Call on the driver thread.
   */
  boolean readNextPage(SwarmNode node, TaskEntries entries) {
    Ledger ledger = node.ledger();
    List<StoredEntry> page = entries.history(node, head.id().key(), lastArrival, PAGE_ENTRIES);
    for (StoredEntry stored : page) {
      lastArrival = stored.arrival();
      Entry entry = stored.entry();
      if (entry.body() instanceof Body.Note note
          && ledger.isAccepted(entry)
          && (isByCreator(entry) || ledger.isOperator(entry.author()))) {
        apply(stored, note.text());
      }
    }
    List<Unverified> verified =
        unverified.stream().filter(one -> ledger.isVerified(one.stored().entry())).toList();
    verified.forEach(one -> applyVerified(one.stored(), one.note()));
    unverified.removeAll(verified);
    return page.size() < PAGE_ENTRIES;
  }

  private boolean isByCreator(Entry entry) {
    return entry.author().equals(head.creator());
  }

  private void apply(StoredEntry stored, String text) {
    if (isByCreator(stored.entry())) {
      epochs.add(stored.entry().log().epoch());
    }
    Optional<RollStop> stop = RollStop.of(text).filter(one -> one.number() > lastStopNumber);
    if (stop.isPresent()) {
      lastStopNumber = stop.get().number();
      stopCause = stop.get().cause();
    }
    GroupNote.read(text)
        .filter(note -> isByCreator(stored.entry()) || !needsCreator(note))
        .ifPresent(note -> apply(stored, note));
  }

  private static boolean needsCreator(GroupNote note) {
    return note instanceof GroupNote.Added
        || note instanceof GroupNote.Checked
        || note.equals(GroupNote.Mark.ENDED);
  }

  private void apply(StoredEntry stored, GroupNote note) {
    switch (note) {
      case GroupNote.Added added -> {
        if (added.carried()) {
          carried.addAll(added.indexes());
        }
        for (int i = 0; i < added.keys().size(); i++) {
          int index = added.indexes().get(i);
          if (index < machineCount && taskByIndex.putIfAbsent(index, added.keys().get(i)) == null) {
            addedArrivalByIndex.put(index, stored.arrival());
          }
        }
      }
      case GroupNote.Cancelled(var reason) -> cancelReason = Optional.of(reason);
      case GroupNote.Mark mark when mark == GroupNote.Mark.ENDED -> ended = true;
      case GroupNote.Scripts scripts when scriptsNote.isEmpty() ->
          scriptsNote = Optional.of(new AcceptedTexts(scripts, stored.entry().hlc()));
      case GroupNote.Scripts _, GroupNote.Checked _, GroupNote.Continued _, GroupNote.Mark _ ->
          unverified.add(new Unverified(stored, note));
    }
  }

  private void applyVerified(StoredEntry stored, GroupNote note) {
    switch (note) {
      case GroupNote.Scripts scripts -> {
        HybridTime time = stored.entry().hlc();
        scriptsNote =
            scriptsNote.map(known ->
                known.time().compareTo(time) > 0 ? known : new AcceptedTexts(scripts, time));
      }
      case GroupNote.Checked(var index) -> checked.add(index);
      case GroupNote.Continued next -> {
        lastResumedNumber = Math.max(lastResumedNumber, next.stop());
        next.skipped()
            .forEach(index -> skippedArrivalByIndex.merge(index, stored.arrival(), Math::max));
      }
      case GroupNote.Mark mark when mark == GroupNote.Mark.APPROVED -> approved = true;
      case GroupNote.Added _, GroupNote.Cancelled _, GroupNote.Mark _ -> {}
    }
  }

  /** Returns the task of a machine; empty if it has none yet. */
  Optional<TaskKey> task(int index) {
    return Optional.ofNullable(taskByIndex.get(index));
  }

  /** Whether a machine got its task for a van or USB drive to deliver. */
  boolean isCarried(int index) {
    return carried.contains(index);
  }

  Collection<TaskKey> tasks() {
    return taskByIndex.values();
  }

  /**
   * Whether a user has told the roll to skip a machine. The skip ends when the machine gets its
   * task.
   */
  boolean isSkipped(int index) {
    return skippedArrivalByIndex.getOrDefault(index, 0L)
        > addedArrivalByIndex.getOrDefault(index, 0L);
  }

  /** Whether the leader has checked a machine's result and had no objection. */
  boolean isChecked(int index) {
    return checked.contains(index);
  }

  /** Returns why the roll is stopped; empty if it is not. */
  Optional<String> stopReason() {
    return lastStopNumber > lastResumedNumber && !ended && cancelReason.isEmpty()
        ? Optional.of(stopCause)
        : Optional.empty();
  }

  /** Returns the reason, which may be an empty string, if the group was cancelled. */
  Optional<String> cancelReason() {
    return cancelReason;
  }

  boolean isApproved() {
    return approved;
  }

  boolean isEnded() {
    return ended;
  }

  /** Whether any note is not yet covered by a signature of its log's head. */
  boolean hasUnverified() {
    return !unverified.isEmpty();
  }

  /** Whether a user has resumed the roll in a note that is not verified yet. */
  boolean isContinuing() {
    GroupNote note = new GroupNote.Continued(lastStopNumber, List.of());
    return !ended && unverified.stream().anyMatch(one -> one.note().equals(note));
  }

  /** Whether the creator has written the head or a note in this log epoch. */
  boolean hasEpoch(long epoch) {
    return epochs.contains((int) epoch);
  }
}
