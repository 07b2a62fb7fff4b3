package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.StoreModel;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks a store that lost a part: it must have no altered entry, must have every entry that is
 * intact somewhere in the runs, and must be consistent, so that peers see what is missing.
 */
final class SalvageCheck {
  private final StoreModel model;
  private final Path folder;
  private final Path damaged;

  /**
   * Creates an instance.
   *
   * @param model the content before the loss
   * @param folder the store's folder
   * @param damaged a copy of the folder before the store was opened
   */
  SalvageCheck(StoreModel model, Path folder, Path damaged) {
    this.model = model;
    this.folder = folder;
    this.damaged = damaged;
  }

  void check(MapDbStore store, Restored restored) throws InvariantViolation, IOException {
    List<StoredEntry> found = store.reader().arrivals(0, Integer.MAX_VALUE);
    Map<EntryId, StoredEntry> before = new TreeMap<>();
    model.ledger().all().forEach(stored -> before.put(stored.entry().id(), stored));
    for (StoredEntry stored : found) {
      StoredEntry known = before.remove(stored.entry().id());
      if (known == null || !known.entry().canonical().equals(stored.entry().canonical())) {
        throw new InvariantViolation(
            "the store has an entry that was never written: " + stored, folder);
      }
    }
    for (StoredEntry missing : before.values()) {
      if (isIntact(missing)) {
        throw new InvariantViolation(
            Texts.format(
                "entry %s, arrival %d, is intact in a sorted run but was lost",
                missing.entry().id(), missing.arrival()),
            folder);
      }
    }
    Optional<String> disagreement =
        compareLogs(found, restored).or(() -> compareLiveDigest(store, restored));
    if (disagreement.isPresent()) {
      throw new InvariantViolation(
          "the store is inconsistent after data loss: " + disagreement.get(), folder);
    }
    if (restored.counter(Write.Counter.Name.EPOCH) != 0) {
      throw new InvariantViolation("the store kept its log epoch after data loss", folder);
    }
  }

  /** Whether the runs have the intact bytes of an entry. */
  private boolean isIntact(StoredEntry stored) throws IOException {
    String wanted = text(stored.entry().canonical().toArray());
    for (Path file : Folders.files(damaged.resolve("runs"))) {
      if (text(Files.readAllBytes(file)).contains(wanted)) {
        return true;
      }
    }
    return false;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** Compares the states of logs with their entries. */
  private static Optional<String> compareLogs(List<StoredEntry> found, Restored restored) {
    SortedMap<LogId, LogState> counted = new TreeMap<>();
    for (StoredEntry stored : found) {
      LogId log = stored.entry().log();
      counted.put(log, counted.getOrDefault(log, LogState.empty(log)).plus(stored.entry()));
    }
    SortedMap<LogId, LogState> states = new TreeMap<>();
    for (LogState log : restored.logs()) {
      states.put(
          log.log(), new LogState(log.log(), log.held(), log.count(), log.sum(), Optional.empty()));
    }
    return counted.equals(states)
        ? Optional.empty()
        : Optional.of("the states of logs are %s but should be %s".formatted(states, counted));
  }

  /** Compares the digest of LIVE with the live lists. */
  private static Optional<String> compareLiveDigest(MapDbStore store, Restored restored) {
    List<TaskKey> tasks = new ArrayList<>();
    tasks.add(TaskId.ROSTER.key());
    tasks.addAll(store.reader().tasks(Optional.empty(), Integer.MAX_VALUE));
    IdSum sum = IdSum.ZERO;
    long count = 0;
    for (TaskKey task : tasks) {
      for (StoredEntry stored : store.reader().live(task)) {
        sum = sum.plus(stored.entry().id());
        count++;
      }
    }
    LiveDigest counted = new LiveDigest(count, sum);
    return counted.equals(restored.live())
        ? Optional.empty()
        : Optional.of(
            "the digest of LIVE is %s but should be %s".formatted(restored.live(), counted));
  }
}
