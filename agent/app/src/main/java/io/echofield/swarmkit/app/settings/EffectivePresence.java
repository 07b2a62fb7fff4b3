package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.feature.collect.CollectModule;
import java.util.function.Supplier;

/** Derives what a machine declares about its presence. Thread-safe. */
public final class EffectivePresence implements Supplier<Availability> {
  private final Supplier<Settings> settings;
  private volatile Derived last;

  private record Derived(Settings from, Availability presence) {}

  /** Follows a node's settings, and derives the presence again only when they have changed. */
  public EffectivePresence(Supplier<Settings> settings) {
    this.settings = settings;
    this.last = derive(settings.get());
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Comparing all settings would cost more than it saves.
  public Availability get() {
    Settings current = settings.get();
    if (current != last.from()) {
      last = derive(current);
    }
    return last.presence();
  }

  private static Derived derive(Settings settings) {
    return new Derived(settings, of(settings));
  }

  /**
   * Returns the setting {@code presence}. If that is plain {@code sometimes}, a source with its own
   * {@code max_wait} limits the absence: by then its next data is overdue.
   */
  public static Availability of(Settings settings) {
    Availability written = isSetInCode(settings) ? Availability.SOMETIMES : presenceIn(settings);
    if (!written.equals(Availability.SOMETIMES)) {
      return written;
    }
    return settings.features().get(CollectModule.SOURCES).stream()
        .flatMap(source ->
            source.maxWait().map(wait -> wait + source.expectMillis().orElse(0L)).stream())
        .min(Long::compare)
        .map(Availability::absentUpTo)
        .orElse(written);
  }

  /** A program that embeds a node may set only the flag of its notices. */
  private static boolean isSetInCode(Settings settings) {
    Settings own = settings.remediation().sharing().own().orElse(settings);
    return settings.notices().comesAndGoes()
        && !presenceIn(own).intermittent()
        && !presenceIn(settings).intermittent();
  }

  private static Availability presenceIn(Settings settings) {
    return settings.features().get(AlertsModule.PRESENCE);
  }
}
