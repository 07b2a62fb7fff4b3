package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folders as the kernel shows USB devices. */
class UsbRadiosTest {
  @TempDir Path sys;

  @Test
  void takesTheOnlyRadioAndNoModem() throws IOException {
    plug("ttyUSB0", "2c7c");
    assertThatThrownBy(this::only).hasMessage("no Meshtastic radio on USB");
    plug("ttyUSB1", "10c4");
    assertThat(only()).hasToString("/dev/ttyUSB1");
    plug("ttyACM0", "239a");
    assertThatThrownBy(this::only)
        .hasMessage("2 devices on USB may be radios")
        .extracting(fault -> ((RadioFault) fault).advice)
        .isEqualTo("name one: meshtastic: /dev/ttyACM0 or meshtastic: /dev/ttyUSB1");
  }

  private Path only() throws IOException {
    return UsbRadios.findSingle(sys.resolve("class"));
  }

  private void plug(String port, String maker) throws IOException {
    Path usb = sys.resolve("usb-" + port);
    Path device =
        Files.createDirectories(usb.resolve(port.contains("ACM") ? "1.0" : "1.0/" + port));
    Files.writeString(usb.resolve("idVendor"), maker + "\n");
    Files.createSymbolicLink(
        Files.createDirectories(sys.resolve("class/" + port)).resolve("device"), device);
  }
}
