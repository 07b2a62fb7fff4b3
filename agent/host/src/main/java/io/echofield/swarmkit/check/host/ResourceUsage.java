package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * The share of the CPUs or of the swap space that is in use. Unlike the other checks of the machine
 * itself, it is measured only where the configuration gives it limits or a rule reads it.
 *
 * @param limit the thresholds; if empty, the reading stays on this node and never degrades it
 */
public record ResourceUsage(Resource resource, Optional<Limit> limit)
    implements NamedCheck.Subject {
  private static final long TIMEOUT_MILLIS = 5_000;

  /** The measured resource. */
  public enum Resource {
    CPU(Limit.of(90, 99)),
    SWAP(Limit.of(50, 90));

    private final long degradedMilli;
    private final long criticalMilli;

    Resource(Limit defaultLimit) {
      this.degradedMilli = defaultLimit.degradedMilli();
      this.criticalMilli = defaultLimit.criticalMilli();
    }

    /** Returns the name of this resource's check. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    public String readingName() {
      return key() + "_pct";
    }

    /** Returns the default thresholds, used when the configuration sets only one threshold. */
    public Limit defaultLimit() {
      return new Limit(degradedMilli, criticalMilli);
    }
  }

  @Override
  public String kind() {
    return "usage";
  }

  @Override
  public String text() {
    return limit.map(Limit::text).orElse("no limits");
  }

  @Override
  public long usualTimeoutMillis(long cycleMillis) {
    return TIMEOUT_MILLIS;
  }

  @Override
  public HealthCheck check(String name) {
    return new UsageCheck(Path.of("/proc"), this);
  }
}
