package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.problem.Presence;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A machine's state as seen by this node, for API responses.
 *
 * @param key the key ID; empty for a machine that is only named in the configuration
 * @param since when the machine entered its current state
 * @param ageS the age of the node's latest message, in seconds
 * @param via the node that relayed the machine's report
 * @param link the link over which the node was last reachable; absent if a carrier brought its
 *     report
 */
public record NodeRow(
    String node,
    String key,
    String state,
    String reason,
    Optional<String> since,
    Reported reported,
    Optional<Long> ageS,
    Optional<String> version,
    Optional<String> via,
    Optional<String> link,
    Profile profile,
    Presence.Absence absence,
    boolean self) {

  /**
   * The values of a node's health report; missing until it has sent one.
   *
   * @param ledger a prefix of the node's ledger hash
   * @param uptimeS seconds since the agent started
   * @param machineUptimeS seconds since the machine booted
   * @param reportAgeS the age of these values; most messages carry no report
   * @param visitState the health of an absent station when a carrier took its report
   */
  public record Reported(
      Optional<Integer> score,
      Optional<String> ledger,
      Optional<Long> tasksOpen,
      Optional<Long> uptimeS,
      Optional<Long> machineUptimeS,
      Optional<Long> reportAgeS,
      Optional<String> visitState,
      Optional<KeyReadings> measured)
      implements Inlined {}

  /**
   * Rarely changing information that a node publishes about itself.
   *
   * @param page the address of the node's dashboard
   * @param remediation the node's remediation mode
   * @param accepts the consent keywords that the node accepts; absent if it does not publish them
   * @param needs the consent keywords that shared settings require and the node has not accepted
   */
  public record Profile(
      Optional<Map<String, String>> labels,
      Optional<String> page,
      Optional<String> remediation,
      Optional<List<String>> accepts,
      Optional<List<String>> needs,
      Optional<String> os,
      Optional<List<String>> addresses)
      implements Inlined {}

  /**
   * Returns whether a machine in this state is silent or offline, so that its values are outdated.
   */
  public static boolean isGone(String state) {
    return state.equals("offline") || state.equals("silent");
  }

  public boolean isGone() {
    return isGone(state);
  }
}
