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
      switch (write) {
        case Write.Log(var state) -> logs.put(state.log(), state);
        case Write.Digest(var live) -> digest = live;
        case Write.Due(var task, var isDue) -> {
          due.remove(task);
          if (isDue) {
            due.add(task);
          }
        }
        case Write.Cursor(var link, var arrival) -> cursors.put(link, arrival);
        case Write.PutPeer(var peer) -> peers.put(peer.author(), peer);
        case Write.ForgetPeer(var author) -> peers.remove(author);
        case Write.Counter(var name, var value) -> counters.put(name, value);
        case Write.Healing(var state) -> healing = state;
        case Write.PutFloor(var stored) -> floor = stored;
        case Write.Append _, Write.Live _, Write.Remove _ -> {}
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
