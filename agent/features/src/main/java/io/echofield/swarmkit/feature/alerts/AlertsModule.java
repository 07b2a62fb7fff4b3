package io.echofield.swarmkit.feature.alerts;

import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.notice.AlertSink;
import io.echofield.swarmkit.notice.host.HostSenders;
import io.echofield.swarmkit.setting.Setting;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * Guice module for alerts about the swarm, notifications from actions, and the dead man's switch.
 */
public final class AlertsModule extends FeatureModule {
  public static final Setting<Long> SILENT_AFTER =
      Setting.duration("notices.silent_after", 600_000, 10_000, 604_800_000);
  public static final Setting<Boolean> SHUTDOWNS = Setting.flag("notices.shutdowns", true);
  public static final Setting<Boolean> RULES = Setting.flag("notices.rules", true);
  public static final Setting<Boolean> REPAIRS = Setting.flag("notices.repairs", false);
  public static final Setting<Availability> PRESENCE =
      new Setting.Single<>(
          "presence", Availability.ALWAYS, PresenceSetting::read, PresenceSetting::text);

  @Override
  public List<Setting<?>> settings() {
    return List.of(SILENT_AFTER, SHUTDOWNS, RULES, REPAIRS, PRESENCE);
  }

  /** Returns the directory that stores unsent alerts. */
  static Path folder(FeatureContext node) {
    return node.dataDir().resolve("notices");
  }

  /** Provides the settings that decide what an incident is. */
  @Provides
  static IncidentSettings incidentSettings(FeatureContext node) {
    return new IncidentSettings(
        node.setting(SILENT_AFTER), !node.setting(SHUTDOWNS), settleMillis());
  }

  /**
   * Returns the settling delay before an alert is sent. Only tests shorten it: on real links, two
   * nodes would then send the same alert.
   */
  static long settleMillis() {
    return Long.getLong("echofield.alert-settle-millis", IncidentSettings.SETTLE_MILLIS);
  }

  @Provides
  @Singleton
  AlertDispatcher dispatcher(FeatureContext node, AlertOptions options) {
    return new AlertDispatcher(
        new HostSenders(options.topics(), options.proxies()),
        options.destinations(),
        folder(node),
        InstantSource.system());
  }

  @Provides
  AlertSink sink(AlertDispatcher dispatcher) {
    return dispatcher;
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node, AlertOptions options, AlertDispatcher dispatcher) {
    return new AlertsFeature(node, options, dispatcher);
  }

  @ProvidesIntoSet
  ExecutionHook announcePower(FeatureContext node) {
    return new PowerAnnouncer(node);
  }
}
