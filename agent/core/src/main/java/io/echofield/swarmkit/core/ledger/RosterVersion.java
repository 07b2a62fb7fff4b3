package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The items of one version of the roster that have arrived. The swarm keys of other members, which
 * are nearly all items, are only counted. Not thread-safe.
 */
final class RosterVersion {
  /**
   * A roster item that is relevant to this node.
   *
   * @param wallMillis when it was written, by the authority's clock
   * @param epoch the epoch of the authority's log, as an unsigned number
   */
  record Change(EntryId id, Body.RosterItem.Item item, long wallMillis, long epoch) {}

  private final List<Change> changes = new ArrayList<>(2);
  private int itemCount;
  private int keyVersion;
  private long firstArrival = Long.MAX_VALUE;

  // If two authorities write the same version, the entry with the lowest ID determines the item
  // count.
  private Optional<EntryId> lowestEntryId = Optional.empty();
  private int announcedItems;
  private Optional<LogId> log = Optional.empty();
  private boolean forked;

  /** Adds a new item; returns whether it is one of the {@link #changes} for this node. */
  boolean add(StoredEntry stored, Author self) {
    Entry entry = stored.entry();
    Body.RosterItem body = (Body.RosterItem) entry.body();
    itemCount++;
    forked |= log.filter(other -> !other.equals(entry.log())).isPresent();
    log = Optional.of(entry.log());
    firstArrival = Math.min(firstArrival, stored.arrival());
    if (lowestEntryId.isEmpty() || entry.id().compareTo(lowestEntryId.get()) < 0) {
      lowestEntryId = Optional.of(entry.id());
      announcedItems = body.items();
    }
    if (body.item() instanceof Body.RosterItem.WrappedKey key) {
      keyVersion = Math.max(keyVersion, key.keyVersion());
      if (!key.member().equals(self) && !RosterState.isKeyLink(key, entry.author())) {
        return false;
      }
    }
    long epoch = Integer.toUnsignedLong(entry.log().epoch());
    changes.add(new Change(entry.id(), body.item(), entry.hlc().wallMillis(), epoch));
    return true;
  }

  /** Whether two authorities wrote this version. */
  boolean isForked() {
    return forked;
  }

  boolean isComplete() {
    return itemCount >= announcedItems;
  }

  /** Returns the changes in the order in which they apply. */
  List<Change> changes() {
    changes.sort(Comparator.comparing(Change::id));
    return changes;
  }

  int itemCount() {
    return itemCount;
  }

  /** Returns the greatest version of a swarm key, for any member; 0 if there is none. */
  int keyVersion() {
    return keyVersion;
  }

  long firstArrival() {
    return firstArrival;
  }
}
