package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.util.Optional;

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
}
