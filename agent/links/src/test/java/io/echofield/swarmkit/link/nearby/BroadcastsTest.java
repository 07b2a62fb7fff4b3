package io.echofield.swarmkit.link.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BroadcastsTest {
  @TempDir private Path device;

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource({
    "uevent, DEVTYPE=wlan, true",
    "uevent, DEVTYPE=bridge, true",
    "uevent, DEVTYPE=wwan, false",
    "uevent, DEVTYPE=vxlan, false",
    "tun_flags, 0x1002, false",
    "brport, 1, false"
  })
  void modemsVpnsAndPortsOfBridgesAreNoLocalNetworks(String file, String text, boolean local)
      throws IOException {
    Files.writeString(device.resolve(file), text + "\n");

    assertThat(Broadcasts.isLocal(device)).isEqualTo(local);
  }
}
