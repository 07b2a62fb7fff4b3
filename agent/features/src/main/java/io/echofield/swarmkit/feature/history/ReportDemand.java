package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether this node's health needs a carrier, and when one that stays gets it again. Not
 * thread-safe.
 */
final class ReportDemand {
  /**
   * With more neighbours, only a carrier that has come anyway gets the report. If a large fleet
   * loses its base, each machine would ask all others for a van.
   */
  static final int NEIGHBOURS_MAX = 16;

  /** At a start, neighbours may be heard this long before the base. */
  static final long BASE_DELAY_MILLIS = 15_000;

  /** A van with an uplink makes the base reachable, but relays only the worst readings. */
  static final long STOP_MILLIS = 300_000;

  // The pause between two revisions doubles while a carrier stays, to spare a drive.
  static final long PAUSE_MILLIS_MIN = 5_000;
  static final long PAUSE_MILLIS_MAX = 3_600_000;

  private long linkedMillis = Long.MIN_VALUE;
  private long cutOffMillis = Long.MIN_VALUE;
  private long carrierMillis = Long.MIN_VALUE;
  private boolean isNeeded;
  private boolean seeksVan;
  private Optional<Facts> revised = Optional.empty();
  private long revision;
  private long revisedMillis;
  private long pauseMillis = PAUSE_MILLIS_MIN;

  /** How this node reaches the base. */
  enum Contact {
    OWN_LINK,
    NEIGHBOUR,
    NONE
  }

  /** What the base should learn soon. */
  record Facts(Map<String, HealthState> problems, Optional<NodeProfile> profile) {}

  /** Records that one of this node's own links leads to the base. */
  void onLinked(long monoMillis) {
    linkedMillis = monoMillis;
    isNeeded = false;
    seeksVan = false;
  }

  /** Records any other contact. */
  void observe(Contact contact, int neighbours, Facts facts, long monoMillis) {
    if (linkedMillis == Long.MIN_VALUE) {
      linkedMillis = monoMillis;
    }
    if (contact == Contact.NONE) {
      cutOffMillis = monoMillis;
    }
    boolean maySeek = neighbours <= NEIGHBOURS_MAX;
    long recentMillis = monoMillis - STOP_MILLIS;
    isNeeded = cutOffMillis > recentMillis && (maySeek || carrierMillis > recentMillis);
    seeksVan =
        isNeeded && maySeek && neighbours > 0 && monoMillis - linkedMillis >= BASE_DELAY_MILLIS;
    boolean hasChanged = !revised.equals(Optional.of(facts));
    if (monoMillis - revisedMillis >= (hasChanged ? pauseMillis : PAUSE_MILLIS_MAX)) {
      revised = Optional.of(facts);
      revision++;
      revisedMillis = monoMillis;
      pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
    }
  }

  /** Begins a new revision for a carrier that has arrived, unless the last one is seconds old. */
  void onCarrier(long monoMillis) {
    carrierMillis = monoMillis;
    pauseMillis = PAUSE_MILLIS_MIN;
    if (monoMillis - revisedMillis >= PAUSE_MILLIS_MIN) {
      revision++;
      revisedMillis = monoMillis;
    }
  }

  boolean isNeeded() {
    return isNeeded;
  }

  boolean seeksVan() {
    return seeksVan;
  }

  long revision() {
    return revision;
  }
}
