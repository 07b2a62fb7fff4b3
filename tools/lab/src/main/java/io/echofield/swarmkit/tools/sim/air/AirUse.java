package io.echofield.swarmkit.tools.sim.air;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.Plural;
import java.util.List;

/**
 * How much of a channel the radios used, with their relays and telemetry.
 *
 * @param meanPercent the share of the total time in which any radio was sending
 * @param minutePercent the channel utilisation in the busiest 60 s
 * @param hourPercent the highest airtime share of any radio in any hour
 * @param overDutyCycle packets that radios refused because of the region's duty cycle
 */
public record AirUse(
    double meanPercent, double minutePercent, double hourPercent, long overDutyCycle) {
  /** Returns the worse of each figure. */
  public AirUse worst(AirUse other) {
    return new AirUse(
        Math.max(meanPercent, other.meanPercent),
        Math.max(minutePercent, other.minutePercent),
        Math.max(hourPercent, other.hourPercent),
        Math.max(overDutyCycle, other.overDutyCycle));
  }

  /** Formats the figures for people, in lines that fit a terminal. */
  public List<String> lines() {
    String refused =
        overDutyCycle == 0
            ? "none reached a duty cycle"
            : Plural.of(overDutyCycle, "packet") + " over the duty cycle";
    return List.of(
        Texts.format(
            "channel  %.1f %% busy on average, %.1f %% in its busiest minute",
            meanPercent, minutePercent),
        Texts.format("radios   one sent for %.1f %% of an hour at most; %s", hourPercent, refused));
  }
}
