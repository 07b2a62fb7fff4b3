package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Dates the failures of other machines that already look old when they arrive, so that a clock that
 * is behind cannot hide them. Not thread-safe.
 *
 * <p>The base takes the time of arrival. Other nodes may have been away for long, and a new or
 * restored base receives old failures again. These nodes only correct the date by the machine's
 * present clock offset.
 */
public final class FailureDates {
  /** Maximum number of dates. Further ones replace the oldest. */
  private static final int DATES_MAX = 256;

  private static final int ENTRIES_PER_STEP = 1_024;

  /** Maximum number of entries that are read again after a restart. */
  private static final int UNSAVED_ENTRIES_MAX = 16_384;

  /** How long a new or restored node expects old entries; a van may bring them. */
  private static final long CATCH_UP_MILLIS = 7 * 86_400_000L;

  private static final long THRESHOLD_MILLIS = PeerClocks.OFFSET_THRESHOLD_MILLIS;

  /**
   * The state that outlasts a restart.
   *
   * @param epoch the node's log epoch, which changes with a restore or a new ledger
   * @param epochSinceMillis when that epoch was first seen
   * @param arrival the number of the last entry that was read
   */
  public record Saved(
      long epoch, long epochSinceMillis, long arrival, SortedMap<TaskKey, Long> millisByTask) {}

  private final long startArrival;
  private final Map<TaskKey, Long> millisByTask = new TreeMap<>();
  private long epoch;
  private long epochSinceMillis;
  private long arrival;
  private Optional<Saved> saved = Optional.empty();

  /** Without a saved state, the entries up to {@code startArrival} keep their own dates. */
  FailureDates(long startArrival) {
    this.startArrival = startArrival;
    this.arrival = startArrival;
  }

  /** Continues from the state of an earlier process or core. */
  public void restore(Saved earlier) {
    epoch = earlier.epoch();
    epochSinceMillis = earlier.epochSinceMillis();
    arrival = Math.min(earlier.arrival(), startArrival);
    millisByTask.putAll(earlier.millisByTask());
    saved = Optional.of(earlier);
  }

  /** Returns the state to store, which changes rarely; empty until the clock is set. */
  public Optional<Saved> saved() {
    return saved;
  }

  /** Dates the failures among the next new entries. */
  public void update(SwarmNode node) {
    long nowMillis = node.now().wallMillis();
    if (!WallTime.isPlausible(nowMillis)) {
      return;
    }
    boolean mustSave = epoch != node.epoch();
    if (mustSave) {
      epoch = node.epoch();
      epochSinceMillis = nowMillis;
      // Old failures may have arrived before the restore was detected.
      arrival = Math.min(arrival, Math.max(startArrival, arrival - UNSAVED_ENTRIES_MAX));
    }
    // This node's own clock may have been ahead.
    epochSinceMillis = Math.min(epochSinceMillis, nowMillis);
    millisByTask.replaceAll((task, millis) -> Math.min(millis, nowMillis));
    millisByTask.values().removeIf(millis -> nowMillis - millis > StalledTask.FAILED_SHOWN_MILLIS);
    if (arrival < node.ledger().arrivals()) {
      for (StoredEntry stored : node.ledger().reader().arrivals(arrival, ENTRIES_PER_STEP)) {
        arrival = stored.arrival();
        Entry entry = stored.entry();
        if (entry.body() instanceof Body.Life step
            && step.phase() == Phase.FAILED
            && !entry.author().equals(node.self())) {
          entry.key().ifPresent(task -> date(node, task, entry, nowMillis));
          mustSave = true; // After a restart, even a punctual failure would look late.
        }
      }
    }
    if (mustSave || arrival - saved.map(Saved::arrival).orElse(0L) > UNSAVED_ENTRIES_MAX) {
      saved = Optional.of(new Saved(epoch, epochSinceMillis, arrival, new TreeMap<>(millisByTask)));
    }
  }

  private void date(SwarmNode node, TaskKey task, Entry failure, long nowMillis) {
    long ownMillis = failure.hlc().wallMillis();
    long millis =
        isNews(node, failure.author(), nowMillis)
            ? nowMillis
            : ownMillis
                + node.board()
                    .peer(failure.author())
                    .filter(peer -> peer.report().isPresent())
                    .map(Peer::reportLagMillis)
                    .orElse(0L);
    millisByTask.remove(task);
    // A date in the future shows that the clock fell behind only after the failure.
    if (millis - ownMillis >= THRESHOLD_MILLIS && millis - nowMillis < THRESHOLD_MILLIS) {
      millisByTask.put(task, Math.min(millis, nowMillis));
    }
    if (millisByTask.size() > DATES_MAX) {
      millisByTask.values().remove(Collections.min(millisByTask.values()));
    }
  }

  /** Whether this node is the base, and expects no old entries of a machine. */
  private boolean isNews(SwarmNode node, Author machine, long nowMillis) {
    return node.roster().isBase(node.self())
        && (nowMillis - epochSinceMillis > CATCH_UP_MILLIS
            || epochSinceMillis - node.roster().memberSinceMillis(machine) < THRESHOLD_MILLIS);
  }

  /** Returns when a task failed. */
  long failedMillis(TaskView task) {
    return Math.max(task.updated().wallMillis(), millisByTask.getOrDefault(task.id().key(), 0L));
  }

  /** Returns the tasks that have a date here, the newest first. */
  Stream<TaskKey> tasks() {
    return millisByTask.keySet().stream()
        .sorted(Comparator.comparing(millisByTask::get, Comparator.reverseOrder()));
  }
}
