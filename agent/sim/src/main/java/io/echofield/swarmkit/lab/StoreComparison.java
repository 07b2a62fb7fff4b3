package io.echofield.swarmkit.lab;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Compares a store with the model. Each method returns a description of the first difference, or
 * empty if there is none. Has no side effects other than reading.
 */
public final class StoreComparison {
  /**
   * Rounds of random queries; each has a dozen look-ups that the model answers by scanning
   * everything.
   */
  private static final int QUERY_ROUNDS = 12;

  private StoreComparison() {}

  /** Compares the state that the core keeps in heap. Lists may have any order, except cursors. */
  public static Optional<String> compareRestored(Restored found, Restored expected) {
    return first(
        List.of(
            inAnyOrder("logs", found.logs(), expected.logs()),
            compareValues("LIVE digest", found.live(), expected.live()),
            inAnyOrder("due tasks", found.due(), expected.due()),
            compareValues("cursors", found.cursors(), expected.cursors()),
            inAnyOrder("peers", found.peers(), expected.peers()),
            compareValues("counters", found.counters(), expected.counters()),
            compareValues("last arrival", found.arrivals(), expected.arrivals())));
  }

  /**
   * Compares everything stored, by each access path: all arrivals, each ID, each log, each history,
   * each live list.
   */
  public static Optional<String> compareAll(LedgerReader reader, StoreModel model) {
    List<StoredEntry> all = model.ledger().all();
    Optional<String> difference =
        compareEntries("arrivals", reader.arrivals(0, Integer.MAX_VALUE), all)
            .or(() -> compareTasks(reader, model.ledger()));
    SortedMap<LogId, List<StoredEntry>> logs = new TreeMap<>();
    SortedMap<TaskKey, List<StoredEntry>> histories = new TreeMap<>();
    for (StoredEntry stored : all) {
      Entry entry = stored.entry();
      logs.computeIfAbsent(entry.log(), log -> new ArrayList<>()).add(stored);
      entry
          .key()
          .ifPresent(key -> histories.computeIfAbsent(key, k -> new ArrayList<>()).add(stored));
      if (difference.isEmpty()) {
        List<StoredEntry> byId = reader.byPrefix(entry.id().bytes(), 2);
        difference = compareEntries("the entry with id " + entry.id(), byId, List.of(stored));
      }
    }
    for (LogId log : logs.keySet()) {
      difference =
          difference.or(
              () -> compareLog(reader, model.ledger(), log, 0, Entry.SEQ_MAX, Integer.MAX_VALUE));
    }
    for (var history : histories.entrySet()) {
      difference =
          difference
              .or(() ->
                  compareEntries(
                      "history of " + history.getKey(),
                      reader.history(history.getKey(), 0, Integer.MAX_VALUE),
                      history.getValue()))
              .or(() -> compareLive(reader, model.ledger(), history.getKey()));
    }
    return difference;
  }

  /** Compares random queries with pages and limits. */
  public static Optional<String> compareRandomQueries(
      LedgerReader reader, StoreModel model, RandomWrites source, SplittableRandom random) {
    ListLedger reference = model.ledger();
    int entries = reference.all().size();
    Optional<String> difference = Optional.empty();
    for (int i = 0; i < QUERY_ROUNDS && entries > 0 && difference.isEmpty(); i++) {
      int max = random.nextInt(30);
      long after = random.nextLong(entries + 2L);
      LogId log = source.logs().get(random.nextInt(source.logs().size()));
      long from = random.nextLong(60);
      TaskId task = source.tasks().get(random.nextInt(source.tasks().size()));
      EntryId id = reference.all().get(random.nextInt(entries)).entry().id();
      difference =
          first(
              List.of(
                  compareEntries(
                      "arrivals after " + after,
                      reader.arrivals(after, max),
                      reference.arrivals(after, max)),
                  compareLog(reader, reference, log, from, from + random.nextLong(40) - 5, max),
                  compareTask(reader, reference, task.key(), random),
                  compareIdLookups(reader, reference, id, random)));
    }
    return difference;
  }

