package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;

/**
 * A part of a {@link Shipment} on a carrier, as its origin has signed it.
 *
 * @param size the size of its content
 * @param loadedMillis when the carrier got it, by a clock that may be wrong; not signed
 */
public record Parcel(
    Author origin,
    Author destination,
    String shipment,
    long start,
    long end,
    int size,
    Bytes details,
    long loadedMillis) {
  /** The kind of collected files. A new base inherits those that were sent to a former one. */
  public static final String COLLECT = "collect";

  public Parcel withDestination(Author heir) {
    return new Parcel(origin, heir, shipment, start, end, size, details, loadedMillis);
  }

  /** Whether this is the {@link Shipment#status} of its shipment, and not a range. */
  public boolean isStatus() {
    return end == 0;
  }

  /** Returns the {@link Cargo#kind} of its shipment. */
  public String kind() {
    return shipment.substring(0, Math.max(0, shipment.indexOf('/')));
  }

  /** Returns the name of its shipment without the kind. */
  public String name() {
    return shipment.substring(shipment.indexOf('/') + 1);
  }
}
