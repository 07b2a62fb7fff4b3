package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.record.PartChain;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.core.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes and reads the notes on a group's head: which tasks exist, and what people have decided.
 *
 * <p>A note has no signature of its own. One that lets more run applies only when it is verified;
 * one that holds something back applies immediately. One thread at a time.
 */
final class GroupNotes {
  static final String APPROVED = "approved";
  static final String ENDED = "ended";

  private static final String RUNS = "runs ";

  /** Tasks in one note, and so in one step of the node's thread. */
  static final int TASKS_MAX = 16;

  private static final int SKIPPED_MAX = 64;
  private static final int PAGE_ENTRIES = 256;
  private static final Pattern ADDED = Pattern.compile(" ([0-9]{1,5}):([0-9a-f]{16})");

  private static final Pattern CONTINUED =
      Pattern.compile(RollStop.CONTINUED + "([0-9]{1,9})(?: without ([0-9 ]+))?");
  private static final String CANCELLED = "cancelled";
  private static final String TEXTS = "texts";

  /** As many as fit into a note. */
  private static final int TEXTS_MAX = 56;

  private final TaskView head;
  private final int machines;
  private final Map<Integer, TaskKey> tasks = new TreeMap<>();
  private final Map<Integer, Long> addedAt = new TreeMap<>();
  private final Map<Integer, Long> skippedAt = new TreeMap<>();
  private final Set<String> runs = new TreeSet<>();
  private final Set<Integer> epochs = new TreeSet<>();
  private final List<StoredEntry> unverified = new ArrayList<>();

  private long arrival;
  private int stops;
  private int continued;
  private String cause = "";
  private Optional<String> cancelled = Optional.empty();
  private Optional<Entry> texts = Optional.empty();
  private boolean approved;
  private boolean ended;

  GroupNotes(TaskView head, int machines) {
    this.head = head;
    this.machines = machines;
    epochs.add(head.create().log().epoch());
  }

  static String added(List<Integer> indexes, List<TaskKey> keys) {
    return IntStream.range(0, keys.size())
        .mapToObj(i -> indexes.get(i) + ":" + keys.get(i))
        .collect(Collectors.joining(" ", "added ", ""));
  }

  /** Returns the note that nothing contradicted a machine's result. */
  static String runs(int index) {
    return RUNS + index;
  }

  static String cancelled(String reason) {
    return CANCELLED + Texts.afterColon(reason);
  }

  /** Returns the note that lets a roll run only these texts of a shared script. */
  static String accepting(Stream<String> scripts) {
    return TEXTS
        + scripts.distinct().limit(TEXTS_MAX).map(GroupNotes::mark).collect(Collectors.joining());
  }

  private static String mark(String script) {
    return " "
        + Bytes.copyOf(SwarmHash.sha256().digest(script.getBytes(StandardCharsets.UTF_8)), 0, 4)
            .hex();
  }

  boolean namesTexts() {
    return texts.isPresent();
  }

  /** Whether this text of a shared script may run. Only a roll names its texts. */
  boolean accepts(String script) {
    return texts.map(note -> note.noteText().contains(mark(script))).orElse(true);
  }

  /** Like {@link #accepts}, for a machine whose signed task may arrive before a head signature. */
  boolean mayAccept(String script) {
    return accepts(script)
        || unverified.stream().anyMatch(note -> note.entry().noteText().contains(mark(script)));
  }

  /** Returns the note that stops the roll. */
  String stopping(String why) {
    return new RollStop(Math.max(stops, continued) + 1, why).note();
  }

  /** Returns the notes that end the newest stop, and let the roll pass these machines. */
  List<String> continuing(List<Integer> skipped) {
    List<String> notes = new ArrayList<>();
    for (List<Integer> some : PartChain.slices(skipped, SKIPPED_MAX)) {
      // Only the last note continues, so that the roll never sees a part of the list.
      notes.add(
          some.stream()
              .map(String::valueOf)
              .collect(Collectors.joining(" ", RollStop.CONTINUED + "0 without ", "")));
    }
    notes.add(RollStop.CONTINUED + stops);
    return notes;
  }

