package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the parcels for this node from a carrier, in one pass. */
final class Unloader {
  private static final Logger LOG = LoggerFactory.getLogger(Unloader.class);

  /**
   * Pause between two rounds of receipts. The carrier may leave at any moment, and should have a
   * recent one.
   */
  private static final long RECEIPT_MILLIS = 2_000;

  private final Carrier carrier;
  private final CarrierContents contents;
  private final Depot depot;
  private final LongSupplier clock;
  private final StopResult result = new StopResult();
  private final Set<ShipmentKey> unanswered = new HashSet<>();
  private long receiptMillis;

  Unloader(Carrier carrier, CarrierContents contents, Depot depot, LongSupplier clock) {
    this.carrier = carrier;
    this.contents = contents;
    this.depot = depot;
    this.clock = clock;
    this.receiptMillis = clock.getAsLong() + RECEIPT_MILLIS;
  }

  /** Unloads the smallest shipment first, so that receipts and logs do not wait for a backlog. */
  StopResult run() throws IOException {
    List<List<SignedParcel>> shipments =
        contents.shipments().stream()
            .filter(key -> key.destination().equals(depot.self()))
            .map(contents::of)
            .sorted(
                Comparator.comparingLong(
                    parcels -> parcels.stream().mapToLong(SignedParcel::diskBytes).sum()))
            .toList();
    List<List<SignedParcel>> all = new ArrayList<>(shipments);
    for (List<SignedParcel> parcels : inherited()) {
      // Inherited messages are the older ones, and subscribers expect them in order.
      boolean isFirst =
          !parcels.isEmpty() && parcels.getFirst().parcel().kind().equals(Parcel.MESSAGES);
      all.add(isFirst ? 0 : all.size(), parcels);
    }
    for (List<SignedParcel> parcels : all) {
      Optional<Cargo> cargo = parcels.stream().findFirst().flatMap(depot::cargoOf);
      if (cargo.isPresent()) {
        unloadShipment(cargo.get(), parcels);
      } else if (!parcels.isEmpty()) {
        parcels.forEach(result::addKept);
        result.setKeptReason("it comes from a later release; upgrade this machine");
      }
    }
    for (SignedParcel parcel : contents.locked()) {
      result.addKept(parcel);
      result.setKeptReason("it is sealed for a key that this machine lacks");
    }
    new Loader(carrier, contents, depot).loadStatus(unanswered);
    carrier.onUnloadedAll();
    return result;
  }

  /**
   * Returns the shipments for former bases, and deletes each status that one for this node has
   * replaced.
   */
  private List<List<SignedParcel>> inherited() throws IOException {
    List<List<SignedParcel>> shipments = new ArrayList<>();
    for (ShipmentKey key : contents.inherited()) {
      for (SignedParcel parcel : contents.of(key)) {
        if (parcel.isStatus() && !contents.of(key.withDestination(depot.self())).isEmpty()) {
          contents.remove(parcel);
        }
      }
      shipments.add(contents.of(key));
    }
    return shipments;
  }

  private void unloadShipment(Cargo cargo, List<SignedParcel> parcels) throws IOException {
    ShipmentKey key = parcels.getFirst().shipment().withDestination(depot.self());
    int done = 0;
    for (int i = 0; i < parcels.size(); i++) {
      SignedParcel parcel = parcels.get(i);
      Optional<SignedParcel> next =
          i + 1 < parcels.size() ? Optional.of(parcels.get(i + 1)) : Optional.empty();
      Cargo.Need need = offer(cargo, parcel, next);
      if (need == Cargo.Need.LATER) {
        if (contents.isFromRemoved(parcel)) {
          result.setKeptReason("it comes from a removed machine; see echofield status");
        }
        break;
      } else if (need == Cargo.Need.NEVER) {
        contents.remove(parcel);
        done++;
      }
      unanswered.add(key.reversed());
      if (clock.getAsLong() >= receiptMillis) {
        new Loader(carrier, contents, depot).loadStatus(unanswered);
        unanswered.clear();
        receiptMillis = clock.getAsLong() + RECEIPT_MILLIS;
      }
    }
    contents.of(parcels.getFirst().shipment()).forEach(result::addKept);
    if (done == parcels.size()) {
      try {
        cargo.onUnloadedAll(addressed(parcels.get(done - 1)));
      } catch (IOException e) {
        // Only tidying is left out, and the next carrier makes up for that.
      }
    }
    if (done > 0) {
      depot.onSupplied(carrier.van().map(Member::author));

      LOG.info(
          "carrier={} unloaded={} from={} parcels={}",
          carrier.vanName().orElse("drive"),
          key.name(),
          key.origin(),
          done);
    }
  }

  private Parcel addressed(SignedParcel signed) {
    return signed.destination().equals(depot.self()) && !contents.isFromRemoved(signed)
        ? signed.parcel()
        : signed.parcel().orphanFor(depot.self());
  }

  /** Unloads a parcel if it is needed now, and returns the need that remains. */
  private Cargo.Need offer(Cargo cargo, SignedParcel parcel, Optional<SignedParcel> next)
      throws IOException {
    Cargo.Need need = need(cargo, parcel);
    if (need != Cargo.Need.NOW) {
      return need;
    } else if (unload(cargo, parcel, next)) {
      return Cargo.Need.NEVER;
    }
    return need(cargo, parcel) == Cargo.Need.KEEP ? Cargo.Need.KEEP : Cargo.Need.LATER;
  }

  private Cargo.Need need(Cargo cargo, SignedParcel parcel) {
    return result.attempt(() -> cargo.need(addressed(parcel))).orElse(Cargo.Need.LATER);
  }

  /** Returns whether the carrier may delete the parcel. */
  private boolean unload(Cargo cargo, SignedParcel signed, Optional<SignedParcel> next)
      throws IOException {
    Parcel parcel = addressed(signed);
    if (signed.isInline()) {
      Manifest.Content inline = Manifest.readable(ProtoBytes.bytes(signed.label().getContent()));
      return result.attempt(() -> cargo.unload(parcel, signed.plainContent(inline))).orElse(false);
    }
    Optional<FileTree.Handle> copy;
    try {
      copy = carrier.fetch(signed);
    } catch (StagingException e) {
      result.setKeptReason(e.getMessage());
      return false;
    }
    if (copy.isEmpty()) {
      return discardDamaged(cargo, parcel);
    }
    try (FileTree.Handle file = copy.get()) {
      next.filter(one -> !one.isInline()).ifPresent(carrier::prefetch);
      return result.attempt(() -> cargo.unload(parcel, signed.plainContent(file))).orElse(false);
    }
  }

  /**
   * A van's damage is not passed on, or a faulty van could make the destination skip what a good
   * one brings.
   */
  private boolean discardDamaged(Cargo cargo, Parcel parcel) {
    LOG.warn(
        "carrier={} damaged={} from={}",
        carrier.vanName().orElse("drive"),
        parcel.shipment(),
        parcel.origin());
    result.addDamaged(1);
    return carrier.van().isPresent()
        || result
            .attempt(() -> {
              cargo.onDamaged(parcel);
              return true;
            })
            .isPresent();
  }
}
