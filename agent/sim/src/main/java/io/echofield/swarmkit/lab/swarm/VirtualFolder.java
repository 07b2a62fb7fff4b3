package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The data folder of one node: its store, the continuity record outside it, and every earlier state
 * of both, so that an older copy can be restored. It survives a crash.
 */
final class VirtualFolder {
  private final List<List<Write>> committedBatches = new ArrayList<>();

  /** The continuity record as it was after each commit. */
  private final List<Optional<Continuity>> records = new ArrayList<>();

  private MemoryStore store = new MemoryStore();
  private Optional<Continuity> record = Optional.empty();
  private ContinuityFound.Place place = ContinuityFound.Place.SAME;

  MemoryStore store() {
    return store;
  }

  Optional<Continuity> record() {
    return record;
  }

  /** Returns the continuity record that a node finds when it starts. */
  ContinuityFound readContinuity() {
    return record.isPresent()
        ? new ContinuityFound(false, record, place, place.toString())
        : ContinuityFound.none();
  }

  /** Writes the continuity record outside the store. */
  void writeContinuity(Continuity continuity) {
    record = Optional.of(continuity);
    place = ContinuityFound.Place.SAME;
  }

  /** Adds a restore point after these committed writes. */
  void addRestorePoint(List<Write> writes) {
    committedBatches.add(writes);
    records.add(record);
  }

  /** Returns everything committed so far. */
  List<List<Write>> backup() {
    return List.copyOf(committedBatches);
  }

  /** Restores the whole folder. */
  void restore(List<List<Write>> backup) {
    record = backup.isEmpty() ? Optional.empty() : records.get(backup.size() - 1);
    restoreStore(backup);
  }

  /** Restores the store, but keeps the current continuity record. */
  void restoreStore(List<List<Write>> backup) {
    store = new MemoryStore();
    store.open();
    backup.forEach(store::commit);
    store.close();
    committedBatches.clear();
    committedBatches.addAll(backup);
    while (records.size() > backup.size()) {
      records.removeLast();
    }
  }

  /** Whether the continuity record reveals that an older store was restored. */
  boolean showsRestore() {
    return record.filter(continuity -> !matches(continuity, store.restored())).isPresent();
  }

  private static boolean matches(Continuity continuity, Restored restored) {
    return continuity.nonce() == restored.counter(Write.Counter.Name.NONCE)
        || continuity.nonce() == restored.counter(Write.Counter.Name.NONCE_BEFORE);
  }

  /**
   * Sets where the next start finds the continuity record, to simulate a moved or copied folder.
   */
  void move(ContinuityFound.Place to) {
    place = to;
  }

  void loseRecord() {
    record = Optional.empty();
  }

  /** Replaces the content by a copy of another folder. */
  void copyFrom(VirtualFolder original) {
    restoreStore(original.committedBatches);
    records.addAll(original.records);
    record = original.record;
  }
}
