package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.feature.collect.CollectModule;

/** Derives what a machine declares about its presence. Has no side effects. */
public final class EffectivePresence {
  private EffectivePresence() {}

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
        .flatMap(
            source ->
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
