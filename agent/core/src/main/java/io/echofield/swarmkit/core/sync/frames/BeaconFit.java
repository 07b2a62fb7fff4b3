package io.echofield.swarmkit.core.sync.frames;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import java.util.List;
import java.util.Optional;

/**
 * Makes a beacon fit a frame. Digests come first, then leases, the state of health, readings, and
 * last the name, the version and the profile. Relayed reports always fit, see {@link
 * LinkLimits#farNodes}. Has no side effects.
 */
public final class BeaconFit {
  /** Maximum number of leases per beacon. */
  static final int LEASES_MAX = 64;

  /** Largest size of one lease. */
  private static final int LEASE_BYTES = 15;

  /** Maximum size of a signed beacon with a health state, excluding its leases. */
  private static final int BASE_BYTES = 150;

  private static final int SIGNATURE_BYTES = 66;

  private BeaconFit() {}

  /** Returns how many leases fit a beacon on a link with frames of this size. */
  public static int leaseCapacity(int frameBytesMax) {
    return Math.min(LEASES_MAX, (frameBytesMax - BASE_BYTES) / LEASE_BYTES);
  }

  /**
   * Trims a beacon to fit a frame by dropping, in this order: the named readings of relayed
   * reports, profile, version, readings (last first), name and health.
   */
  public static Message.Beacon fit(
      Message.Beacon beacon, boolean signed, FrameCodec codec, int frameBytesMax) {
    int room = frameBytesMax - (signed ? SIGNATURE_BYTES : 0);
    Message.Beacon fitting =
        beacon.relayedReports().isEmpty() || codec.encode(beacon, Optional.empty()).size() <= room
            ? beacon
            : beacon.withShortestRelayedReports();
    while ((fitting.profile().isPresent()
            || fitting.health().isPresent()
            || !fitting.name().isEmpty()
            || !fitting.version().isEmpty())
        && codec.encode(fitting, Optional.empty()).size() > room) {
      fitting = dropLeastImportantPart(fitting);
    }
    return fitting;
  }

  private static Message.Beacon dropLeastImportantPart(Message.Beacon beacon) {
    Optional<HealthReport> health = beacon.health();
    String name = beacon.name();
    String version = beacon.version();
    if (beacon.profile().isPresent()) {
      return beacon.withoutProfile();
    } else if (!version.isEmpty()) {
      version = "";
    } else if (health.filter(report -> !report.readings().isEmpty()).isPresent()) {
      List<Reading> readings = health.get().readings();
      health = health.map(report -> report.withReadings(readings.subList(0, readings.size() - 1)));
    } else if (!name.isEmpty()) {
      name = "";
    } else {
      health = Optional.empty();
    }
    return beacon.with(health, name, version);
  }
}
