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
    Availability written =
        settings
            .features()
            .get(AlertsModule.PRESENCE)
            .orElse(
                settings.notices().comesAndGoes() ? Availability.SOMETIMES : Availability.ALWAYS);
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
}
