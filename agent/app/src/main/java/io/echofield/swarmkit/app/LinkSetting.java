package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.util.Optional;
import java.util.function.Function;

/** A configured way to other nodes. */
public sealed interface LinkSetting
    permits MqttLinkSetting, DropLinkSetting, HttpLinkSetting, MeshtasticLinkSetting {
  LinkName name();

  /** What it is linked to, without secrets: {@code mqtt://mast-1:1883}. */
  String address();

  /** Present if each byte costs money. */
  default Optional<Tariff> tariff() {
    return Optional.empty();
  }

  /** Calls the one function that fits. */
  default <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http,
      Function<MeshtasticLinkSetting, R> meshtastic) {
    return this instanceof MeshtasticLinkSetting radio
        ? meshtastic.apply(radio)
        : fold(mqtt, drop, http);
  }

  /** For programs made for an earlier version, which had no links over Meshtastic radios. */
  <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http);

  /** For programs made for an earlier version, which had no links over HTTP. */
  default <R> R fold(Function<MqttLinkSetting, R> mqtt, Function<DropLinkSetting, R> drop) {
    return fold(
        mqtt,
        drop,
        http -> {
          throw new IllegalStateException(
              "this program cannot read the link " + name() + ": HTTP links are not supported");
        });
  }
}
