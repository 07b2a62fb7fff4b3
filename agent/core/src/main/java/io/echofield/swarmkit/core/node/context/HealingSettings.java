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
 * @param boot random number that changes with each start of the machine; 0: not known
 * @param outward readings that show whether other machines are reachable. Rules on them may repair
 *     this node's network even when all others are silent.
 * @param all the rate limit for the repairs of all rules combined
 * @param alerts the alert text of each action that raises an alert when a rule runs it
 */
public record HealingSettings(
    long verifyMillis,
    long boot,
    List<String> outward,
    Allowance all,
    SortedMap<ActionName, String> alerts) {
  public static final HealingSettings USUAL =
      new HealingSettings(Healer.VERIFY_MILLIS, 0, List.of(), ActionHistory.NODE, new TreeMap<>());

  public HealingSettings {
    outward = List.copyOf(outward);
    alerts = Collections.unmodifiableSortedMap(new TreeMap<>(alerts));
    if (verifyMillis < 1_000 || verifyMillis > 86_400_000) {
      throw new IllegalArgumentException(
          "an action must have 1 s to 24 h to show that it helps but has "
              + Spans.exact(verifyMillis));
    }
  }
}
