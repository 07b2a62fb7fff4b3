package io.echofield.swarmkit.store.mapdb.table;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.wire.WriteWire;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A batch of writes, validated before it becomes durable, so that the journal never holds a batch
 * that cannot be applied.
 *
 * <p>If several writes replace each other, only the last one is applied.
 */
public final class WriteBatch {
  private final List<Write.Append> appends = new ArrayList<>();

  private final List<Write.Remove> removals = new ArrayList<>();

  /** The last live list written for each task. */
  private final Map<TaskKey, Write.Live> live = new LinkedHashMap<>();

  private final Map<TaskKey, long[]> liveArrivals = new HashMap<>();

  /** The last write for each key. */
  private final Map<Bytes, Write> stateWriteByKey = new LinkedHashMap<>();

  private WriteBatch() {}

  /** How to handle writes that are inconsistent with the ledger. */
  public enum InvalidWritePolicy {
    /** Throw IllegalStateException, because an invalid write is a bug in the caller. */
    REFUSE,
    /** Skip invalid writes, which are expected after part of the ledger was lost. */
    SKIP
  }

  /** Validates the writes and looks up what they refer to; changes nothing. */
  public static WriteBatch of(List<Write> writes, Tables tables, InvalidWritePolicy policy) {
    WriteBatch batch = new WriteBatch();
    Map<EntryId, Long> arrivalByNewId = new HashMap<>();
    long lastArrival = tables.lastArrival();
    for (Write write : writes) {
      switch (write) {
        case Write.Append append -> {
          StoredEntry stored = append.stored();
          Optional<String> error = validateAppend(stored, lastArrival, arrivalByNewId, tables);
          if (error.isEmpty()) {
            arrivalByNewId.put(stored.entry().id(), stored.arrival());
            batch.appends.add(append);
            lastArrival = stored.arrival();
          } else {
            handleInvalid(policy, error.get());
          }
        }
        case Write.Remove remove -> batch.removals.add(remove);
        case Write.Live liveWrite -> {
          batch.live.put(liveWrite.task(), liveWrite);
          batch.liveArrivals.put(
              liveWrite.task(), arrivals(liveWrite, arrivalByNewId, tables, policy));
        }
        default -> {
          Bytes key = StateKeys.of(write).orElseThrow();
          batch.stateWriteByKey.put(key, write);
        }
      }
    }
    return batch;
  }

  /** Returns the batch's writes, omitting those superseded by later writes in the same batch. */
  public List<Write> writes() {
    List<Write> writes = new ArrayList<>(appends);
    writes.addAll(removals);
    writes.addAll(live.values());
    writes.addAll(stateWriteByKey.values());
    return writes;
  }

  public void apply(Tables tables, WriteWire codec) {
    appends.forEach(append -> tables.append(append.stored()));
    removals.forEach(remove -> remove.arrivals().forEach(tables::remove));
    liveArrivals.forEach(tables::putLive);
    stateWriteByKey.forEach((key, write) -> {
      if (isRemoval(write)) {
        tables.removeState(key);
      } else {
        tables.putState(key, codec.encode(List.of(write)).toArray());
      }
    });
  }

  private static Optional<String> validateAppend(
      StoredEntry stored, long lastArrival, Map<EntryId, Long> arrivalByNewId, Tables tables) {
    EntryId id = stored.entry().id();
    if (stored.arrival() <= lastArrival || stored.arrival() > CellKeys.ARRIVAL_MAX) {
      return Optional.of(
          "arrival numbers must increase but " + stored.arrival() + " came after " + lastArrival);
    }
    if (arrivalByNewId.containsKey(id) || tables.arrivalOf(id) != 0) {
      return Optional.of("entry " + id + " is already stored");
    }
    return Optional.empty();
  }

  private static long[] arrivals(
      Write.Live live,
      Map<EntryId, Long> arrivalByNewId,
      Tables tables,
      InvalidWritePolicy policy) {
    return live.entries().stream()
        .sorted()
        .mapToLong(id -> {
          Long known = arrivalByNewId.get(id);
          long arrival = known != null ? known : tables.arrivalOfStored(id);
          if (arrival == 0) {
            handleInvalid(policy, "entry " + id + " cannot be live: it is not stored");
          }
          return arrival;
        })
        .filter(arrival -> arrival != 0)
        .toArray();
  }

  private static void handleInvalid(InvalidWritePolicy policy, String error) {
    if (policy == InvalidWritePolicy.REFUSE) {
      throw new IllegalStateException(error);
    }
  }

  private static boolean isRemoval(Write write) {
    return switch (write) {
      case Write.ForgetPeer _ -> true;
      case Write.Due(_, var due) -> !due;
      case Write.Log(var state) -> state.count() == 0;
      case Write.Append _,
          Write.Live _,
          Write.Digest _,
          Write.Cursor _,
          Write.PutPeer _,
          Write.Counter _,
          Write.Healing _,
          Write.PutFloor _,
          Write.Remove _ ->
          false;
    };
  }
}
