package io.echofield.swarmkit.store.mapdb.table;

import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the state table into the objects that the core keeps in heap. */
public final class RestoredState {
  private final List<LogState> logs = new ArrayList<>();
  private final List<TaskKey> due = new ArrayList<>();
  private final SortedMap<LinkName, Long> cursors = new TreeMap<>();
  private final List<Peer> peers = new ArrayList<>();
  private final Map<Write.Counter.Name, Long> counters = new EnumMap<>(Write.Counter.Name.class);
  private LiveDigest live = LiveDigest.EMPTY;
  private HealingState healing = HealingState.EMPTY;

  private StoredFloor floor = StoredFloor.NONE;

  private RestoredState() {}

  public static Restored of(Tables tables, WriteWire codec) {
    RestoredState collected = new RestoredState();
    Iterator<byte[]> states = tables.states();
    while (states.hasNext()) {
      Decoding.orThrow(
              codec.decode(Bytes.copyOf(states.next())),
              reason ->
                  new UncheckedIOException(
                      new IOException("the state of the node cannot be read: " + reason)))
          .forEach(collected::add);
    }
    return new Restored(
        collected.logs,
        collected.live,
        collected.due,
        collected.cursors,
        collected.peers,
        collected.counters,
        tables.lastArrival(),
        collected.healing,
        collected.floor);
  }

  private void add(Write write) {
    switch (write) {
      case Write.Log(var state) -> logs.add(state);
      case Write.Digest(var digest) -> live = digest;
      case Write.Due(var task, _) -> due.add(task);
      case Write.Cursor(var link, var arrival) -> cursors.put(link, arrival);
      case Write.PutPeer(var peer) -> peers.add(peer);
      case Write.Healing(var state) -> healing = state;
      case Write.Counter(var name, var value) -> counters.put(name, value);
      case Write.PutFloor(var stored) -> floor = stored;
      case Write.Append _, Write.Remove _ ->
          throw new IllegalStateException("unexpected ledger entry in the state table");
      case Write.Live _ ->
          throw new IllegalStateException("unexpected live list in the state table");
      case Write.ForgetPeer _ ->
          throw new IllegalStateException("unexpected removal in the state table");
    }
  }
}
