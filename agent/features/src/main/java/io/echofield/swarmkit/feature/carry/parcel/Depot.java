package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** This node as the origin and destination of parcels. All its stops share it. Thread-safe. */
public final class Depot {

  private final ParcelSigner signer;
  private final ParcelSealer sealer;
  private final SwarmFacts facts;
  private final List<Cargo> cargoes;
  private final UnaryOperator<Set<Author>> nearOnes;
  private final LoadRecords records;
  private final Consumer<Optional<Author>> supplyListener;

  /** {@code nearOnes} returns those of some members that need no carrier. */
  public Depot(
      ParcelSigner signer,
      ParcelSealer sealer,
      SwarmFacts facts,
      Collection<Cargo> cargoes,
      UnaryOperator<Set<Author>> nearOnes,
      LoadRecords records,
      Consumer<Optional<Author>> supplyListener) {
    this.signer = signer;
    this.sealer = sealer;
    this.facts = facts;
    this.cargoes = List.copyOf(cargoes);
    this.nearOnes = nearOnes;
    this.records = records;
    this.supplyListener = supplyListener;
  }

  Author self() {
    return signer.self();
  }

  ParcelSigner signer() {
    return signer;
  }

  ParcelSealer sealer() {
    return sealer;
  }

  public SwarmFacts facts() {
    return facts;
  }

  LoadRecords records() {
    return records;
  }

  /** Returns the feature that handles a parcel; empty if it comes from a later release. */
  Optional<Cargo> cargoOf(SignedParcel parcel) {
    String kind = parcel.parcel().kind();
    return cargoes.stream().filter(cargo -> cargo.kind().equals(kind)).findFirst();
  }

  /** Called when a van, or otherwise a drive, has brought this node a parcel. */
  void onSupplied(Optional<Author> van) {
    supplyListener.accept(van);
  }

  /** Brings the shipments up to date, and records in a result if some are not known yet. */
  void refresh(StopResult result) {
    for (Cargo cargo : cargoes) {
      try {
        cargo.refresh();
      } catch (IOException e) {
        result.setDelay(FileErrors.of(e));
      }
    }
  }

  public List<Shipment> allShipments() {
    return cargoes.stream().flatMap(cargo -> cargo.shipments().stream()).toList();
  }

  /** Returns the shipments that need a carrier. */
  public List<Shipment> waiting() {
    return waiting(shipment -> false);
  }

  /**
   * Returns the shipments that need a carrier, and the data that a link is about to take to the
   * base. A link that has just broken looks the same, for up to minutes.
   */
  List<Shipment> waitingOrUnderWay() {
    return waiting(shipment ->
        !shipment.heading().destination().equals(self())
            && isBase(shipment.heading().destination())
            && (shipment.isContinuous() || shipment.waitingBytes() > 0));
  }

  boolean isBase(Author author) {
    return Optional.ofNullable(facts.members().get(author))
        .filter(Member::hasAuthority)
        .isPresent();
  }

  /** Returns those of some members that need no carrier. */
  Set<Author> nearAmong(Set<Author> members) {
    return members.isEmpty() ? members : nearOnes.apply(members);
  }

  private List<Shipment> waiting(Predicate<Shipment> goesDespiteLink) {
    List<Shipment> all = allShipments();
    Set<Author> near =
        nearAmong(all.stream().map(one -> one.heading().destination()).collect(Collectors.toSet()));
    return all.stream()
        .filter(one -> !near.contains(one.heading().destination()) || goesDespiteLink.test(one))
        .toList();
  }

  static ParcelRoute routeOf(Shipment shipment) {
    return ParcelRoute.newBuilder()
        .setDestination(ProtoBytes.proto(shipment.heading().destination().bytes()))
        .setVia(shipment.heading().via())
        .build();
  }

  public static Set<ParcelRoute> routesOf(List<Shipment> shipments) {
    return shipments.stream().map(Depot::routeOf).collect(Collectors.toSet());
  }
}
