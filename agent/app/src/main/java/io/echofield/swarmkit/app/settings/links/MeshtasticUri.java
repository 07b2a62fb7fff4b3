package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.MeshtasticLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.RadioAddress;
import io.echofield.swarmkit.link.meshtastic.Modem;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads a link over a Meshtastic radio, from keys of a file or as {@code meshtastic:usb}. */
final class MeshtasticUri {
  static final String KIND = "meshtastic";

  private static final int CHANNEL_BYTES_MAX = 11;
  private static final int AIRTIME_PERCENT_MAX = 25;

  private MeshtasticUri() {}

  /** Reads what follows {@code meshtastic:} in a command-line option. */
  static Decoded<LinkDraft> parseOption(String text, Origin at) {
    Section noKeys = new Section("", new Yaml.Mapping(at, true, List.of()), new Faults());
    return Decoding.map(
        address(text.replaceFirst("^//", "")), radio -> draft(radio, Optional.empty(), noKeys, ""));
  }

  static LinkDraft draft(
      RadioAddress radio, Optional<LinkName> name, Section link, String errorPrefix) {
    Optional<String> channel = link.parse("channel", MeshtasticUri::channel);
    int frameBytes =
        link.parse(
                LinkOptions.FRAME_BYTES.name(),
                text ->
                    ValueReader.integer(text, LinkLimits.FRAME_BYTES_MIN, Modem.FRAME_BYTES_MAX))
            .orElse(MqttLinkSetting.Radio.FRAME_BYTES_DEFAULT);
    OptionalInt airtime =
        link.parse(LinkOptions.AIRTIME.name(), text -> LinkTexts.airtime(text, AIRTIME_PERCENT_MAX))
            .map(OptionalInt::of)
            .orElse(OptionalInt.empty());
    return new LinkDraft(
        link.origin(),
        errorPrefix,
        name,
        "radio",
        chosen -> new MeshtasticLinkSetting(chosen, radio, channel, frameBytes, airtime));
  }

  static Decoded<RadioAddress> address(String text) {
    if (text.equalsIgnoreCase("usb")) {
      return new Decoded.Accepted<>(new RadioAddress.Usb());
    } else if (text.matches("/[^\\p{C}?]+")) {
      return Decoding.map(
          PathText.read(text, Path.of("/"), Path.of("/")), RadioAddress.Device::new);
    }
    String full = text.matches(".*:[0-9]+") ? text : text + ":" + RadioAddress.Network.PORT_DEFAULT;
    if (!text.matches("tty(ACM|USB).*|true|false|yes|no")
        && HostPort.parse(full) instanceof Decoded.Accepted<HostPort> place
        && place.value().port() > 0) {
      return new Decoded.Accepted<>(
          new RadioAddress.Network(place.value().host(), place.value().port()));
    }
    return new Decoded.Rejected<>(
        "must be usb, a serial port or the radio's address, not "
            + Wording.quote(text)
            + "; write it like usb, /dev/ttyACM0 or 192.0.2.30");
  }

  private static Decoded<String> channel(String text) {
    return text.matches("\\P{C}+")
            && text.getBytes(StandardCharsets.UTF_8).length <= CHANNEL_BYTES_MAX
        ? new Decoded.Accepted<>(text)
        : new Decoded.Rejected<>(
            "must be the name of a channel of the radio, at most 11 bytes, not "
                + Wording.quote(text)
                + "; write it as the radio's app shows it");
  }
}
