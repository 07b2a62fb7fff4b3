package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reassembles each {@link Floor} from its notes in the ledger. Not thread-safe. */
public final class ArrivingFloors {
  private static final int PAGE_ENTRIES = 256;

  /** A floor whose head note has arrived but some of whose parts are missing. */
  private static final class Incomplete {
    final Entry entry;
    final FloorNotes.Head head;
    final List<Bytes> parts = new ArrayList<>();
    Bytes next;

    Incomplete(Entry entry, FloorNotes.Head head) {
      this.entry = entry;
      this.head = head;
      this.next = head.first();
    }
  }

  /** The range of an author's log that holds the parts of one floor. */
  public record Parts(LogId log, long fromSeq, long toSeq) {}

  // Set at construction.
  private final SwarmHash hash;
  private final RosterState roster;
  private final LedgerReader reader;

  private final List<Incomplete> incomplete = new ArrayList<>();
  private Floor sum;
  private Optional<Entry> newest = Optional.empty();
  private long newestNumber;
  private long readArrival;
  private boolean stale = true;

  ArrivingFloors(SwarmHash hash, RosterState roster, LedgerReader reader, Floor inForce) {
    this.hash = hash;
    this.roster = roster;
    this.reader = reader;
    this.sum = inForce;
  }

  void merged(Entry entry) {
    stale |= FloorNotes.isOne(entry);
  }

  /**
   * Returns the union of all complete floors. The instance stays the same until a floor adds to it.
   */
  public Floor sum() {
    update();
    return sum;
  }

  /** Returns the head note of the floor with the highest number. */
  public Optional<Entry> newestHead() {
    update();
    return newest;
  }

  /** Returns the highest number of a floor, complete or not. */
  public long newestNumber() {
    update();
    return Math.max(newestNumber, sum.number());
  }

  /** Whether a floor that has not arrived completely may have closed this task (O-6). */
  public boolean mayCover(Entry create) {
    return awaited().anyMatch(floor -> create.hlc().compareTo(floor.head.time()) <= 0);
  }

  /** Returns the log ranges that hold the parts of incomplete floors. */
  public List<Parts> awaitedParts() {
    return awaited()
        .map(
            floor ->
                new Parts(
                    floor.entry.log(),
                    Math.max(1, floor.entry.seq() - floor.head.parts()),
                    floor.entry.seq()))
        .toList();
  }

  /**
   * Returns the incomplete floors that no higher floor has superseded. Otherwise a node would wait
   * for ever if the author failed while sending one.
   */
  private Stream<Incomplete> awaited() {
    update();
    return incomplete.stream().filter(floor -> floor.head.number() >= sum.number());
  }

  private void update() {
    if (!stale || roster.open()) {
      return;
    }
    reader.wholeHistory(FloorNotes.HEADS, readArrival).forEach(this::takeHead);
    incomplete.removeIf(this::complete);
    incomplete.removeIf(floor -> sum.forgets(floor.entry));
    stale = false;
  }

  private void takeHead(StoredEntry stored) {
    readArrival = stored.arrival();
    Optional<FloorNotes.Head> head =
        FloorNotes.head(stored.entry(), hash, roster)
            .filter(signed -> signed.parts() <= FloorNotes.PARTS_MAX);
    if (head.isPresent()) {
      incomplete.add(new Incomplete(stored.entry(), head.get()));
      if (head.get().number() >= newestNumber) {
        newestNumber = head.get().number();
        newest = Optional.of(stored.entry());
      }
    }
  }

  /** Reads the available parts of a floor. Returns whether the floor is complete. */
  private boolean complete(Incomplete floor) {
    while (floor.parts.size() < floor.head.parts()) {
      Optional<Bytes> part =
          reader.history(FloorNotes.key(floor.next), 0, PAGE_ENTRIES).stream()
              .flatMap(stored -> FloorNotes.part(stored.entry(), floor.next, hash).stream())
              .findFirst();
      if (part.isEmpty()) {
        return false;
      }
      floor.next = part.get().slice(0, FloorNotes.HASH_BYTES);
      floor.parts.add(part.get().slice(FloorNotes.HASH_BYTES, part.get().size()));
    }
    ByteBuffer all = ByteBuffer.allocate(floor.parts.stream().mapToInt(Bytes::size).sum());
    floor.parts.forEach(part -> all.put(part.toArray()));
    sum =
        Floor.decode(Bytes.copyOf(all.array()))
            .map(sum::plus)
            .filter(more -> !more.equals(sum))
            .orElse(sum);
    return true;
  }
}
