package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.node.event.Command;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The alerts that this node must send, and the records that it must write.
 *
 * @param alerts the alerts to send now; report each success with {@link AlertWatch#markSent}
 * @param records the commands to write to the ledger; report each success with {@link
 *     AlertWatch#markRecorded}
 * @param hasWaitingAlerts whether an alert may be due soon, so that the caller should probe the
 *     destinations
 */
public record AlertPlan(
    List<DueAlert> alerts, SortedMap<String, Command> records, boolean hasWaitingAlerts) {
  static final AlertPlan EMPTY = new AlertPlan(List.of(), new TreeMap<>(), false);

  public AlertPlan {
    alerts = List.copyOf(alerts);
    records = Collections.unmodifiableSortedMap(new TreeMap<>(records));
  }
}
