package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts floors together from their notes in the ledger. One thread. */
public final class ArrivingFloors {
  private static final int PAGE_ENTRIES = 256;

  /** A floor of which parts are missing. */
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

  /** The parts before a head, in the log of its author. */
  public record Parts(LogId log, long fromSeq, long toSeq) {}

  // fixed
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

  /** Returns the sum of all complete floors: the same object until one adds something. */
  public Floor sum() {
    update();
    return sum;
  }

  /** Returns the head with the highest number. */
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

  /** Returns where the parts of the awaited floors are. */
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

  /** A floor with a higher number ends the wait, or a base that died in between would never. */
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

  /** Reads the next parts; returns whether the floor has all. */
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
