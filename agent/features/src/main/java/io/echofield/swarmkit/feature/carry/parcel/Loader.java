package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Gives a carrier the parcels of this node that it lacks, in one pass. */
final class Loader {
  /** The usual size of a parcel. A stop at 100 Mbit/s completes one each second. */
  private static final int PARCEL_BYTES = 8 << 20;

  /**
   * The base leaves this part of a carrier free, or a large put could keep all stations from
   * delivering.
   */
  private static final int HOMEWARD_SHARE_DIVISOR = 4;

  /**
   * After this time, a superseded parcel gives way on a full drive. A van counts the time itself.
   */
  private static final long SUPERSEDED_MILLIS_MAX = TimeUnit.DAYS.toMillis(90);

  private final Carrier carrier;
  private final CarrierContents contents;
  private final Depot depot;
  private final StopResult result = new StopResult();
  private final Set<Parcel> superseded = new HashSet<>();
  private final Set<Bytes> supersededFileIds = new HashSet<>();
  private final Map<Author, Optional<Destination>> destinations = new HashMap<>();
  private long reservedBytes;

  /** The shipments that may have more to load, the next one first. */
  private final Deque<Cursor> queue = new ArrayDeque<>();

  private record Destination(Member member, Sealing sealing) {}

  /** How far a shipment has been packed. */
  private static final class Cursor {
    private final Shipment shipment;
    private final ShipmentKey key;
    private final Deque<SignedParcel> present;
    private long position;
    private boolean exhausted;
    private boolean stopped;
    private boolean hasLoaded;

    Cursor(Shipment shipment, ShipmentKey key, List<SignedParcel> present, long position) {
      this.shipment = shipment;
      this.key = key;
      this.present = new ArrayDeque<>(present);
      this.position = position;
    }

    void skipPresent() {
      while (!present.isEmpty() && present.element().label().getStart() <= position) {
        position = Math.max(position, present.remove().label().getEnd());
      }
    }
  }

  /** {@code carried} is what the carrier gets; it is empty if the content has changed. */
  private record Range(Cursor cursor, Shipment.Packed packed, Optional<Shipment.Packed> carried) {
    long bytes() {
      return carried.orElse(packed).manifest().size();
    }
  }

  Loader(Carrier carrier, CarrierContents contents, Depot depot) {
    this.carrier = carrier;
    this.contents = contents;
    this.depot = depot;
  }

  /**
   * Loads what operators have asked for first, the smallest first. Then the continuous shipments
   * take turns.
   */
  StopResult run(List<Shipment> waiting) throws IOException {
    Set<ParcelRoute> accepted = carrier.accepted(Depot.routesOf(waiting));
    List<Shipment> shipments =
        waiting.stream()
            .filter(one -> accepted.contains(Depot.routeOf(one)) && isForMember(one))
            .sorted(
                Comparator.comparing(Shipment::isContinuous)
                    .thenComparingLong(Shipment::waitingBytes))
            .toList();
    removeObsolete();
    reservedBytes = reserveForStations();
    for (Shipment shipment : shipments) {
      ShipmentKey key = ShipmentKey.of(depot.self(), shipment);
      loadStatus(shipment);
      result
          .attempt(shipment::start)
          .ifPresent(start -> queue.add(new Cursor(shipment, key, currentRanges(key), start)));
    }
    List<Cursor> cursors = List.copyOf(queue);
    try {
      loadRanges();
    } finally {
      record(cursors);
    }
    for (Cursor cursor : cursors) {
      // The destination subtracts the ranges from a source's report, so that must include them all.
      if ((cursor.hasLoaded && cursor.shipment.isContinuous()) || cursor.shipment.describesLoad()) {
        loadStatus(cursor.shipment);
      }
    }
    if (result.delay().isEmpty()) {
      carrier.onLoadedAll();
    }
    return result;
  }

  private long reserveForStations() throws IOException {
    if (!depot.isBase(depot.self())) {
      return 0;
    }
    long own =
        contents.shipments().stream()
            .filter(key -> key.origin().equals(depot.self()))
            .flatMap(key -> contents.of(key).stream())
            .mapToLong(SignedParcel::diskBytes)
            .sum();
    return (own + carrier.roomBytes()) / HOMEWARD_SHARE_DIVISOR;
  }

  private long roomBytes() throws IOException {
    return carrier.roomBytes() - reservedBytes;
  }

