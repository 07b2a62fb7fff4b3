package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The part of a store that the core keeps in memory, as read when the store is opened.
 *
 * @param arrivals the last arrival number, 0 if there is none
 * @param headsAtLoss the sequence numbers that this node's logs, and those with orders, had reached
 *     when the store last lost data; empty if it never did
 */
public record Restored(
    List<LogState> logs,
    LiveDigest live,
    List<TaskKey> due,
    SortedMap<LinkName, Long> cursors,
    List<Peer> peers,
    Map<Write.Counter.Name, Long> counters,
    long arrivals,
    HealingState healing,
    StoredFloor floor,
    Optional<SortedMap<LogId, Long>> headsAtLoss) {
  public Restored {
    arrivals = Math.max(arrivals, floor.arrivals());
    logs = List.copyOf(logs);
    due = List.copyOf(due);
    cursors = Collections.unmodifiableSortedMap(new TreeMap<>(cursors));
    peers = List.copyOf(peers);
    EnumMap<Write.Counter.Name, Long> copy = new EnumMap<>(Write.Counter.Name.class);
    copy.putAll(counters);
    counters = Collections.unmodifiableMap(copy);
  }

  /** Creates the state of a store that has never lost data. */
  public Restored(
      List<LogState> logs,
      LiveDigest live,
      List<TaskKey> due,
      SortedMap<LinkName, Long> cursors,
      List<Peer> peers,
      Map<Write.Counter.Name, Long> counters,
      long arrivals,
      HealingState healing,
      StoredFloor floor) {
    this(logs, live, due, cursors, peers, counters, arrivals, healing, floor, Optional.empty());
  }

  public Restored withHeadsAtLoss(Optional<SortedMap<LogId, Long>> heads) {
    return new Restored(logs, live, due, cursors, peers, counters, arrivals, healing, floor, heads);
  }

  /** Returns a copy with the cursors of these links only. */
  public Restored withLinks(Predicate<LinkName> filter) {
    SortedMap<LinkName, Long> filtered = new TreeMap<>(cursors);
    filtered.keySet().removeIf(filter.negate());
    return new Restored(
        logs, live, due, filtered, peers, counters, arrivals, healing, floor, headsAtLoss);
  }

  /** Returns a counter's value; 0 if it was never written. */
  public long counter(Write.Counter.Name name) {
    return counters.getOrDefault(name, 0L);
  }
}
