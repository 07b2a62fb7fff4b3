package io.echofield.swarmkit.link;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The data usage of a link, in both directions together, and its remaining budget.
 *
 * @param todayBytes since midnight of the machine's time zone
 * @param monthBytes in this calendar month
 * @param projectedMonthBytes projected usage of a full month at the rate of yesterday and today;
 *     empty if not known yet
 * @param tariff present if the link is metered
 * @param slowdownFactor factor by which the node lengthens its intervals to save data; 1 is normal
 */
public record DataUse(
    long todayBytes,
    long monthBytes,
    OptionalLong projectedMonthBytes,
    Optional<Tariff> tariff,
    int slowdownFactor) {
  /** Returns what is left of the month's budget, 0 if it is used up; empty without a budget. */
  public OptionalLong remainingBytes() {
    long budget = tariff.map(Tariff::monthBytesMax).orElse(0L);
    return budget == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, budget - monthBytes));
  }
}