  /**
   * Compares two lists of entries field by field, because {@code equals} compares only the IDs of
   * entries.
   */
  public static Optional<String> compareEntries(
      String label, List<StoredEntry> found, List<StoredEntry> expected) {
    for (int i = 0; i < Math.min(found.size(), expected.size()); i++) {
      StoredEntry one = found.get(i);
      StoredEntry other = expected.get(i);
      boolean same =
          one.equals(other)
              && one.entry().canonical().equals(other.entry().canonical())
              && one.entry().body().equals(other.entry().body());
      if (!same) {
        return Optional.of(
            Texts.format(
                "%s: position %d has %s instead of %s", label, i, describe(one), describe(other)));
      }
    }
    return compareValues("number of entries in " + label, found.size(), expected.size());
  }

  private static Optional<String> compareTasks(LedgerReader reader, ListLedger reference) {
    return compareValues(
        "tasks",
        reader.tasks(Optional.empty(), Integer.MAX_VALUE),
        reference.tasks(Optional.empty(), Integer.MAX_VALUE));
  }

  private static Optional<String> compareLog(
      LedgerReader reader, ListLedger reference, LogId log, long from, long to, int max) {
    return compareEntries(
        Texts.format("log %s from %d to %d", log, from, to),
        reader.log(log, from, to, max),
        reference.log(log, from, to, max));
  }

  private static Optional<String> compareLive(
      LedgerReader reader, ListLedger reference, TaskKey task) {
    return compareEntries("live list of " + task, reader.live(task), reference.live(task));
  }

  private static Optional<String> compareTask(
      LedgerReader reader, ListLedger reference, TaskKey task, SplittableRandom random) {
    int max = random.nextInt(30);
    long after = random.nextLong(reference.all().size() + 2L);
    String digits = task.toString().substring(0, random.nextInt(1, 17));
    return first(
        List.of(
            compareLive(reader, reference, task),
            compareEntries(
                "history of " + task,
                reader.history(task, after, max),
                reference.history(task, after, max)),
            compareValues(
                "tasks after " + task,
                reader.tasks(Optional.of(task), max),
                reference.tasks(Optional.of(task), max)),
            compareValues(
                "tasks that begin with " + digits,
                reader.tasksByHexPrefix(digits, max),
                reference.tasksByHexPrefix(digits, max))));
  }

  private static Optional<String> compareIdLookups(
      LedgerReader reader, ListLedger reference, EntryId id, SplittableRandom random) {
    Bytes prefix = id.bytes().slice(0, random.nextInt(EntryId.PREFIX_BYTES, EntryId.BYTES + 1));
    byte[] other = id.bytes().toArray();
    other[random.nextInt(other.length)] ^= 1;
    return first(
        List.of(
            compareValues("presence of " + id, reader.contains(id), true),
            compareEntries(
                "ids from " + prefix, reader.byPrefix(prefix, 2), reference.byPrefix(prefix, 2)),
            compareValues(
                "presence of an id that differs from " + id,
                reader.contains(new EntryId(Bytes.copyOf(other))),
                false)));
  }

  private static Optional<String> first(List<Optional<String>> differences) {
    return differences.stream().flatMap(Optional::stream).findFirst();
  }

  private static <T> Optional<String> inAnyOrder(
      String label, Collection<T> found, Collection<T> expected) {
    List<T> missing = new ArrayList<>(expected);
    for (T one : found) {
      if (!missing.remove(one)) {
        return Optional.of("%s: %s should not be there".formatted(label, one));
      }
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of("%s: %s is missing".formatted(label, missing.getFirst()));
  }

  private static Optional<String> compareValues(String label, Object found, Object expected) {
    return Objects.equals(found, expected)
        ? Optional.empty()
        : Optional.of("%s: %s instead of %s".formatted(label, found, expected));
  }

  private static String describe(StoredEntry stored) {
    return Texts.format(
        "entry %s as arrival %d, %s",
        stored.entry().id(), stored.arrival(), stored.signatureValid() ? "proven" : "unproven");
  }
}
