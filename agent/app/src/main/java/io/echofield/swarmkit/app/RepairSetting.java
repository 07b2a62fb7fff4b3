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
 * How careful rules are with their actions.
 *
 * @param verifyMillis how long an action has to show that it helps
 * @param limits how often actions may be taken, by their names or those of their handlers
 * @param hold files: while one of them exists, nothing disruptive begins
 * @param modes of rules that have their own, by the names of rules
 */
public record RepairSetting(
    long verifyMillis,
    SortedMap<String, List<Allowance>> limits,
    List<Path> hold,
    SortedMap<String, RemedyMode> modes) {
  /** The limit of all rules together, in place of an action's name. */
  public static final String ALL = "all";

  public static final RepairSetting USUAL =
      new RepairSetting(Healer.VERIFY_MILLIS, new TreeMap<>(), List.of());

  public RepairSetting {
    limits = Collections.unmodifiableSortedMap(new TreeMap<>(limits));
    hold = List.copyOf(hold);
    modes = Collections.unmodifiableSortedMap(new TreeMap<>(modes));
  }

  /** All rules have the mode of their node. */
  public RepairSetting(
      long verifyMillis, SortedMap<String, List<Allowance>> limits, List<Path> hold) {
    this(verifyMillis, limits, hold, new TreeMap<>());
  }

  /** Returns how often all rules together may repair something. */
  public Allowance all() {
    return limits.containsKey(ALL) ? limits.get(ALL).get(0) : ActionHistory.NODE;
  }
}
