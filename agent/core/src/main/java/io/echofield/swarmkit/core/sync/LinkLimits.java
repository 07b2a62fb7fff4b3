package io.echofield.swarmkit.core.sync;

import java.util.Optional;

/**
 * The limits of a link.
 *
 * @param frameBytesMax largest payload in bytes
 * @param retained whether the transport retains channels for later readers
 * @param burstBytes maximum number of bytes that the node sends before it waits {@value
 *     #BURST_PAUSE_MILLIS} ms
 * @param medium the kind of medium, which determines how bandwidth is shared
 * @param bytesPerSecond average that the node plans to send, its share of the channel; 0 = limited
 *     only by the bursts
 * @param feeds whether the transport carries {@link Channel#FEED} from this node to others
 * @param air the airtime share, for a radio that reports airtime; it replaces {@code
 *     bytesPerSecond}
 * @param slowLine present if the round trip takes seconds; the medium is then {@link
 *     Medium#METERED}
 */
public record LinkLimits(
    int frameBytesMax,
    boolean retained,
    int burstBytes,
    Medium medium,
    int bytesPerSecond,
    boolean feeds,
    Optional<AirShare> air,
    Optional<SlowLine> slowLine) {
  public static final long BURST_PAUSE_MILLIS = 200;

  /**
   * Largest payload that nodes give to a broker or a folder, in bytes. With the envelope of the
   * transport it is well below {@link FrameCodec#FRAME_BYTES_MAX}, which brokers may set as their
   * packet limit.
   */
  public static final int LAN_FRAME_BYTES = 49_152;

  /** Longest back-off of a member of a large group on a LAN, in milliseconds. */
  public static final long LAN_BACKOFF_MILLIS = 750;

  /**
   * Smallest frame that has room for a digest, a head signature and a signed create without
   * parameters.
   */
  public static final int FRAME_BYTES_MIN = 180;

  /** The kind of medium, which determines how a link's bandwidth is shared. */
  public enum Medium {
    /** Ample bandwidth: beacons are sent at a fixed interval and after changes. */
    LAN,
    /**
     * A shared folder. Like {@link #LAN}, but each message that is not retained is a file that must
     * be cleaned up.
     */
    FOLDER,
    /** Traffic must be minimised in both directions, because it is billed or the link is slow. */
    METERED,
    /**
     * Scarce airtime: digests are paced by Trickle, health has its own timer, nothing is retained,
     * and the live set is synchronised before the history.
     */
    RADIO
  }

  /** Creates the limits of a link of the kind {@link Medium#LAN}. */
  public LinkLimits(int frameBytesMax, boolean retained, int burstBytes) {
    this(
        frameBytesMax,
        retained,
        burstBytes,
        Medium.LAN,
        0,
        true,
        Optional.empty(),
        Optional.empty());
  }

  /** Creates the limits of a link that carries no feed. */
  public LinkLimits(
      int frameBytesMax, boolean retained, int burstBytes, Medium medium, int bytesPerSecond) {
    this(
        frameBytesMax,
        retained,
        burstBytes,
        medium,
        bytesPerSecond,
        false,
        Optional.empty(),
        Optional.empty());
  }

  public LinkLimits {
    if (frameBytesMax < FRAME_BYTES_MIN || frameBytesMax > FrameCodec.FRAME_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a frame limit must be "
              + FRAME_BYTES_MIN
              + " to "
              + FrameCodec.FRAME_BYTES_MAX
              + " bytes but was "
              + frameBytesMax);
    }
  }

  /**
   * Returns the limits of a radio with frames of this size and this share of the channel in bytes
   * per second. A few frames may go in one burst.
   */
  public static LinkLimits radio(int frameBytesMax, int bytesPerSecond) {
    return new LinkLimits(
        frameBytesMax, false, RADIO_BURST_FRAMES * frameBytesMax, Medium.RADIO, bytesPerSecond);
  }

  /** Returns the limits of a radio that reports its airtime. */
  public static LinkLimits radio(int frameBytesMax, AirShare air) {
    int burstBytes = AIR_BURST_FRAMES * frameBytesMax;
    return new LinkLimits(
        frameBytesMax,
        false,
        burstBytes,
        Medium.RADIO,
        0,
        false,
        Optional.of(air),
        Optional.empty());
  }

  /** Returns a copy of these limits for a metered link. */
  public LinkLimits asMetered() {
    return new LinkLimits(frameBytesMax, retained, burstBytes, Medium.METERED, 0);
  }

  /** Returns the limits of the same link on a slow line. */
  public LinkLimits onSlowLine(boolean congested) {
    int frameBytes = Math.min(frameBytesMax, SlowLine.FRAME_BYTES);
    SlowLine line = new SlowLine(paid(), congested);
    return new LinkLimits(
        frameBytes, retained, frameBytes, Medium.METERED, 0, false, air, Optional.of(line));
  }

  private static final int RADIO_BURST_FRAMES = 5;
  private static final int AIR_BURST_FRAMES = 12;
  private static final int RELAYED_REPORTS_MAX = 32;

  /** Maximum size of the sender's own part of a beacon, with all leases and readings. */
  private static final int OWN_BEACON_BYTES = 3_000;

  /** Maximum size of one relayed report in bytes, without its named readings. */
  private static final int RELAYED_REPORT_BYTES = 300;

  public boolean radio() {
    return medium == Medium.RADIO;
  }

  /** Whether this is a radio that reports its airtime. */
  public boolean onAir() {
    return air.isPresent();
  }

  public boolean metered() {
    return medium == Medium.METERED;
  }

  /** Whether each byte costs money. A slow line is {@link #metered} even if it is free. */
  public boolean paid() {
    return slowLine.map(SlowLine::paid).orElse(metered());
  }

  /**
   * Returns the maximum number of relayed reports per beacon; the rest follow in later beacons. It
   * is 0 on a radio, where airtime is too scarce.
   */
  public int farNodes() {
    int room = (frameBytesMax - OWN_BEACON_BYTES) / RELAYED_REPORT_BYTES;
    return radio() ? 0 : Math.clamp(room, 0, RELAYED_REPORTS_MAX);
  }
}
