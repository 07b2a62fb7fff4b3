package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.setting.BrokerAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Finds what would keep {@code mqtt} checks or {@code health.readings} from working on this
 * machine.
 */
final class SensorPreflight {
  private SensorPreflight() {}

  /** Passes each warning to {@code warn}, after the key of its setting. */
  static void check(Settings settings, BiConsumer<String, String> warn) {
    CheckSettings checks = settings.checks();
    for (NamedCheck check : checks.named()) {
      if (check.subject() instanceof MqttSensor sensor) {
        String key = HostChecks.keyOf(check);
        brokerErrors(sensor, settings).forEach(why -> warn.accept(key, check.name() + ": " + why));
        if (checks.readings().isEmpty() && !checks.namedReadings().contains(check.name())) {
          warn.accept(
              key,
              "the fleet does not see the value of "
                  + check.name()
                  + "; choose up to "
                  + HealthReport.NAMED_MAX
                  + " in health.readings");
        }
      }
    }
    for (String name : checks.readings().orElse(List.of())) {
      if (!mayBeReported(name, checks.named())) {
        warn.accept(
            SettingKey.HEALTH_READINGS.name(),
            "no check reports `"
                + name
                + (Plugins.find().hasAny() ? "`, unless a plugin does" : "`")
                + "; echofield health show lists all readings");
      }
    }
  }

  private static List<String> brokerErrors(MqttSensor sensor, Settings settings) {
    Optional<BrokerAddress> broker = sensor.source().broker();
    if (broker.isPresent()) {
      return Preflight.checkBrokerFiles(broker.get());
    }
    try {
      Settings inForce = StoredSettings.read(new NodeFolders(settings.dataDir())).applyTo(settings);
      return inForce.broker().enabled() ? List.of() : List.of(MqttSensor.NO_BROKER);
    } catch (AgentException e) {
      return List.of(); // The stored settings, which this user cannot read, may enable it.
    }
  }

  private static boolean mayBeReported(String reading, List<NamedCheck> checks) {
    return new HealthyReadings(checks).names().contains(reading)
        || checks.stream()
            .filter(HealthyReadings::hasCustomReadings)
            .anyMatch(check -> reading.startsWith(check.name() + "_"));
  }
}
