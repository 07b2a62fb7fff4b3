package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.sync.AirShare;
import java.util.OptionalInt;

/**
 * Adjusts a node's share of airtime to the channel load that its radio reports each minute. All
 * nodes observe the same load, so they share the channel without configuration.
 *
 * @param dutyPercent the region's duty cycle: the percentage of an hour in which a radio may
 *     transmit; 100 if unlimited
 * @param sharePercent the percentage of airtime that the node uses while the channel is not
 *     congested
 * @param slowdown the factor by which sending is currently slowed down
 */
public record AirtimeThrottle(Modem modem, double dutyPercent, double sharePercent, int slowdown) {
  /**
   * Channel utilisation at which the channel is congested, and radios hold back their own
   * telemetry.
   */
  static final double BUSY_PERCENT = 25;

  private static final double SHARE_PERCENT = 10;

  /**
   * Default fraction of the duty cycle to use. The radio needs the rest for relaying and its own
   * reports.
   */
  private static final double DUTY_CYCLE_FRACTION = 0.25;

  private static final double NEAR_DUTY_CYCLE = 0.8;

  /**
   * Peak airtime of all members together. Including relayed packets, the channel stays below {@link
   * #BUSY_PERCENT}.
   */
  private static final double PEAK_PERCENT = 10;

  private static final int SLOWDOWN_MAX = 8;
  private static final int MICROS_PER_PERCENT = 10_000;

  /** Returns the initial throttle; the configured share never exceeds half of the duty cycle. */
  public static AirtimeThrottle of(Modem modem, double dutyPercent, OptionalInt configuredPercent) {
    double share =
        configuredPercent.isPresent()
            ? Math.min(configuredPercent.getAsInt(), dutyPercent / 2)
            : Math.min(SHARE_PERCENT, dutyPercent * DUTY_CYCLE_FRACTION);
    return new AirtimeThrottle(modem, dutyPercent, share, 1);
  }

  /**
   * Returns a throttle adjusted to the radio's latest load report.
   *
   * @param busyPercent the channel utilisation in the last minute
   * @param sentPercent the percentage of the last hour in which this radio transmitted
   */
  public AirtimeThrottle adjust(double busyPercent, double sentPercent) {
    boolean crowded = busyPercent >= BUSY_PERCENT || isNearDutyCycle(sentPercent);
    int next = crowded ? Math.min(SLOWDOWN_MAX, 2 * slowdown) : Math.max(1, slowdown / 2);
    return new AirtimeThrottle(modem, dutyPercent, sharePercent, next);
  }

  boolean isNearDutyCycle(double sentPercent) {
    return sentPercent >= NEAR_DUTY_CYCLE * dutyPercent;
  }

  public AirShare share() {
    double peak = Math.max(PEAK_PERCENT, sharePercent);
    return new AirShare(modem, micros(sharePercent), micros(peak));
  }

  private int micros(double percent) {
    return (int) (percent * MICROS_PER_PERCENT / slowdown);
  }
}
