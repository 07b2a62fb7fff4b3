package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import java.util.List;
import java.util.stream.Collectors;

/** Targets of which at least one must answer over the network. */
public record ReachTargets(List<Target> targets) implements NamedCheck.Subject {
  public static final String LONGEST_SUFFIX = "_waits";

  private static final long TIMEOUT_MILLIS_MIN = 100;
  private static final long TIMEOUT_MILLIS_MAX = 5_000;

  public ReachTargets {
    targets = List.copyOf(targets);
  }

  @Override
  public String kind() {
    return "reach";
  }

  @Override
  public String text() {
    return targets.stream().map(Target::text).collect(Collectors.joining(", "));
  }

  @Override
  public long usualTimeoutMillis(long cycleMillis) {
    // Probing through a specific interface runs external programs, which take time to start.
    boolean needsPrograms = targets.stream().anyMatch(target -> target.via().isPresent());
    return needsPrograms ? TIMEOUT_MILLIS_MAX : networkTimeoutMillis(cycleMillis);
  }

  /**
   * Returns the probe timeout: half a health cycle, at most 5 s, so that an unresponsive target
   * does not delay the next check.
   */
  static long networkTimeoutMillis(long cycleMillis) {
    return Math.clamp(cycleMillis / 2, TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
  }

  @Override
  public HealthCheck check(String name) {
    return new ReachCheck(name, targets);
  }
}
