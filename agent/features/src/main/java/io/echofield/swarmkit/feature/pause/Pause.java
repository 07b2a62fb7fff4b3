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
 * @param until when it ends by itself; empty: when somebody ends it
 * @param reason in one line, or empty
 */
public record Pause(Optional<Instant> until, String reason) {
  private static final String UNTIL = "until ";
  private static final String REASON = "reason ";

  /** Reads what {@link #text} wrote. Any other file, also an empty one, is a pause without end. */
  static Pause parse(String text) {
    Optional<Instant> until = Optional.empty();
    String reason = "";
    for (String line : text.lines().toList()) {
      if (line.startsWith(UNTIL)) {
        until = PointInTime.exact(line.substring(UNTIL.length()));
      } else if (line.startsWith(REASON)) {
        reason = line.substring(REASON.length());
      }
    }
    return new Pause(until, reason);
  }

  String text() {
    return until.map(time -> UNTIL + time + "\n").orElse("")
        + (reason.isEmpty() ? "" : REASON + reason + "\n");
  }

  /** {@code check}: empty for the whole node. */
  Reason problem(String check) {
    return ReadingReasons.pause(check, until.map(Instant::toEpochMilli).orElse(0L), reason);
  }

  /** Whether its time is over. */
  public boolean isOver(Instant now) {
    return until.filter(end -> !now.isBefore(end)).isPresent();
  }

  /** Returns {@code web is paused until 14:00: new pump}, as far as it is known. */
  public String said(String what, Instant now) {
    return what + end(now) + Texts.afterColon(reason);
  }

  /** Returns {@code until 14:00: new pump}, as far as it is known. */
  String words(Instant now) {
    return until.isEmpty() ? reason : said("", now).strip();
  }

  private String end(Instant now) {
    return until
        .map(time -> " until " + ReturnTimeFormat.text(time, now, ZoneId.systemDefault()))
        .orElse("");
  }

  /** Returns the reading that tells all nodes how many minutes are left; 0: there is no end. */
  Reading reading(String name, Instant now) {
    long minutes =
        until
            .map(end -> Math.max(1, Duration.between(now, end).plusSeconds(59).toMinutes()))
            .orElse(0L);
    return new Reading(name, minutes * 1_000, HealthState.OK);
  }
}
