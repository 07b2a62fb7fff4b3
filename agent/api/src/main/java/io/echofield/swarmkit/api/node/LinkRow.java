package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.link.RoundTrip;
import java.util.List;
import java.util.Optional;

/**
 * A link in an API answer. A link that is not running has no kind, address or activity.
 *
 * @param next the suggested next step; may be empty
 * @param owed the same as {@code pending}, under the older name that all versions send
 * @param listeners the peers that are reachable over this link
 */
public record LinkRow(
    String name,
    Optional<String> kind,
    Optional<String> address,
    String state,
    String reason,
    String next,
    Optional<Activity> running,
    long owed,
    long pending,
    boolean resync,
    Optional<Traffic> traffic,
    List<String> listeners) {
  public static final String UP = "up";
  public static final String DOWN = "down";

  /** The reason shown for every link while the node is stopped. */
  public static final String NO_AGENT = "no agent runs";

  public static final String START_COMMAND = "echofield agent run";

  /**
   * The traffic on a link since the node started.
   *
   * @param since when the link entered its current state
   * @param found whether the link was discovered rather than configured
   * @param slow whether the link treats its connection as slow
   */
  public record Activity(
      String since,
      long sentFrames,
      long sentBytes,
      long receivedFrames,
      long receivedBytes,
      long refusedFrames,
      Optional<Boolean> found,
      Optional<Long> roundTripMs,
      Optional<Boolean> slow)
      implements Inlined {
    public Optional<RoundTrip> roundTrip() {
      return roundTripMs.map(millis -> new RoundTrip(millis, slow.orElse(false)));
    }
  }

  /**
   * The data usage of a link, in bytes.
   *
   * @param slower the factor by which the node lengthens its intervals to stay within the budget
   */
  public record Traffic(
      long today,
      long month,
      Optional<Long> monthAtThisPace,
      boolean metered,
      Optional<Long> budget,
      Optional<Long> left,
      Optional<Integer> slower) {}

  public boolean isUp() {
    return state.equals(UP);
  }

  /** Returns the link's activity, or zero counters and an empty time if it is not running. */
  public Activity activity() {
    return running.orElse(
        new Activity("", 0, 0, 0, 0, 0, Optional.empty(), Optional.empty(), Optional.empty()));
  }
}
