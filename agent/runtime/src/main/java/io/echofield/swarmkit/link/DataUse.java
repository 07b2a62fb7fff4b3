package io.echofield.swarmkit.link;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a link moved on the wire, in both directions together, and what is left of its budget.
 *
 * @param todayBytes since midnight of the machine's time zone
 * @param monthBytes in this calendar month
 * @param paceMonthBytes what a whole month costs if the link continues like yesterday and today;
 *     empty while that is not known
 * @param tariff present if each byte costs money
 * @param slower how many times as long the node's pauses are to save bytes, 1 = as usual
 */
public record DataUse(
    long todayBytes,
    long monthBytes,
    OptionalLong paceMonthBytes,
    Optional<Tariff> tariff,
    int slower) {
  /** Returns what is left of the month's budget, 0 if it is used up; empty without a budget. */
  public OptionalLong leftBytes() {
    long budget = tariff.map(Tariff::monthBytesMax).orElse(0L);
    return budget == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, budget - monthBytes));
  }
}
