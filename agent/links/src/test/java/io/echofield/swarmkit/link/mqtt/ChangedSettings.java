package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Broker;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Naming;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Times;
import io.echofield.swarmkit.link.tls.Tls;
import java.util.Optional;

/** Changes single settings of a link for a test. */
final class ChangedSettings {
  private ChangedSettings() {}

  static MqttLinkSettings withTls(MqttLinkSettings base, Tls tls) {
    Broker old = base.broker();
    return base.with(
        new Broker(old.addresses(), old.webSocketPath(), Optional.of(tls), old.proxies()));
  }

  static MqttLinkSettings withTopicPrefix(MqttLinkSettings base, String prefix) {
    Naming old = base.naming();
    return base.with(
        new Naming(prefix, old.topicRoot(), old.cell(), old.clientTag(), old.clientId()));
  }

  static MqttLinkSettings withTimes(
      MqttLinkSettings base, long keepAliveMillis, long backoffBaseMillis, long backoffCapMillis) {
    return new MqttLinkSettings(
        base.name(),
        base.broker(),
        base.naming(),
        base.account(),
        new Times(keepAliveMillis, backoffBaseMillis, backoffCapMillis),
        base.radio(),
        base.tariff(),
        base.documents());
  }
}
