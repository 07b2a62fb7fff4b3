package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code swarm.recover}.
 *
 * @param moved the result of moving the node's tasks; present only when recovering on a new machine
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
   * The addresses at which members reconnect after a recovery, or the reason why they cannot.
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
   * @param port the port that the members connect to
   * @param listener the address on which this broker listens
   */
  public record LockedOut(
      Cause cause, List<String> nodes, Optional<Integer> port, Optional<String> listener) {}

  /** How this broker differs from the lost one. The names are part of the JSON API. */
  public enum Cause {
    PORT,
    BIND,
    KEY,
    UNKNOWN
  }
}
