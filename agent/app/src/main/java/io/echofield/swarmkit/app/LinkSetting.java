package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.util.Optional;
import java.util.function.Function;

/** The settings of one link to other nodes. */
public sealed interface LinkSetting
    permits MqttLinkSetting, DropLinkSetting, HttpLinkSetting, MeshtasticLinkSetting {
  LinkName name();

  /** Returns the link's address without secrets, such as {@code mqtt://mast-1:1883}. */
  String address();

  /** Returns the data plan, if the link is metered. */
  default Optional<Tariff> tariff() {
    return Optional.empty();
  }

  /** Applies the function that matches this type of link. */
  default <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http,
      Function<MeshtasticLinkSetting, R> meshtastic) {
    return this instanceof MeshtasticLinkSetting radio
        ? meshtastic.apply(radio)
        : fold(mqtt, drop, http);
  }

  /**
   * Applies the function that matches this type of link. Kept for compatibility with releases
   * without Meshtastic links.
   */
  <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http);

  /**
   * Applies the function that matches this type of link. Kept for compatibility with releases
   * without HTTP links.
   */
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
