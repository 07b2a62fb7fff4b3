package io.echofield.swarmkit.link.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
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

  @Test
  void ipv4IsSentFirst() throws IOException {
    NetworkInterface loopback = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());

    List<InterfaceAddress> addresses = Broadcasts.addressesInSendingOrder(loopback);

    assertThat(addresses).containsExactlyInAnyOrderElementsOf(loopback.getInterfaceAddresses());
    assertThat(addresses.get(0).getAddress()).isInstanceOf(Inet4Address.class);
  }
}
