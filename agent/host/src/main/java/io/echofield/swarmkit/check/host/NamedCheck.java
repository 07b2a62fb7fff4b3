package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.time.Spans;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A user-defined check from the configuration.
 *
 * @param name prefix of the names of its readings, {@code [a-z][a-z0-9_]*}
 * @param subject the resource or service to check
 * @param intervalMillis minimum interval between runs while the check is healthy; if empty, it runs
 *     in every cycle
 * @param timeoutMillis timeout of one run; if empty, the subject's default
 * @param after name of a prerequisite check; failures are suppressed while the prerequisite is down
 * @param pause daily period in which the check does not run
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
    /** Returns the configuration key for this kind of check. */
    String kind();

    /** Returns a one-line description of the subject. */
    String text();

    /**
     * Returns how long one check may take if the configuration does not set it.
     *
     * @param cycleMillis interval between health cycles
     */
    long usualTimeoutMillis(long cycleMillis);

    HealthCheck check(String name);
  }
}
