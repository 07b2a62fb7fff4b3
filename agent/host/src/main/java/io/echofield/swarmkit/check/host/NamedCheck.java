package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.time.Spans;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A check that the configuration names.
 *
 * @param name start of the names of its readings, {@code [a-z][a-z0-9_]*}
 * @param subject what it checks
 * @param intervalMillis shortest time between two checks while all is well; empty: every cycle
 * @param timeoutMillis how long one check may take; empty: the default of the subject
 * @param after name of the check on which this one depends: while that is down, this one is not
 *     judged
 * @param pause when it does not run
 */
public record NamedCheck(
    String name,
    Subject subject,
    OptionalLong intervalMillis,
    OptionalLong timeoutMillis,
    Optional<String> after,
    Optional<QuietHours> pause) {

  /** Returns the check as the configuration defines it, in one line. */
  public String text() {
    StringBuilder text = new StringBuilder(subject.text());
    intervalMillis.ifPresent(millis -> text.append(", every ").append(Spans.exact(millis)));
    timeoutMillis.ifPresent(millis -> text.append(", timeout ").append(Spans.exact(millis)));
    after.ifPresent(other -> text.append(", after ").append(other));
    pause.ifPresent(span -> text.append(", pause ").append(span.text()));
    return text.toString();
  }

  /** What a check examines. */
  public interface Subject {
    /** Returns the configuration's word for this kind of subject. */
    String kind();

    /** Describes the subject for people in one line. */
    String text();

    /**
     * Returns how long one check may take if the configuration does not set it.
     *
     * @param cycleMillis between two health cycles
     */
    long usualTimeoutMillis(long cycleMillis);

    HealthCheck check(String name);
  }
}
