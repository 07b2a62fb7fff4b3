package io.echofield.swarmkit.app.settings.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeshtasticUriTest {
  private static final Path HERE = Path.of("/here");

  @ParameterizedTest
  @CsvSource({
    "meshtastic:usb, meshtastic:usb",
    "meshtastic:USB, meshtastic:usb",
    "meshtastic:/dev/serial/by-path/pci-0000:00:14.0, meshtastic:/dev/serial/by-path/pci-0000:00:14.0",
    "meshtastic:///dev/ttyUSB0, meshtastic:/dev/ttyUSB0",
    "meshtastic://192.0.2.30:4403, meshtastic:192.0.2.30",
    "meshtastic:[::1], meshtastic:[::1]",
    "meshtastic:mast.local:4404, meshtastic:mast.local:4404",
    "meshtastic:, 'must be usb, a serial port or the radio'",
    "meshtastic:ttyACM0, 'must be usb, a serial port or the radio'",
    "meshtastic:/dev/ttyUSB0?channel=farm, 'must be usb, a serial port or the radio'",
  })
  void givesTheAddressOrTheReason(String written, String beginning) {
    String read =
        LinkTexts.uri(written, Origin.flag("--link"), HERE, HERE)
            .fold(
                draft -> draft.factory().apply(new LinkName("radio")).address(), reason -> reason);

    assertThat(read).startsWith(beginning);
    assertThat(read.equals(beginning)).isEqualTo(beginning.startsWith("meshtastic:"));
  }
}
