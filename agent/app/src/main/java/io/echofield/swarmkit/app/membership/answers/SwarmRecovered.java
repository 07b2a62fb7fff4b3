package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code swarm.recover}.
 *
 * @param moved the result of moving the node's tasks; present only when recovering on a new machine
 * @param olderFile whether an earlier release wrote the recovery file
 * @param inherited present if the file has the lost base's settings
 * @param noAlerts whether neither this node nor a reachable one sends alerts
 * @param onlyBase whether no other member has the authority key, as on a restored base
 */
public record SwarmRecovered(
    Optional<MovedTasks> moved,
    String title,
    String node,
    long rosterVersion,
    boolean newMachine,
    boolean olderFile,
    Optional<Reconnection> reconnection,
    BrokerStart brokerStart,
    Optional<Inherited> inherited,
    boolean noAlerts,
    boolean onlyBase,
    UnknownMachines unknown) {
  /**
   * What a recovery file with a passphrase has brought.
   *
   * @param accounts the file's broker accounts that work here
   * @param accountsLeftOut the others: this broker has removed them, or has another of their name
   * @param settingsFolder where the lost base's settings are saved for review
   */
  public record Inherited(
      List<String> accounts, List<String> accountsLeftOut, String settingsFolder) {}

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
