package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Entries to request by the beginning of their IDs, in turns. An ID that nobody answers holds no
 * other back and is dropped after a few requests; the next reconciliation that lists it adds it
 * again. One thread.
 */
final class WantedIds {
  /** IDs wanted at once; the next reconciliation lists the others again. */
  static final int IDS_MAX = 4_096;

  /** IDs in one WANT; further ones wait for the next. */
  static final int ASKED_MAX = 1_000;

  /** Requests after which an ID is taken for one that nobody can send. */
  static final int REQUESTS_MAX = 4;

  /** IDs with the number of requests so far. */
  private final NavigableMap<Bytes, Integer> ids = new TreeMap<>();

  private Bytes last = Bytes.EMPTY;

  /** Adds IDs; returns whether any of them is new. */
  boolean add(Collection<Bytes> wanted) {
    boolean news = false;
    for (Bytes id : wanted) {
      news |= ids.size() < IDS_MAX && ids.putIfAbsent(id, 0) == null;
    }
    return news;
  }

  boolean isEmpty() {
    return ids.isEmpty();
  }

  /** Returns whether one of them is the beginning of this ID. */
  boolean wants(Bytes id) {
    Bytes wanted = ids.floorKey(id);
    return wanted != null && id.startsWith(wanted);
  }

  /** Forgets IDs of stored entries, and those that were requested too often without an answer. */
  void settle(Predicate<Bytes> held) {
    ids.entrySet().removeIf(id -> id.getValue() >= REQUESTS_MAX || held.test(id.getKey()));
  }

  /** Returns the next IDs to request, in at most so many bytes, and counts them as requested. */
  List<Bytes> next(int bytes) {
    List<Bytes> turn = new ArrayList<>(ids.tailMap(last, false).keySet());
    turn.addAll(ids.headMap(last, true).keySet());
    List<Bytes> asked = new ArrayList<>();
    int left = bytes;
    for (Bytes id : turn) {
      left -= WantContent.itemBytes(id);
      if (left < 0 || asked.size() == ASKED_MAX) {
        break;
      }
      asked.add(id);
    }
    for (Bytes id : asked) {
      ids.merge(id, 1, Integer::sum);
      last = id;
    }
    return asked;
  }

  /** Returns whether each was requested so often. */
  boolean allVain(int times) {
    return ids.values().stream().allMatch(requests -> requests >= times);
  }
}
