package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.problem.Presence;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A machine in an answer, as this node sees it.
 *
 * @param key empty for a machine that only the configuration names
 * @param since when its state began
 * @param ageS the age of its newest message
 * @param via the node that passed that report on
 * @param link the link on which it was reachable last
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
   * @param ledger the beginning of its ledger hash
   * @param uptimeS since the start of the agent
   * @param machineUptimeS since the boot
   * @param reportAgeS the age of these values; most messages carry no report
   */
  public record Reported(
      Optional<Integer> score,
      Optional<String> ledger,
      Optional<Long> tasksOpen,
      Optional<Long> uptimeS,
      Optional<Long> machineUptimeS,
      Optional<Long> reportAgeS,
      Optional<KeyReadings> measured)
      implements Inlined {}

  /**
   * What a node says about itself that rarely changes.
   *
   * @param page the address of its dashboard
   * @param remediation its mode
   * @param accepts the words of its consent; missing if it does not tell them
   * @param needs the words that shared settings need there, and that it has not accepted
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
