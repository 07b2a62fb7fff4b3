package io.echofield.swarmkit.lab;

import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A reference model of a store: computes the expected content after a series of write batches. */
public final class StoreModel {
  private final ListLedger ledger = new ListLedger();
  private final SortedMap<LogId, LogState> logs = new TreeMap<>();
  private final SortedSet<TaskKey> due = new TreeSet<>();
  private final SortedMap<LinkName, Long> cursors = new TreeMap<>();
  private final SortedMap<Author, Peer> peers = new TreeMap<>();
  private final Map<Write.Counter.Name, Long> counters = new EnumMap<>(Write.Counter.Name.class);
  private LiveDigest digest = LiveDigest.EMPTY;
  private HealingState healing = HealingState.EMPTY;

  private StoredFloor floor = StoredFloor.NONE;

  public void apply(List<Write> writes) {
    ledger.apply(writes);
    for (Write write : writes) {
      if (write instanceof Write.Log log) {
        logs.put(log.state().log(), log.state());
      } else if (write instanceof Write.Digest newer) {
        digest = newer.live();
      } else if (write instanceof Write.Due task) {
        due.remove(task.task());
        if (task.due()) {
          due.add(task.task());
        }
      } else if (write instanceof Write.Cursor cursor) {
        cursors.put(cursor.link(), cursor.arrival());
      } else if (write instanceof Write.PutPeer put) {
        peers.put(put.peer().author(), put.peer());
      } else if (write instanceof Write.ForgetPeer forget) {
        peers.remove(forget.author());
      } else if (write instanceof Write.Counter counter) {
        counters.put(counter.name(), counter.value());
      } else if (write instanceof Write.Healing newer) {
        healing = newer.state();
      } else if (write instanceof Write.PutFloor put) {
        floor = put.floor();
      }
    }
  }

  public ListLedger ledger() {
    return ledger;
  }

  public Restored restored() {
    return new Restored(
        List.copyOf(logs.values()),
        digest,
        List.copyOf(due),
        cursors,
        List.copyOf(peers.values()),
        counters,
        ledger.all().stream().mapToLong(stored -> stored.arrival()).max().orElse(0),
        healing,
        floor);
  }
}