  /** Reads the next notes, on the node's thread; returns whether none is left. */
  boolean follow(SwarmNode node, TaskEntries entries) {
    Ledger ledger = node.ledger();
    List<StoredEntry> page = entries.history(node, head.id().key(), arrival, PAGE_ENTRIES);
    for (StoredEntry stored : page) {
      arrival = stored.arrival();
      Entry entry = stored.entry();
      if (entry.body() instanceof Body.Note note
          && ledger.counts(entry)
          && (isOfCreator(entry) || ledger.operator(entry.author()))) {
        take(stored, note.text());
      }
    }
    List<StoredEntry> verified =
        unverified.stream().filter(stored -> ledger.isVerified(stored.entry())).toList();
    verified.forEach(this::release);
    unverified.removeAll(verified);
    return page.size() < PAGE_ENTRIES;
  }

  private boolean isOfCreator(Entry entry) {
    return entry.author().equals(head.creator());
  }

  private void take(StoredEntry stored, String text) {
    boolean ofCreator = isOfCreator(stored.entry());
    Optional<RollStop> stop = RollStop.of(text).filter(one -> one.number() > stops);
    if (ofCreator) {
      epochs.add(stored.entry().log().epoch());
    }
    if (ofCreator && text.startsWith("added ")) {
      for (Matcher task = ADDED.matcher(text); task.find(); ) {
        int index = Integer.parseInt(task.group(1));
        if (index < machines
            && tasks.putIfAbsent(index, new TaskKey(Bytes.ofHex(task.group(2)))) == null) {
          addedAt.put(index, stored.arrival());
        }
      }
    } else if (stop.isPresent()) {
      stops = stop.get().number();
      cause = stop.get().cause();
    } else if (text.startsWith(CANCELLED)) {
      cancelled = Optional.of(text.substring(CANCELLED.length()).replaceFirst("^: ", ""));
    } else if (ofCreator && text.equals(ENDED)) {
      ended = true;
    } else if (text.startsWith(TEXTS) && texts.isEmpty()) {
      texts = Optional.of(stored.entry());
    } else if (text.equals(APPROVED)
        || text.startsWith(TEXTS)
        || (ofCreator && text.startsWith(RUNS))
        || CONTINUED.matcher(text).matches()) {
      unverified.add(stored);
    }
  }

  private void release(StoredEntry stored) {
    Entry entry = stored.entry();
    Matcher note = CONTINUED.matcher(entry.noteText());
    if (entry.noteText().startsWith(TEXTS)) {
      texts = texts.map(known -> known.hlc().compareTo(entry.hlc()) > 0 ? known : entry);
      return;
    } else if (entry.noteText().startsWith(RUNS)) {
      runs.add(entry.noteText());
      return;
    } else if (!note.matches()) {
      approved = true;
      return;
    }
    continued = Math.max(continued, Integer.parseInt(note.group(1)));
    Stream.ofNullable(note.group(2))
        .flatMap(list -> Stream.of(list.split(" ")))
        .filter(index -> index.matches("[0-9]{1,5}"))
        .forEach(index -> skippedAt.merge(Integer.valueOf(index), stored.arrival(), Math::max));
  }

  /** Returns the task of a machine; empty if it has none yet. */
  Optional<TaskKey> task(int index) {
    return Optional.ofNullable(tasks.get(index));
  }

  Collection<TaskKey> tasks() {
    return tasks.values();
  }

  /** Whether a person has let the roll pass a machine. That ends when the machine gets its task. */
  boolean isSkipped(int index) {
    return skippedAt.getOrDefault(index, 0L) > addedAt.getOrDefault(index, 0L);
  }

  /** Whether the leader has checked a machine's result and had no objection. */
  boolean isChecked(int index) {
    return runs.contains(runs(index));
  }

  /** Returns why the roll is stopped; empty if it is not. */
  Optional<String> stop() {
    return stops > continued && !ended && cancelled.isEmpty()
        ? Optional.of(cause)
        : Optional.empty();
  }

  /** Returns the reason, which may be an empty string, if the group was cancelled. */
  Optional<String> cancel() {
    return cancelled;
  }

  boolean isApproved() {
    return approved;
  }

  boolean isEnded() {
    return ended;
  }

  /** Whether a note still waits for its head signature. */
  boolean isPending() {
    return !unverified.isEmpty();
  }

  /** Whether a person has let the roll continue, in a note that waits for its head signature. */
  boolean isContinuing() {
    String note = RollStop.CONTINUED + stops;
    return !ended && unverified.stream().anyMatch(one -> one.entry().noteText().equals(note));
  }

  /** Whether the creator has written the head or a note in this log epoch. */
  boolean hasEpoch(long epoch) {
    return epochs.contains((int) epoch);
  }
}
