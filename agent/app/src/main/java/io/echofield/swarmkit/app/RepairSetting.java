package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.heal.ActionHistory;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.remedy.RemedyMode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Safety limits for the actions that self-healing rules run.
 *
 * @param verifyMillis how long to wait for an action to take effect
 * @param limits rate limits by action name or handler name
 * @param hold files that block disruptive actions while any of them exists
 * @param modes overrides of the remediation mode, by rule name
 */
public record RepairSetting(
    long verifyMillis,
    SortedMap<String, List<Allowance>> limits,
    List<Path> hold,
    SortedMap<String, RemedyMode> modes) {
  /** The key in {@code limits} for the combined rate limit of all rules. */
  public static final String ALL = "all";

  public static final RepairSetting USUAL =
      new RepairSetting(Healer.DEFAULT_VERIFY_MILLIS, new TreeMap<>(), List.of(), new TreeMap<>());

  public RepairSetting {
    limits = Collections.unmodifiableSortedMap(new TreeMap<>(limits));
    hold = List.copyOf(hold);
    modes = Collections.unmodifiableSortedMap(new TreeMap<>(modes));
  }

  /** Returns the combined rate limit for the repairs of all rules. */
  public Allowance all() {
    return limits.containsKey(ALL) ? limits.get(ALL).getFirst() : ActionHistory.DEFAULT_NODE_LIMIT;
  }
}
