package io.echofield.swarmkit.machine.network;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.network.OwnNetwork.Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * This machine's networks, ordered by how likely other machines can reach it through them.
 *
 * <p>First come networks with a default route, then other physical ports, then virtual networks
 * such as a VPN. Last are bridges that connect only containers and virtual machines on this
 * machine: Docker, Podman, libvirt and LXC create them, often with the same addresses on every
 * machine.
 *
 * <p>Only Linux reports the kind of a network. On other systems all are treated as virtual and keep
 * the system's order.
 */
public final class OwnNetworks {
  /** The kinds of network, from most to least useful to other machines. */
  private enum NetworkKind {
    DEFAULT_ROUTE,
    PHYSICAL,
    VIRTUAL,
    HOST_ONLY
  }

  private record RankedNetwork(OwnNetwork network, NetworkKind kind, long metric) {}

  // Kernel flags: RTF_UP, RTF_REJECT, IFF_BROADCAST, IFF_NOARP, IFA_F_TEMPORARY
  private static final int ROUTE_UP = 0x1;
  private static final int ROUTE_REJECTS = 0x200;
  private static final int BROADCAST = 0x2;
  private static final int NO_ARP = 0x80;
  private static final int TEMPORARY = 0x1;

  private static final long UNSIGNED_INT_MASK = 0xFFFF_FFFFL;
  private static final String ANY_4 = "00000000";
  private static final String ANY_6 = "0".repeat(32);

  private static final Comparator<RankedNetwork> BEST_FIRST =
      Comparator.comparing(RankedNetwork::kind)
          .thenComparingLong(RankedNetwork::metric)
          .thenComparing(ranked -> !hasAddress(ranked.network()))
          .thenComparingInt(ranked -> ranked.network().index());

  private final Path root;
  private final List<RankedNetwork> rankedNetworks;

  /**
   * Ranks the networks using the kernel's routing and interface data.
   *
   * @param root contains {@code proc/net} and {@code sys/class/net}
   */
  OwnNetworks(Path root, List<OwnNetwork> networks) {
    this.root = root;
    Map<String, Long> defaults = defaultRoutes();
    this.rankedNetworks =
        networks.stream().map(network -> rank(network, defaults)).sorted(BEST_FIRST).toList();
  }

  /** Returns this machine's current networks; none if they cannot be read. */
  public static OwnNetworks current() {
    // Skip interfaces without an address: each container adds one.
    return current(OwnNetworks::hasAddress);
  }

