package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.wire.carry.StoredParcel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The verified parcels on a carrier, kept up to date while this node changes them. Not thread-safe.
 */
final class CarrierContents {
  /** Of parcels with the same range, a substitute comes first, and then the newest. */
  private static final Comparator<SignedParcel> IN_ORDER =
      Comparator.comparingLong((SignedParcel parcel) -> parcel.label().getStart())
          .thenComparingLong(parcel -> parcel.label().getEnd())
          .thenComparing(parcel -> parcel.isStatus() || parcel.label().getSize() > 0)
          .thenComparingLong(parcel -> (parcel.isStatus() ? 1 : -1) * parcel.stored().getLoaded());

  private final Carrier carrier;
  private final Depot depot;
  private final Map<ShipmentKey, Map<Bytes, SignedParcel>> byShipment = new LinkedHashMap<>();
  private final Set<ShipmentKey> forOtherBases = new LinkedHashSet<>();
  private final Map<Bytes, ParcelSealer.Opened> openedById = new HashMap<>();
  private final List<SignedParcel> locked = new ArrayList<>();
  private Set<Author> removedOrigins = Set.of();
  private boolean hasUnknownOrigins;

  CarrierContents(Carrier carrier, Depot depot) {
    this.carrier = carrier;
    this.depot = depot;
  }

  /**
   * Lists the carrier again, and deletes the parcels that are forged, or useless according to the
   * ledger.
   */
  void refresh() throws IOException {
    Set<StoredParcel> verified =
        byShipment.values().stream()
            .flatMap(parcels -> parcels.values().stream())
            .map(SignedParcel::stored)
            .collect(Collectors.toSet());
    List<SignedParcel> listed =
        carrier.list().stream().sorted(Comparator.comparing(SignedParcel::id)).toList();
    Set<SignedParcel> ended = new HashSet<>(depot.facts().ended(listed));
    Map<Author, Member> members = depot.facts().members();
    Map<Author, Member> signers = new HashMap<>(members);
    removedOrigins =
        ended.stream()
            .map(SignedParcel::origin)
            .filter(origin -> !members.containsKey(origin))
            .collect(Collectors.toSet());
    removedOrigins.forEach(
        origin -> depot.facts().formerMember(origin).ifPresent(one -> signers.put(origin, one)));
    byShipment.clear();
    forOtherBases.clear();
    locked.clear();
    openedById
        .keySet()
        .retainAll(listed.stream().map(SignedParcel::id).collect(Collectors.toSet()));
    boolean isHeir = !listed.isEmpty() && depot.facts().isNewestBase(depot.self());
    hasUnknownOrigins = false;
    for (SignedParcel parcel : listed) {
      Member origin = signers.get(parcel.origin());
      if (ended.contains(parcel) && !parcel.isForAnyBase(members)) {
        carrier.remove(parcel);
      } else if (origin == null) {
        hasUnknownOrigins = true;
      } else if (verified.contains(parcel.stored()) || depot.signer().isSignedBy(origin, parcel)) {
        // An unknown destination may be a newer base.
        boolean isKnown = ended.contains(parcel) || members.containsKey(parcel.destination());
        boolean isForSelf = parcel.destination().equals(depot.self());
        boolean isInherited = isHeir && isKnown && !isForSelf && parcel.isForAnyBase(members);
        Optional<SignedParcel> usable =
            isInherited || parcel.concerns(depot.self()) ? open(parcel) : Optional.of(parcel);
        usable.ifPresent(this::index);
        if (usable.isEmpty() && isForSelf) {
          locked.add(parcel);
        } else if (usable.isPresent() && isInherited) {
          forOtherBases.add(parcel.shipment());
        }
      } else {
        carrier.remove(parcel);
      }
    }
  }

  /** Returns a parcel with what its seal hides; empty if this node cannot open that. */
  private Optional<SignedParcel> open(SignedParcel parcel) {
    if (!parcel.isSealed()) {
      return Optional.of(parcel);
    }
    return Optional.ofNullable(
            openedById.computeIfAbsent(
                parcel.id(), id -> depot.sealer().open(parcel, this::member).orElse(null)))
        .map(parcel::withOpened);
  }

  private Optional<Member> member(Author author) {
    return Optional.ofNullable(depot.facts().members().get(author))
        .or(() -> depot.facts().formerMember(author));
  }

  /** Returns the parcels for this node that it cannot open. */
  List<SignedParcel> locked() {
    return List.copyOf(locked);
  }

  /** Whether some parcels cannot be verified until a newer roster arrives. */
  boolean hasUnknownOrigins() {
    return hasUnknownOrigins;
  }

  /** Returns the shipments that this node unloads in place of a former base. */
  List<ShipmentKey> inherited() {
    return List.copyOf(forOtherBases);
  }

  boolean isFromRemoved(SignedParcel parcel) {
    return removedOrigins.contains(parcel.origin());
  }

  int count() {
    return byShipment.values().stream().mapToInt(Map::size).sum();
  }

  List<ShipmentKey> shipments() {
    return List.copyOf(byShipment.keySet());
  }

  /** Returns the parcels of a shipment: its status, and then its ranges in order. */
  List<SignedParcel> of(ShipmentKey shipment) {
    return byShipment.getOrDefault(shipment, Map.of()).values().stream().sorted(IN_ORDER).toList();
  }

  List<SignedParcel> rangesOf(ShipmentKey shipment) {
    return of(shipment).stream().filter(parcel -> !parcel.isStatus()).toList();
  }

  /** Adds a parcel that this node has loaded. */
  void add(SignedParcel parcel) {
    open(parcel).ifPresent(this::index);
  }

  private void index(SignedParcel parcel) {
    byShipment
        .computeIfAbsent(parcel.shipment(), key -> new LinkedHashMap<>())
        .put(parcel.id(), parcel);
  }

  void remove(SignedParcel parcel) throws IOException {
    carrier.remove(parcel);
    Map<Bytes, SignedParcel> parcels = byShipment.get(parcel.shipment());
    parcels.remove(parcel.id());
    if (parcels.isEmpty()) {
      byShipment.remove(parcel.shipment());
    }
  }
}
