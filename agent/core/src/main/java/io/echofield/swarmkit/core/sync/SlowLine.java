package io.echofield.swarmkit.core.sync;

/**
 * The state of a link whose round trip takes seconds. A node saves traffic there as on a
 * metered link, and gives answers more time.
 *
 * @param paid whether each byte also costs money
 * @param congested whether so much waits to be sent that only beacons may be added
 */
public record SlowLine(boolean paid, boolean congested) {
  /** The longest time that a message is expected to take, including retransmissions. */
  public static final long DELAY_MILLIS = 60_000;

  /** The largest frame. It takes half a minute at 1,200 bit/s. */
  public static final int FRAME_BYTES = 4_096;

  /** A line is congested while this many bytes are unsent or unacknowledged. */
  public static final int CONGESTED_BYTES = 2_048;
}