  /**
   * Reads the networks that {@code wanted} accepts, including those with only a link-local address.
   */
  public static OwnNetworks current(Predicate<OwnNetwork> wanted) {
    List<OwnNetwork> networks = new ArrayList<>();
    try {
      for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        if (each.isUp() && !each.isLoopback()) {
          networks.add(read(each));
        }
      }
    } catch (SocketException e) {
      networks.clear();
    }
    networks.removeIf(wanted.negate());
    return new OwnNetworks(Path.of("/"), networks);
  }

  private static boolean hasAddress(OwnNetwork network) {
    return network.addresses().stream().anyMatch(one -> one.isRoutable() || one.isIpv4());
  }

  private static OwnNetwork read(NetworkInterface device) throws SocketException {
    List<Address> addresses = new ArrayList<>();
    for (InterfaceAddress found : device.getInterfaceAddresses()) {
      addresses.add(new Address(found.getAddress(), found.getNetworkPrefixLength()));
    }
    // Java lists the newest address first, but that may be a floating address.
    Collections.reverse(addresses);
    return new OwnNetwork(
        device.getName(),
        device.getIndex(),
        device.supportsMulticast(),
        device.isPointToPoint(),
        addresses);
  }

  /** Returns all networks, the most useful to other machines first. */
  public List<OwnNetwork> bestFirst() {
    return rankedNetworks.stream().map(RankedNetwork::network).toList();
  }

  /**
   * Returns the addresses at which other machines may reach this one, the best first. Leaves out
   * bridges inside this machine, link-local addresses, and IPv6 addresses that change daily, unless
   * there are no others.
   */
  public List<InetAddress> reachableAddresses() {
    Set<InetAddress> temporary = temporaryAddresses();
    Predicate<RankedNetwork> outside = ranked -> ranked.kind() != NetworkKind.HOST_ONLY;
    return Stream.of(
            selectAddresses(outside, one -> one.isRoutable() && !temporary.contains(one.address())),
            selectAddresses(outside, one -> one.isRoutable() || one.isIpv4()),
            selectAddresses(ranked -> true, Address::isRoutable))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns all addresses except link-local ones, including those of host-internal networks. */
  public List<InetAddress> allAddresses() {
    return selectAddresses(ranked -> true, Address::isRoutable);
  }

  /** Returns the matching addresses, ordered by kind of network and then with IPv4 first. */
  private List<InetAddress> selectAddresses(
      Predicate<RankedNetwork> networks, Predicate<Address> addresses) {
    List<InetAddress> picked = new ArrayList<>();
    for (NetworkKind kind : NetworkKind.values()) {
      rankedNetworks.stream()
          .filter(ranked -> ranked.kind() == kind && networks.test(ranked))
          .flatMap(ranked -> ranked.network().addresses().stream())
          .filter(addresses)
          .sorted(Comparator.comparing(one -> !one.isIpv4()))
          .map(Address::address)
          .forEach(picked::add);
    }
    return picked;
  }

  private RankedNetwork rank(OwnNetwork network, Map<String, Long> defaults) {
    String device = network.device();
    NetworkKind kind = kind(device);
    long metric = defaults.getOrDefault(device, Long.MAX_VALUE);
    // A VPN may take all traffic, but machines nearby still use the physical port.
    boolean isTunnel = network.pointToPoint() && kind != NetworkKind.PHYSICAL;
    return new RankedNetwork(
        network,
        defaults.containsKey(device) && !isTunnel ? NetworkKind.DEFAULT_ROUTE : kind,
        metric);
  }

  private NetworkKind kind(String device) {
    Path folder = root.resolve("sys/class/net").resolve(device);
    if (Files.exists(folder.resolve("device"))) {
      return NetworkKind.PHYSICAL;
    }
    if (KernelFiles.readAll(folder.resolve("uevent")).contains("DEVTYPE=vxlan")) {
      // A VXLAN uses a physical port, but is a separate network.
      return NetworkKind.VIRTUAL;
    }
    // A bridge, bond or VLAN carries the address on behalf of its underlying ports.
    if (lowerDevices(folder).stream().anyMatch(port -> kind(port) == NetworkKind.PHYSICAL)) {
      return NetworkKind.PHYSICAL;
    }
    return Files.exists(folder.resolve("bridge")) || isDummy(folder)
        ? NetworkKind.HOST_ONLY
        : NetworkKind.VIRTUAL;
  }

  /**
   * Whether this is a dummy interface. Dummy interfaces only hold addresses, such as those of all
   * services of a cluster.
   */
  private static boolean isDummy(Path folder) {
    String flags = KernelFiles.readAll(folder.resolve("flags")).strip();
    int dummyFlags = BROADCAST | NO_ARP;
    return !flags.isEmpty() && (Integer.decode(flags) & dummyFlags) == dummyFlags;
  }

  private static List<String> lowerDevices(Path folder) {
    return KernelFiles.list(folder, "lower_*").stream()
        .map(link -> link.getFileName().toString().substring("lower_".length()))
        .toList();
  }

  /** Returns the lowest metric of the default routes through each interface. */
  private Map<String, Long> defaultRoutes() {
    Map<String, Long> metrics = new TreeMap<>();
    // Columns: target, its prefix, source, its prefix, gateway, metric, references, uses, flags,
    // interface
    for (String[] route : lines("ipv6_route", 10)) {
      if (route[0].equals(ANY_6) && route[1].equals("00") && isUsable(route[8])) {
        metrics.merge(route[9], Long.parseLong(route[5], 16), Math::min);
      }
    }
    Map<String, Long> metrics4 = new TreeMap<>();
    // Columns: interface, target, gateway, flags, references, uses, metric, mask
    for (String[] route : lines("route", 8)) {
      if (route[1].equals(ANY_4) && route[7].equals(ANY_4) && isUsable(route[3])) {
        // The kernel prints very large metrics as negative numbers.
        metrics4.merge(route[0], Long.parseLong(route[6]) & UNSIGNED_INT_MASK, Math::min);
      }
    }
    metrics.putAll(metrics4);
    return metrics;
  }

  private static boolean isUsable(String flags) {
    return (Long.parseLong(flags, 16) & (ROUTE_UP | ROUTE_REJECTS)) == ROUTE_UP;
  }

  /** Returns the IPv6 addresses that the kernel replaces regularly, for privacy. */
  private Set<InetAddress> temporaryAddresses() {
    Set<InetAddress> found = new HashSet<>();
    // Columns: address, interface number, prefix, scope, flags, interface
    for (String[] line : lines("if_inet6", 6)) {
      if ((Integer.parseInt(line[4], 16) & TEMPORARY) != 0) {
        try {
          found.add(InetAddress.getByAddress(HexFormat.of().parseHex(line[0])));
        } catch (UnknownHostException e) {
          throw new IllegalStateException(e);
        }
      }
    }
    return found;
  }

  private List<String[]> lines(String file, int columns) {
    return KernelFiles.readRows(root.resolve("proc/net").resolve(file)).stream()
        .filter(words -> words.length >= columns && !words[0].equals("Iface"))
        .toList();
  }
}
