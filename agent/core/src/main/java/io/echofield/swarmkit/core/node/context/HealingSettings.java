package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.heal.ActionHistory;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.time.Spans;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings that apply to all remediation rules.
 *
 * @param verifyMillis how long the effect of an action is awaited, 1,000 to 86,400,000
 * @param bootId random number that changes with each start of the machine; 0: not known
 * @param connectivityReadings readings that show whether other machines are reachable. Rules on
 *     them may repair this node's network even when all others are silent.
 * @param totalAllowance the rate limit for the repairs of all rules combined
 * @param alertTextByAction the alert text of each action that raises an alert when a rule runs it
 */
public record HealingSettings(
    long verifyMillis,
    long bootId,
    List<String> connectivityReadings,
    Allowance totalAllowance,
    SortedMap<ActionName, String> alertTextByAction) {
  public static final HealingSettings DEFAULT =
      new HealingSettings(
          Healer.DEFAULT_VERIFY_MILLIS,
          0,
          List.of(),
          ActionHistory.DEFAULT_NODE_LIMIT,
          new TreeMap<>());

  public HealingSettings {
    connectivityReadings = List.copyOf(connectivityReadings);
    alertTextByAction = Collections.unmodifiableSortedMap(new TreeMap<>(alertTextByAction));
    if (verifyMillis < 1_000 || verifyMillis > 86_400_000) {
      throw new IllegalArgumentException(
          "the verification timeout must be 1 s to 24 h but was " + Spans.exact(verifyMillis));
    }
  }
}
