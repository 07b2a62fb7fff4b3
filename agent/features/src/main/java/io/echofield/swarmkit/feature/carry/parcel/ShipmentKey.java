package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Shipment;

/** Identifies a shipment among those of all members. */
record ShipmentKey(Author origin, Author destination, String name) {
  static ShipmentKey of(Author origin, Shipment shipment) {
    return new ShipmentKey(origin, shipment.heading().destination(), shipment.heading().name());
  }

  ShipmentKey withDestination(Author heir) {
    return new ShipmentKey(origin, heir, name);
  }

  /** Returns the shipment that carries the receipts for this one. */
  ShipmentKey reversed() {
    return new ShipmentKey(destination, origin, name);
  }
}
