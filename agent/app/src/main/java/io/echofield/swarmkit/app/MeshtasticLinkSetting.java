package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.RadioAddress;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A link over a Meshtastic radio.
 *
 * @param channel the radio channel to use; if empty, the link creates its own
 * @param airtimePercent this node's share of the channel; if empty, the radio's region determines
 *     it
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
}
