package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code swarm.recover}.
 *
 * @param moved present on a new machine
 * @param olderFile whether an earlier release wrote the recovery file
 */
public record SwarmRecovered(
    Optional<MovedTasks> moved,
    String title,
    String node,
    long rosterVersion,
    boolean newMachine,
    boolean olderFile,
    Optional<Reconnection> reconnection,
    BrokerStart brokerStart) {
  /**
   * Where the members of the lost machine reconnect, or why they cannot.
   *
   * @param keepsOwnKey whether the broker also has a key that the file lacks
   * @param admitsUnknown whether the broker admits any machine until the first member is back
   */
  public record Reconnection(
      Optional<List<String>> addresses,
      Optional<LockedOut> lockedOut,
      Optional<Boolean> keepsOwnKey,
      Optional<Boolean> admitsUnknown)
      implements Inlined {}

  /**
   * The members that may be unable to reconnect.
   *
   * @param port the port that they dial
   * @param listener the address on which this broker listens
   */
  public record LockedOut(
      Cause cause, List<String> nodes, Optional<Integer> port, Optional<String> listener) {}

  /** What differs from the lost broker. The names are released JSON. */
  public enum Cause {
    PORT,
    BIND,
    KEY,
    UNKNOWN
  }
}
