package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Entries to request by ID prefix, round-robin. An unanswered ID does not block other IDs and is
 * dropped after a few requests; the next reconciliation that lists it adds it again. Not
 * thread-safe.
 */
final class WantedIds {
  /** Maximum number of tracked IDs. The next reconciliation lists the rest again. */
  static final int IDS_MAX = 4_096;

  /** Maximum number of IDs per WANT; further ones wait for the next. */
  static final int IDS_PER_REQUEST_MAX = 1_000;

  /** Number of unanswered requests after which an ID is dropped. */
  static final int REQUESTS_MAX = 4;

  /** The number of times that each ID has been requested. */
  private final NavigableMap<Bytes, Integer> requestCountById = new TreeMap<>();

  private Bytes lastRequested = Bytes.EMPTY;

  /** Adds IDs; returns whether any of them is new. */
  boolean add(Collection<Bytes> wanted) {
    boolean anyNew = false;
    for (Bytes id : wanted) {
      anyNew |= requestCountById.size() < IDS_MAX && requestCountById.putIfAbsent(id, 0) == null;
    }
    return anyNew;
  }

  boolean isEmpty() {
    return requestCountById.isEmpty();
  }

  /** Returns whether any wanted prefix matches the given ID. */
  boolean wants(Bytes id) {
    Bytes wanted = requestCountById.floorKey(id);
    return wanted != null && id.startsWith(wanted);
  }

  /** Forgets IDs of stored entries, and those that were requested too often without an answer. */
  void prune(Predicate<Bytes> isStored) {
    requestCountById
        .entrySet()
        .removeIf(id -> id.getValue() >= REQUESTS_MAX || isStored.test(id.getKey()));
  }

  /** Returns the next IDs to request, within the byte limit, and counts them as requested. */
  List<Bytes> next(int bytes) {
    List<Bytes> turn = new ArrayList<>(requestCountById.tailMap(lastRequested, false).keySet());
    turn.addAll(requestCountById.headMap(lastRequested, true).keySet());
    List<Bytes> requested = new ArrayList<>();
    int left = bytes;
    for (Bytes id : turn) {
      left -= WantContent.itemBytes(id);
      if (left < 0 || requested.size() == IDS_PER_REQUEST_MAX) {
        break;
      }
      requested.add(id);
    }
    for (Bytes id : requested) {
      requestCountById.merge(id, 1, Integer::sum);
      lastRequested = id;
    }
    return requested;
  }

  /** Returns whether every ID has been requested at least {@code times} times. */
  boolean allUnanswered(int times) {
    return requestCountById.values().stream().allMatch(requests -> requests >= times);
  }
}