  private void removeObsolete() throws IOException {
    for (ShipmentKey key : contents.shipments()) {
      List<SignedParcel> parcels = contents.of(key);
      Optional<Cargo> cargo = depot.cargoOf(parcels.getFirst());
      if (key.origin().equals(depot.self()) && cargo.isPresent()) {
        List<Parcel> own = parcels.stream().map(SignedParcel::parcel).toList();
        Set<Parcel> obsolete =
            new HashSet<>(result.attempt(() -> cargo.get().obsolete(own)).orElse(List.of()));
        result.attempt(() -> cargo.get().superseded(own)).ifPresent(superseded::addAll);
        for (SignedParcel parcel : parcels) {
          if (obsolete.contains(parcel.parcel())) {
            contents.remove(parcel);
          } else if (superseded.contains(parcel.parcel())) {
            supersededFileIds.add(parcel.plainFileId());
          } else if (isUnreadable(parcel) && roomBytes() < parcel.diskBytes()) {
            contents.remove(parcel); // Its plain copy needs the room.
          }
        }
        removeExpired(key);
      }
    }
  }

  /** Whether a destination has said that it lacks the key of a parcel, as after a rollback. */
  private boolean isUnreadable(SignedParcel parcel) {
    Sealing keys =
        destination(parcel.destination())
            .map(Destination::sealing)
            .orElse(Sealing.OWN_AND_AUTHORITY_KEY);
    return parcel
        .opened()
        .filter(seal -> keys == Sealing.NONE || (seal.isForAuthority() && keys == Sealing.OWN_KEY))
        .isPresent();
  }

  /**
   * Returns a member and its word, which stay the same during this pass. A removal also ends the
   * word, and must not pass for a rollback, so the member is looked up last.
   */
  private Optional<Destination> destination(Author author) {
    return destinations.computeIfAbsent(
        author,
        key -> {
          Sealing sealing = depot.sealer().declaredBy(key);
          return Optional.ofNullable(depot.facts().members().get(key))
              .map(member -> new Destination(member, sealing));
        });
  }

  private boolean isForMember(Shipment shipment) {
    return destination(shipment.heading().destination()).isPresent();
  }

  private Optional<ParcelSealer.Recipient> recipientOf(ShipmentKey key) {
    Destination to = destination(key.destination()).orElseThrow();
    return depot.sealer().recipientOf(key.name(), to.member(), to.sealing());
  }

  /** Age alone deletes nothing, because the clock may have been wrong. */
  private void removeExpired(ShipmentKey key) throws IOException {
    long oldestMillis = System.currentTimeMillis() - SUPERSEDED_MILLIS_MAX;
    for (SignedParcel parcel : contents.rangesOf(key)) {
      if (superseded.contains(parcel.parcel())
          && parcel.stored().getLoaded() < oldestMillis
          && carrier.van().isEmpty()
          && carrier.roomBytes() < PARCEL_BYTES) {
        contents.remove(parcel);
      }
    }
  }

  private List<SignedParcel> currentRanges(ShipmentKey key) {
    return contents.rangesOf(key).stream()
        .filter(parcel -> !superseded.contains(parcel.parcel()) && !isUnreadable(parcel))
        .toList();
  }

  /** Replaces the status of these shipments, if they have any and the carrier goes their way. */
  void loadStatus(Set<ShipmentKey> keys) throws IOException {
    if (keys.isEmpty()) {
      return;
    }
    for (Shipment shipment : depot.waiting()) {
      if (keys.contains(ShipmentKey.of(depot.self(), shipment))
          && isForMember(shipment)
          && !carrier.accepted(Set.of(Depot.routeOf(shipment))).isEmpty()) {
        loadStatus(shipment);
      }
    }
  }

  private void loadStatus(Shipment shipment) throws IOException {
    Optional<Bytes> status = result.attempt(shipment::status).orElse(Optional.empty());
    if (status.isEmpty()) {
      return;
    }
    Shipment.Packed packed = Shipment.Packed.of(0, 0, Bytes.EMPTY, status.get());
    List<SignedParcel> earlier =
        new ArrayList<>(contents.of(ShipmentKey.of(depot.self(), shipment)));
    earlier.removeIf(parcel -> !parcel.isStatus());
    boolean present =
        earlier.removeIf(
            parcel -> parcel.plainFileId().equals(packed.manifest().id()) && !isUnreadable(parcel));
    if (present || begin(shipment, seal(shipment, packed)).await() == Carrier.LoadResult.STORED) {
      for (SignedParcel parcel : earlier) {
        contents.remove(parcel);
      }
    }
  }

  /** Packs each range while the one before it travels. */
  private void loadRanges() throws IOException {
    Optional<Range> next = pack(roomBytes());
    while (next.isPresent()) {
      Range range = next.get();
      long roomAfter = roomBytes() - range.bytes() - SignedParcel.OVERHEAD_BYTES;
      if (roomAfter < 0) {
        conclude(range, Carrier.LoadResult.NO_ROOM);
      } else {
        Carrier.Loading loading = begin(range.cursor().shipment, range.carried());
        next = pack(roomAfter);
        conclude(range, loading.await());
      }
      if (next.isPresent() && next.get().cursor().stopped) {
        next = pack(roomBytes());
      }
    }
  }

