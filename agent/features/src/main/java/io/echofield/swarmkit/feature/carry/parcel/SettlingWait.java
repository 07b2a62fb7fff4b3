package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A carrier's wait for the files that were settling when a user asked. Not thread-safe. */
public final class SettlingWait {
  private static final long CHECK_MILLIS = 500;

  private final long startMillis;
  private final long millisMax;
  private final Map<String, Settling> stateByShipment = new HashMap<>();
  private final List<String> unsettled = new ArrayList<>();
  private boolean hasBegun;
  private boolean pending = true;
  private long nextCheckMillis = Long.MIN_VALUE;

  SettlingWait(long nowMillis, long millisMax) {
    this.startMillis = nowMillis;
    this.millisMax = millisMax;
  }

  public boolean isPending() {
    return pending;
  }

  /** Returns some of the files that have not settled, each with its source. */
  public List<String> unsettled() {
    return List.copyOf(unsettled);
  }

  /** Notes which files are settling, once. Call before loading. */
  void begin(List<Shipment> shipments) {
    if (!hasBegun) {
      hasBegun = true;
      var _ = ask(shipments);
    }
  }

  /**
   * Returns true once, when the wait ends. Call after loading, which may find that a file has
   * changed again.
   *
   * @param full whether the carrier has no room for more anyway
   */
  boolean pollEnd(List<Shipment> shipments, boolean full, long nowMillis) {
    if (!pending || nowMillis < nextCheckMillis) {
      return false;
    }
    nextCheckMillis = nowMillis + CHECK_MILLIS;
    pending = ask(shipments) && !full && nowMillis - startMillis < millisMax;
    if (full) {
      unsettled.clear();
    }
    return !pending;
  }

  /** Returns whether a shipment is worth waiting for. */
  private boolean ask(List<Shipment> shipments) {
    boolean waits = false;
    unsettled.clear();
    for (Shipment shipment : shipments) {
      Shipment.Heading heading = shipment.heading();
      try {
        Settling state =
            shipment.settling(Optional.ofNullable(stateByShipment.get(heading.name())));
        stateByShipment.put(heading.name(), state);
        waits |= state.pending();
        for (String path : state.unsettled()) {
          unsettled.add(SourceFaults.printable(path) + " (" + heading.title() + ")");
        }
      } catch (IOException e) {
        waits = true; // Loading this shipment reports the error.
      }
    }
    return waits;
  }
}
