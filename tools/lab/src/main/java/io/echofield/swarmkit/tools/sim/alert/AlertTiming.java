package io.echofield.swarmkit.tools.sim.alert;

/** The intervals of the simulation, and the delays that its checkers allow. */
final class AlertTiming {
  static final long SILENT_AFTER_MILLIS = 600_000;

  /** Time to detect an absent machine: six beacon intervals, plus a margin. */
  static final long DETECTION_MILLIS = 6 * 15_000 + 10_000;

  /**
   * Additional detection time if a metered link is involved. A metered node sends every five
   * minutes and, if no peer sends it a feed, listens every ten minutes.
   */
  static final long METERED_DELAY_MILLIS = 25 * 60_000;

  /** How long an alert sender waits for each sender that ranks before it. */
  static final long TURN_MILLIS = 120_000;

  /**
   * Allowed delay of an alert: one turn for each other sender, the settling time after a change, a
   * few polls and the detection time.
   */
  static final long ALERT_DELAY_MILLIS_MAX = 2 * TURN_MILLIS + 60_000 + 90_000 + DETECTION_MILLIS;

  static final long SLICE_MILLIS = 5_000;
  static final long BEACON_MILLIS = 15_000;
  static final long HEALTH_MILLIS = 30_000;

  private AlertTiming() {}

  /**
   * Returns the extra delay with which a sender may detect a machine's state if either node is
   * metered.
   */
  static long meteredDelayMillis(Station sender, Station subject) {
    return sender.node.metered || subject.node.metered ? METERED_DELAY_MILLIS : 0;
  }
}
