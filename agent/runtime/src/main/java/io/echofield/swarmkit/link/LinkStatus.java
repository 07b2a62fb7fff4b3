package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.Optional;

/**
 * The state and counters of a link, for people and monitoring.
 *
 * @param kind the type of link, such as "mqtt" or "drop"
 * @param address the other side, without secrets
 * @param reason why the link is not up, or what it cannot carry although it is up; otherwise empty
 * @param next what an operator can do about it; empty if nothing
 * @param sinceWallMillis when the link entered this state
 * @param refusedFrames payloads that the link or the transport refused, in both directions
 * @param found whether the link was discovered automatically rather than configured
 * @param wireBytes estimated total traffic since the link was created (see {@link Traffic}); 0 if
 *     unknown
 * @param roundTrip how long the other end takes to answer, if the link measures that
 */
public record LinkStatus(
    LinkName name,
    String kind,
    String address,
    State state,
    String reason,
    String next,
    long sinceWallMillis,
    long sentFrames,
    long sentBytes,
    long receivedFrames,
    long receivedBytes,
    long refusedFrames,
    boolean found,
    long wireBytes,
    Optional<RoundTrip> roundTrip) {
  private static final long CONNECT_MILLIS = 15_000;

  /** Whether the link can carry payloads. */
  public enum State {
    UP,
    CONNECTING,
    DOWN,
    /** The removable drive is not plugged in, which is normal most of the time. */
    AWAY
  }

  /** Creates the status of a configured link that measures neither wire bytes nor round trips. */
  public LinkStatus(
      LinkName name,
      String kind,
      String address,
      State state,
      String reason,
      String next,
      long sinceWallMillis,
      long sentFrames,
      long sentBytes,
      long receivedFrames,
      long receivedBytes,
      long refusedFrames) {
    this(
        name,
        kind,
        address,
        state,
        reason,
        next,
        sinceWallMillis,
        sentFrames,
        sentBytes,
        receivedFrames,
        receivedBytes,
        refusedFrames,
        false,
        0,
        Optional.empty());
  }

  /** Whether the other end responds, but the connection is slow. */
  public boolean isSlow() {
    return roundTrip.filter(RoundTrip::slow).isPresent();
  }

  /**
   * Whether the link is failing. A link that has only just started connecting is not considered
   * broken. Neither is a drive that is being filled, however long that takes.
   */
  public boolean isBroken(long nowWallMillis) {
    return switch (state) {
      case UP, AWAY -> false;
      case DOWN -> true;
      case CONNECTING ->
          !isDrive()
              && nowWallMillis - sinceWallMillis
                  > (isSlow() ? LineSpeed.LOGIN_MILLIS_MAX : CONNECT_MILLIS);
    };
  }

  /** Whether this link reads and fills USB drives. */
  public boolean isDrive() {
    return kind.equals("inbox");
  }
}
