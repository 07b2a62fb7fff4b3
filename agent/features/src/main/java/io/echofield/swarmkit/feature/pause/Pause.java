package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.PointInTime;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.api.problem.ReadingReasons;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * A pause for maintenance.
 *
 * @param until when the pause ends automatically; empty if a user must end it
 * @param reason a one-line reason; may be empty
 */
public record Pause(Optional<Instant> until, String reason) {
  private static final String UNTIL_PREFIX = "until ";
  private static final String REASON_PREFIX = "reason ";

  /**
   * Parses the output of {@link #text}. Any other content, even an empty file, is an indefinite
   * pause.
   */
  static Pause parse(String text) {
    Optional<Instant> until = Optional.empty();
    String reason = "";
    for (String line : text.lines().toList()) {
      if (line.startsWith(UNTIL_PREFIX)) {
        until = PointInTime.parseWithZone(line.substring(UNTIL_PREFIX.length()));
      } else if (line.startsWith(REASON_PREFIX)) {
        reason = line.substring(REASON_PREFIX.length());
      }
    }
    return new Pause(until, reason);
  }

  String text() {
    return until.map(time -> UNTIL_PREFIX + time + "\n").orElse("")
        + (reason.isEmpty() ? "" : REASON_PREFIX + reason + "\n");
  }

  /** Returns this pause as a problem. {@code check} is empty for a pause of the whole node. */
  Reason problem(String check) {
    return ReadingReasons.pause(check, until.map(Instant::toEpochMilli).orElse(0L), reason);
  }

  /** Whether this pause has expired. */
  public boolean isExpired(Instant now) {
    return until.filter(end -> !now.isBefore(end)).isPresent();
  }

  /**
   * Returns a sentence such as {@code web is paused until 14:00: new pump}, omitting a missing time
   * or reason.
   */
  public String describe(String subject, Instant now) {
    return subject + untilSuffix(now) + Texts.afterColon(reason);
  }

  /** Returns a phrase such as {@code until 14:00: new pump}, omitting a missing time or reason. */
  String details(Instant now) {
    return until.isEmpty() ? reason : describe("", now).strip();
  }

  private String untilSuffix(Instant now) {
    return until
        .map(time -> " until " + ReturnTimeFormat.text(time, now, ZoneId.systemDefault()))
        .orElse("");
  }

  /**
   * Returns the reading that tells all nodes how many minutes are left, or 0 for an indefinite
   * pause.
   */
  Reading reading(String name, Instant now) {
    long minutes =
        until
            .map(end -> Math.max(1, Duration.between(now, end).plusSeconds(59).toMinutes()))
            .orElse(0L);
    return new Reading(name, minutes * 1_000, HealthState.OK);
  }
}
