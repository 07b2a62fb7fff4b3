package io.echofield.swarmkit.machine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.OwnNetwork.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks as Linux 6.18 describes them in its files. */
class OwnNetworksTest {
  private static final String PLAIN = "0x1003";
  private static final String LINE = "0x10d1";
  private static final String DUMMY = "0x83";

  @TempDir Path root;
  private final List<OwnNetwork> networks = new ArrayList<>();

  @BeforeEach
  void aMachine() throws IOException {
    Files.createDirectories(root.resolve("proc/net"));
    write(
        "proc/net/route",
        "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\n");
    write(
        "proc/net/ipv6_route",
        Texts.format("%1$s 00 %1$s 00 %1$s ffffffff 00000001 00000000 00200200       lo\n", any()));
  }

  private static String any() {
    return "0".repeat(32);
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, (Files.exists(path) ? Files.readString(path) : "") + text);
  }

  /** Adds an interface with these addresses, as {@code ADDRESS/PREFIX}. */
  private void has(String device, String flags, String... addresses) throws IOException {
    write("sys/class/net/" + device + "/flags", flags + "\n");
    List<Address> own = new ArrayList<>();
    for (String address : addresses) {
      String[] parts = address.split("/");
      own.add(new Address(InetAddress.getByName(parts[0]), Integer.parseInt(parts[1])));
    }
    networks.add(new OwnNetwork(device, networks.size() + 2, true, flags.equals(LINE), own));
  }

  private void physical(String device, String... addresses) throws IOException {
    has(device, PLAIN, addresses);
    write("sys/class/net/" + device + "/device/uevent", "DRIVER=e1000e\n");
  }

  private void bridge(String device, String port, String... addresses) throws IOException {
    has(device, PLAIN, addresses);
    write("sys/class/net/" + device + "/uevent", "DEVTYPE=bridge\nINTERFACE=" + device + "\n");
    write("sys/class/net/" + device + "/bridge/stp_state", "0\n");
    above(device, port);
  }

  private void above(String device, String port) throws IOException {
    write("sys/class/net/" + device + "/lower_" + port + "/flags", PLAIN + "\n");
  }

  private void defaultRoute(String device, int metric) throws IOException {
    write(
        "proc/net/route",
        Texts.format(
            "%s\t00000000\t0200000A\t0003\t0\t0\t%d\t00000000\t0\t0\t0\n", device, metric));
  }

  private List<String> forOthers() {
    return new OwnNetworks(root, networks)
        .reachableAddresses().stream().map(InetAddress::getHostAddress).toList();
  }

  private List<String> devices() {
    return new OwnNetworks(root, networks).bestFirst().stream().map(OwnNetwork::device).toList();
  }

  @Test
  void containerBridgesAreNotListed() throws Exception {
    for (int i = 0; i < 8; i++) {
      bridge("br-" + i, "veth" + i, "172." + (17 + i) + ".0.1/16");
    }
    physical("eth0", "192.168.1.20/24");
    assertThat(forOthers()).containsExactly("192.168.1.20");
    assertThat(devices()).hasSize(9).startsWith("eth0", "br-0");
    assertThat(new OwnNetworks(root, networks).allAddresses()).hasSize(9);
  }

  @Test
  void withNothingElseABridgeForContainersIsListed() throws Exception {
    bridge("docker0", "veth1", "172.17.0.1/16");
    physical("eth0", "fe80::1/64");
    assertThat(forOthers()).containsExactly("172.17.0.1");
  }

  @Test
  void aBridgeOrVlanWithAPhysicalPortIsARealNetwork() throws Exception {
    bridge("virbr0", "vnet0", "192.168.122.1/24");
    bridge("br0", "bond0", "10.0.0.2/24");
    has("bond0", PLAIN);
    above("bond0", "eth0");
    physical("eth0");
    has("eth0.5", PLAIN, "10.0.5.2/24");
    above("eth0.5", "eth0");
    assertThat(forOthers()).containsExactly("10.0.0.2", "10.0.5.2");
  }

  @Test
  void theBestDefaultRouteIsFirst() throws Exception {
    physical("eth0", "10.0.0.2/24");
    physical("eth1", "10.0.1.2/24", "fd00::2/64");
    physical("wlan0", "10.0.2.2/24");
    defaultRoute("wlan0", 600);
    defaultRoute("eth1", 100);
    assertThat(forOthers())
        .containsExactly("10.0.1.2", "10.0.2.2", "fd00:0:0:0:0:0:0:2", "10.0.0.2");
  }

  @Test
  void aDefaultRouteOfIpv6CountsToo() throws Exception {
    physical("eth0", "fd00::2/64");
    physical("eth1", "fd01::2/64");
    write(
        "proc/net/ipv6_route",
        Texts.format(
            "%1$s 00 %1$s 00 fe800000000000000000000000000001 00000064 00000001 00000000 00000003     eth1\n",
            any()));
    assertThat(forOthers()).containsExactly("fd01:0:0:0:0:0:0:2", "fd00:0:0:0:0:0:0:2");
  }

  @Test
  void aVpnComesAfterThePhysicalPortEvenIfItTakesAllTraffic() throws Exception {
    has("wg0", LINE, "10.8.0.2/32");
    physical("eth0", "192.168.1.20/24");
    defaultRoute("wg0", 50);
    defaultRoute("eth0", 100);
    assertThat(forOthers()).containsExactly("192.168.1.20", "10.8.0.2");
  }

  @Test
  void theVirtualInterfaceOfAContainerIsItsRealNetwork() throws Exception {
    has("eth0", PLAIN, "172.17.0.2/16");
    bridge("docker0", "veth1", "172.18.0.1/16");
    assertThat(forOthers()).containsExactly("172.17.0.2");
  }

  @Test
  void addressesOfAClusterServiceAreNotListed() throws Exception {
    has("kube-ipvs0", DUMMY, "10.96.0.1/32", "10.96.0.10/32");
    has("flannel.1", PLAIN, "10.244.0.0/32");
    write("sys/class/net/flannel.1/uevent", "DEVTYPE=vxlan\n");
    above("flannel.1", "eth0");
    physical("eth0", "192.168.1.20/24");
    assertThat(forOthers()).containsExactly("192.168.1.20", "10.244.0.0");
  }

  @Test
  void anAddressThatChangesDailyIsNotGivenToOthers() throws Exception {
    physical("eth0", "fd00::7/64", "fd00::2/64");
    write("proc/net/if_inet6", "fd000000000000000000000000000007 02 40 00 01     eth0\n");
    write("proc/net/if_inet6", "fd000000000000000000000000000002 02 40 00 80     eth0\n");
    assertThat(forOthers()).containsExactly("fd00:0:0:0:0:0:0:2");
  }

  @Test
  void anInterfaceWithoutDhcpIsUsedAsALastResort() throws Exception {
    physical("eth0", "fe80::1/64", "169.254.7.7/16");
    bridge("docker0", "veth1", "172.17.0.1/16");
    assertThat(forOthers()).containsExactly("169.254.7.7");
  }

  @Test
  void withoutTheFilesOfLinuxTheOrderStays() throws Exception {
    physical("en0", "10.0.0.2/24");
    physical("en1", "10.0.1.2/24");
    assertThat(
            new OwnNetworks(root.resolve("none"), networks)
                .reachableAddresses().stream().map(InetAddress::getHostAddress))
        .containsExactly("10.0.0.2", "10.0.1.2");
  }
}
