package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reassembles each {@link Floor} from its notes in the ledger. Not thread-safe. */
public final class ArrivingFloors {
  private static final int PAGE_ENTRIES = 256;

  /** A floor whose head note has arrived but some of whose parts are missing. */
  private static final class IncompleteFloor {
    final Entry entry;
    final FloorNotes.Head head;
    final List<Bytes> parts = new ArrayList<>();
    Bytes nextPartHash;

    IncompleteFloor(Entry entry, FloorNotes.Head head) {
      this.entry = entry;
      this.head = head;
      this.nextPartHash = head.firstPartHash();
    }
  }

  /** The range of an author's log that holds the parts of one floor. */
  public record PartRange(LogId log, long fromSeq, long toSeq) {}

  // Set at construction.
  private final SwarmHash hash;
  private final RosterState roster;
  private final LedgerReader reader;

  private final List<IncompleteFloor> incompleteFloors = new ArrayList<>();
  private final Set<EntryId> disputedEntries = new TreeSet<>();
  private Floor combinedFloor;
  private Optional<Entry> newestHead = Optional.empty();
  private long newestNumber;
  private long lastReadArrival;
  private boolean stale = true;

  ArrivingFloors(SwarmHash hash, RosterState roster, LedgerReader reader, Floor inForce) {
    this.hash = hash;
    this.roster = roster;
    this.reader = reader;
    this.combinedFloor = inForce;
  }

  void onMerged(Entry entry) {
    stale |= FloorNotes.isFloorNote(entry);
  }

  /**
   * Returns the union of all complete floors. The instance stays the same until a floor adds to it.
   */
  public Floor combinedFloor() {
    update();
    return combinedFloor;
  }

  /** See {@link Floor#disputedWith}. */
  boolean isDisputed(EntryId entry) {
    return disputedEntries.contains(entry);
  }

  /** Returns the head note of the floor with the highest number. */
  public Optional<Entry> newestHead() {
    update();
    return newestHead;
  }

  /** Returns the highest known floor number, including partially received floors. */
  public long newestNumber() {
    update();
    return Math.max(newestNumber, combinedFloor.number());
  }

  /** Whether a partially received floor may cover this task (O-6). */
  public boolean mayCover(Entry create) {
    return awaitedFloors().anyMatch(floor -> create.hlc().compareTo(floor.head.time()) <= 0);
  }

  /** Returns the log ranges that hold the parts of incomplete floors. */
  public List<PartRange> awaitedParts() {
    return awaitedFloors()
        .map(floor ->
            new PartRange(
                floor.entry.log(),
                Math.max(1, floor.entry.seq() - floor.head.parts()),
                floor.entry.seq()))
        .toList();
  }

  /**
   * Returns the incomplete floors that no higher floor has superseded. Otherwise a node would wait
   * for ever if the author failed while sending one.
   */
  private Stream<IncompleteFloor> awaitedFloors() {
    update();
    return incompleteFloors.stream().filter(floor -> floor.head.number() >= combinedFloor.number());
  }

  private void update() {
    if (!stale || roster.isOpen()) {
      return;
    }
    reader.streamHistory(FloorNotes.HEADS_KEY, lastReadArrival).forEach(this::addHead);
    incompleteFloors.removeIf(this::tryComplete);
    incompleteFloors.removeIf(floor -> combinedFloor.forgets(floor.entry));
    stale = false;
  }

  private void addHead(StoredEntry stored) {
    lastReadArrival = stored.arrival();
    Optional<FloorNotes.Head> head =
        FloorNotes.readHead(stored.entry(), hash, roster)
            .filter(signed -> signed.parts() <= FloorNotes.PARTS_MAX);
    if (head.isPresent()) {
      incompleteFloors.add(new IncompleteFloor(stored.entry(), head.get()));
      if (head.get().number() >= newestNumber) {
        newestNumber = head.get().number();
        newestHead = Optional.of(stored.entry());
      }
    }
  }

  /** Reads the available parts of a floor. Returns whether the floor is complete. */
  private boolean tryComplete(IncompleteFloor floor) {
    while (floor.parts.size() < floor.head.parts()) {
      Optional<Bytes> part =
          reader.history(FloorNotes.key(floor.nextPartHash), 0, PAGE_ENTRIES).stream()
              .flatMap(
                  stored -> FloorNotes.readPart(stored.entry(), floor.nextPartHash, hash).stream())
              .findFirst();
      if (part.isEmpty()) {
        return false;
      }
      floor.nextPartHash = part.get().slice(0, FloorNotes.HASH_BYTES);
      floor.parts.add(part.get().slice(FloorNotes.HASH_BYTES, part.get().size()));
    }
    ByteBuffer all = ByteBuffer.allocate(floor.parts.stream().mapToInt(Bytes::size).sum());
    floor.parts.forEach(part -> all.put(part.toArray()));
    Floor.decode(Bytes.copyOf(all.array())).ifPresent(this::add);
    return true;
  }

  private void add(Floor floor) {
    disputedEntries.addAll(combinedFloor.disputedWith(floor));
    Floor union = combinedFloor.plus(floor);
    if (!union.equals(combinedFloor)) {
      combinedFloor = union;
    }
  }
}
