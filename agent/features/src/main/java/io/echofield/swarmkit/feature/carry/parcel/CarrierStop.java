package io.echofield.swarmkit.feature.carry.parcel;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.cargo.Shipment;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The time for which one carrier is at this node. Decides when to unload and to load it. Not
 * thread-safe.
 */
public final class CarrierStop {
  private static final long RETRY_MILLIS_MIN = 500;
  private static final long RETRY_MILLIS_MAX = 60_000;
  private static final int RETRY_DIVISOR = 8;

  /**
   * Pause before a carrier that stays gets the new data of a continuous shipment. It grows with
   * each parcel, so that a drive lasts for a season.
   */
  private static final long TOP_UP_MILLIS_MIN = 5_000;

  private static final long TOP_UP_MILLIS_PER_PARCEL = 1_000;

  private final Carrier carrier;
  private final Depot depot;
  private final LongSupplier clock;
  private final CarrierContents contents;

  private StopResult unloaded = new StopResult();
  private StopResult loaded = new StopResult();
  private Map<ShipmentKey, Long> revisions = Map.of();
  private Optional<SettlingWait> settling = Optional.empty();
  private boolean userWaits;
  private long newsMillis;
  private long unloadMillis;
  private long loadMillis;
  private long topUpMillis;

  public CarrierStop(Carrier carrier, Depot depot, LongSupplier clock) {
    this.carrier = carrier;
    this.depot = depot;
    this.clock = clock;
    this.contents = new CarrierContents(carrier, depot);
    checkAgain();
  }

  /** Makes both steps due, because the carrier may have changed or a user is waiting. */
  public void checkAgain() {
    newsMillis = clock.getAsLong();
    unloadMillis = newsMillis;
    loadMillis = newsMillis;
    settling = settling.filter(SettlingWait::isPending);
  }

  /**
   * Begins to wait for the files that are settling now, and loads them when they have settled. Each
   * source limits the wait too. Meanwhile the carrier also gets what a link should take to the
   * base.
   */
  public void awaitSettling(long millisMax) {
    checkAgain();
    userWaits = true;
    settling = Optional.of(new SettlingWait(clock.getAsLong(), millisMax));
  }

  /** Returns the latest wait; empty once it has ended and the carrier is checked again. */
  public Optional<SettlingWait> settling() {
    return settling;
  }

  /**
   * Unloads if that is due, and returns the latest result. After an exception, the stop must not be
   * used again.
   */
  @CanIgnoreReturnValue
  public StopResult unload() throws IOException {
    if (clock.getAsLong() >= unloadMillis) {
      int damagedBefore = unloaded.damaged();
      contents.refresh();
      unloaded = new Unloader(carrier, contents, depot, clock).run();
      unloaded.addDamaged(damagedBefore);
      unloadMillis =
          unloaded.keptBytes() > 0 || contents.hasUnknownOrigins() ? retryMillis() : Long.MAX_VALUE;
    }
    return unloaded;
  }

  /** Like {@link #unload}, which must come first. */
  @CanIgnoreReturnValue
  public StopResult load() throws IOException {
    Optional<SettlingWait> wait = settling.filter(SettlingWait::isPending);
    wait.ifPresent(one -> one.begin(shipments()));
    loadIfDue();
    // A delayed pass may not have seen all sources yet.
    if (wait.isPresent()
        && loaded.delay().isEmpty()
        && wait.get().pollEnd(shipments(), !loaded.notFitting().isEmpty(), clock.getAsLong())) {
      loadMillis = clock.getAsLong();
      loadIfDue();
    }
    userWaits &=
        unloaded.delay().isPresent()
            || loaded.delay().isPresent()
            || !loaded.notFitting().isEmpty()
            || settling.filter(SettlingWait::isPending).isPresent();
    return loaded;
  }

  private List<Shipment> shipments() {
    return userWaits ? depot.waitingOrUnderWay() : depot.waiting();
  }

  private void loadIfDue() throws IOException {
    long now = clock.getAsLong();
    StopResult refreshed = new StopResult();
    if (now >= loadMillis) {
      depot.refresh(refreshed);
    }
    List<Shipment> waiting = shipments();
    Map<ShipmentKey, Long> current = new HashMap<>();
    boolean hasNews = false;
    for (Shipment shipment : waiting) {
      ShipmentKey key = ShipmentKey.of(depot.self(), shipment);
      // The destination's word may arrive after the first parcels have been loaded.
      current.put(
          key,
          31 * shipment.revision()
              + depot.sealer().declaredBy(key.destination()).name().hashCode());
      hasNews |=
          !current.get(key).equals(revisions.get(key))
              && (!shipment.isContinuous() || now >= topUpMillis);
    }
    hasNews |= !current.keySet().equals(revisions.keySet());
    if (hasNews || now >= loadMillis) {
      newsMillis = hasNews ? now : newsMillis;
      revisions = current;
      contents.refresh();
      loaded = new Loader(carrier, contents, depot).run(waiting);
      refreshed.delay().ifPresent(loaded::setDelay);
      topUpMillis =
          clock.getAsLong() + TOP_UP_MILLIS_MIN + TOP_UP_MILLIS_PER_PARCEL * contents.count();
      if (loaded.delay().isPresent()) {
        loadMillis = retryMillis();
      } else {
        loadMillis =
            loaded.notFitting().isEmpty() ? Long.MAX_VALUE : topUpMillis + RETRY_MILLIS_MAX;
      }
    }
  }

  /** Whether nothing is left to unload, and this node has nothing to send. */
  public boolean isIdle() {
    return revisions.isEmpty() && unloadMillis == Long.MAX_VALUE && loadMillis == Long.MAX_VALUE;
  }

  private long retryMillis() {
    long now = clock.getAsLong();
    return now
        + Backoff.afterWaiting(now - newsMillis, RETRY_DIVISOR, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
  }
}
