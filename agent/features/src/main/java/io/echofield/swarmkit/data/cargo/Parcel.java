package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;

/**
 * A part of a {@link Shipment} on a carrier, as its origin has signed it.
 *
 * @param size the size of its content
 * @param loadedMillis when the carrier got it, by a clock that may be wrong; not signed
 * @param orphaned whether it was meant for a former base, or its origin was removed
 */
public record Parcel(
    Author origin,
    Author destination,
    String shipment,
    long start,
    long end,
    int size,
    Bytes details,
    long loadedMillis,
    boolean orphaned) {
  // The kinds of collected data, of which a carrier may have the only copy.
  public static final String COLLECT = "collect";
  public static final String MESSAGES = "messages";

  /** The kind of a station's health report. */
  public static final String HEALTH = "health";

  public Parcel(
      Author origin,
      Author destination,
      String shipment,
      long start,
      long end,
      int size,
      Bytes details,
      long loadedMillis) {
    this(origin, destination, shipment, start, end, size, details, loadedMillis, false);
  }

  /** Returns this parcel as an orphan that a base unloads. */
  public Parcel orphanFor(Author base) {
    return new Parcel(origin, base, shipment, start, end, size, details, loadedMillis, true);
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
