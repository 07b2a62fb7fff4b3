package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.link.RoundTrip;
import java.util.List;
import java.util.Optional;

/**
 * A link in an answer. One that does not run has no kind, address and activity.
 *
 * @param next what to do about the reason; may be empty
 * @param owed the released name of {@code pending}, which all versions send
 * @param listeners the peers that are reachable on it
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

  /** The reason and next step of every link of a stopped node. */
  public static final String NO_AGENT = "no agent runs";

  public static final String START = "echofield agent run";

  /**
   * What a link has carried since the node started.
   *
   * @param since when its state began
   * @param found whether the node found it, so that no setting names it
   * @param slow whether the link treats its line as slow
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
   * What a link moved on the wire, in bytes.
   *
   * @param slower by which factor the node stretches its pauses to keep to the budget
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

  /** Returns its activity; no time and zeros if it does not run. */
  public Activity activity() {
    return running.orElse(
        new Activity("", 0, 0, 0, 0, 0, Optional.empty(), Optional.empty(), Optional.empty()));
  }
}