  private Optional<Range> pack(long roomBytes) {
    long contentRoom = roomBytes - SignedParcel.OVERHEAD_BYTES - ParcelSealer.OVERHEAD_BYTES;
    int bytesMax = Math.clamp(contentRoom, 0, PARCEL_BYTES);
    while (!queue.isEmpty()) {
      Cursor cursor = queue.remove();
      cursor.skipPresent();
      Optional<Optional<Shipment.Packed>> answer =
          result.attempt(() -> cursor.shipment.pack(cursor.position, bytesMax));
      Optional<Shipment.Packed> packed = answer.orElse(Optional.empty());
      if (packed.isPresent()) {
        cursor.position = packed.get().end();
        if (cursor.shipment.isContinuous()) {
          queue.addLast(cursor);
        } else {
          queue.addFirst(cursor);
        }
        Shipment.Packed chosen = substituteIfKept(cursor, packed.get());
        return Optional.of(new Range(cursor, chosen, seal(cursor.shipment, chosen)));
      }
      cursor.exhausted = answer.isPresent();
    }
    return Optional.empty();
  }

  /**
   * A carrier that keeps a superseded copy of a range would not notice that its content is gone.
   */
  private Shipment.Packed substituteIfKept(Cursor cursor, Shipment.Packed packed) {
    return supersededFileIds.contains(packed.manifest().id())
        ? result.attempt(() -> cursor.shipment.substitute(packed).orElse(packed)).orElse(packed)
        : packed;
  }

  /** Returns a range as the carrier gets it; empty if its content has changed. */
  private Optional<Shipment.Packed> seal(Shipment shipment, Shipment.Packed packed) {
    ShipmentKey key = ShipmentKey.of(depot.self(), shipment);
    return recipientOf(key)
        .map(recipient -> depot.sealer().seal(key.name(), packed, recipient))
        .orElse(Optional.of(packed));
  }

  private Carrier.Loading begin(Shipment shipment, Optional<Shipment.Packed> carried)
      throws IOException {
    ShipmentKey key = ShipmentKey.of(depot.self(), shipment);
    String name = recipientOf(key).isPresent() ? SignedParcel.sealedName(key.name()) : key.name();
    Optional<SignedParcel> parcel =
        carried.flatMap(packed -> depot.signer().sign(shipment.heading().withName(name), packed));
    if (parcel.isEmpty()) {
      return () -> Carrier.LoadResult.CHANGED;
    }
    Carrier.Loading loading = carrier.load(parcel.get(), carried.get());
    return () -> {
      Carrier.LoadResult ended = loading.await();
      if (ended == Carrier.LoadResult.STORED) {
        contents.add(parcel.get());
      }
      return ended;
    };
  }

  private void conclude(Range range, Carrier.LoadResult first) throws IOException {
    Cursor cursor = range.cursor();
    Optional<Shipment.Packed> substitute =
        first == Carrier.LoadResult.CHANGED
            ? result
                .attempt(() -> cursor.shipment.substitute(range.packed()))
                .orElse(Optional.empty())
            : Optional.empty();
    Carrier.LoadResult ended =
        substitute.isPresent()
            ? begin(cursor.shipment, seal(cursor.shipment, substitute.get())).await()
            : first;
    if (ended == Carrier.LoadResult.STORED) {
      cursor.hasLoaded = true;
      depot.records().add(carrier.vanName(), cursor.key);
      return;
    }
    cursor.stopped = true;
    queue.remove(cursor);
    if (ended == Carrier.LoadResult.CHANGED) {
      result.setDelay("reading " + cursor.shipment.heading().title() + " again");
    } else {
      long loaded =
          currentRanges(cursor.key).stream().mapToLong(parcel -> parcel.parcel().size()).sum();
      String name = destination(cursor.key.destination()).orElseThrow().member().name().text();
      result.addNotFitting(
          new StopResult.Remainder(
              cursor.shipment.heading().title(),
              name,
              Math.max(range.packed().manifest().size(), cursor.shipment.waitingBytes() - loaded)));
    }
  }

  private void record(List<Cursor> cursors) {
    Set<ShipmentKey> present =
        contents.shipments().stream()
            .filter(key -> key.origin().equals(depot.self()) && !currentRanges(key).isEmpty())
            .collect(Collectors.toCollection(HashSet::new));
    Set<ShipmentKey> complete =
        cursors.stream()
            .filter(cursor ->
                cursor.exhausted
                    && currentRanges(cursor.key).stream()
                        .anyMatch(parcel -> parcel.label().getEnd() == cursor.position))
            .map(cursor -> cursor.key)
            .collect(Collectors.toSet());
    // The link will probably deliver these, and nothing would end their records.
    Set<Author> near =
        depot.nearAmong(present.stream().map(ShipmentKey::destination).collect(Collectors.toSet()));
    present.removeIf(key -> near.contains(key.destination()));
    depot.records().replace(carrier.vanName(), present, complete);
  }
}
