package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.RadioAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * A link over a Meshtastic radio.
 *
 * @param channel a channel of the radio; empty: the link adds its own
 * @param airtimePercent this node's share of the channel; empty: by the radio's region
 */
public record MeshtasticLinkSetting(
    LinkName name,
    RadioAddress radio,
    Optional<String> channel,
    int frameBytes,
    OptionalInt airtimePercent)
    implements LinkSetting {
  @Override
  public String address() {
    return "meshtastic:" + radio.text();
  }

  /** Throws: programs that call this were made for a version without such links. */
  @Override
  public <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http) {
    throw new IllegalStateException(
        "this program cannot read the link " + name + ": Meshtastic links are not supported");
  }
}
