package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.NodeStore;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An in-memory store for tests of the core.
 *
 * <p>The store keeps its content across {@link #close} and {@link #open}, like a folder: to crash a
 * node, drop it and open the same store again. Throws on invalid writes.
 */
public final class MemoryStore implements NodeStore {
  private final MemoryLedger ledger = new MemoryLedger();
  private final SortedMap<LogId, LogState> logs = new TreeMap<>();
  private final SortedSet<TaskKey> due = new TreeSet<>();
  private final SortedMap<LinkName, Long> cursors = new TreeMap<>();
  private final SortedMap<Author, Peer> peers = new TreeMap<>();
  private final Map<Write.Counter.Name, Long> counters = new EnumMap<>(Write.Counter.Name.class);

  private LiveDigest digest = LiveDigest.EMPTY;
  private HealingState healing = HealingState.EMPTY;
  private StoredFloor floor = StoredFloor.NONE;
  private Optional<SortedMap<LogId, Long>> headsAtLoss = Optional.empty();
  private boolean open;

  @Override
  public Restored open() {
    if (open) {
      throw new IllegalStateException("the store is open already");
    }
    open = true;
    return restored();
  }

  @Override
  public Restored restored() {
    return new Restored(
        List.copyOf(logs.values()),
        digest,
        List.copyOf(due),
        cursors,
        List.copyOf(peers.values()),
        counters,
        ledger.lastArrival(),
        healing,
        floor,
        headsAtLoss);
  }

  /** Simulates the repair of a store that has lost data after its logs had reached these heads. */
  public void markRepaired(SortedMap<LogId, Long> heads) {
    headsAtLoss = Optional.of(heads);
    counters.put(Write.Counter.Name.EPOCH, 0L);
    counters.put(Write.Counter.Name.OWN_SEQ, 0L);
  }

  @Override
  public LedgerReader reader() {
    return ledger;
  }

  @Override
  public void commit(List<Write> writes) {
    if (!open) {
      throw new IllegalStateException("the store is not open");
    }
    BatchValidator check = new BatchValidator();
    for (Write write : writes) {
      if (write instanceof Write.Append append) {
        check.append(append);
      } else if (write instanceof Write.Live live) {
        check.live(live);
      }
    }
    writes.forEach(this::apply);
  }

  @Override
  public void reserve(List<Write> writes) {
    // An in-memory store does not need to reserve space.
  }

  @Override
  public long sizeBytes() {
    return ledger.arrivals(0, Integer.MAX_VALUE).stream()
        .mapToLong(stored -> stored.entry().canonical().size())
        .sum();
  }

  @Override
  public void close() {
    open = false;
  }

  /** Validates a batch before any of it is applied. */
  private final class BatchValidator {
    private final Set<EntryId> appendedIds = new HashSet<>();
    private long lastArrival = ledger.lastArrival();

    void append(Write.Append append) {
      EntryId id = append.stored().entry().id();
      if (append.stored().arrival() <= lastArrival) {
        throw new IllegalStateException(
            "arrival numbers must grow but "
                + append.stored().arrival()
                + " came after "
                + lastArrival);
      }
      if (ledger.contains(id) || !appendedIds.add(id)) {
        throw new IllegalStateException("entry " + id + " is stored already");
      }
      lastArrival = append.stored().arrival();
    }

    void live(Write.Live live) {
      for (EntryId id : live.entries()) {
        if (!ledger.contains(id) && !appendedIds.contains(id)) {
          throw new IllegalStateException("entry " + id + " cannot be live: it is not stored");
        }
      }
    }
  }

  private void apply(Write write) {
    switch (write) {
      case Write.Append(var stored) -> ledger.append(stored);
      case Write.Live(var task, var entries) -> ledger.live(task, new ArrayList<>(entries));
      case Write.Log(var state) -> logs.put(state.log(), state);
      case Write.Digest(var live) -> digest = live;
      case Write.Due(var task, var isDue) when isDue -> due.add(task);
      case Write.Due(var task, _) -> due.remove(task);
      case Write.Cursor(var link, var arrival) -> cursors.put(link, arrival);
      case Write.PutPeer(var peer) -> peers.put(peer.author(), peer);
      case Write.ForgetPeer(var author) -> peers.remove(author);
      case Write.PutFloor(var stored) -> floor = stored;
      case Write.Remove(var arrivals) -> arrivals.forEach(ledger::remove);
      case Write.Healing(var state) -> healing = state;
      case Write.Counter(var name, var value) -> counters.put(name, value);
    }
  }
}
