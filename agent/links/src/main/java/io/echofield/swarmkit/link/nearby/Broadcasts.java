package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.network.OwnNetworks;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Exchanges datagrams with all machines on the local networks, by IPv4 broadcast and by IPv6
 * link-local multicast, which needs no assigned address.
 *
 * <p>Not thread-safe, except for {@link #isNeighbour} and {@link #close}.
 */
public final class Broadcasts implements AutoCloseable {
  public static final int PORT = 8480;

  /** Maximum size of a received datagram. Longer ones are truncated. */
  private static final int BYTES_MAX = 512;

  /** Maximum number of interfaces to use. Containers may create any number of them. */
  private static final int INTERFACES_MAX = 16;

  /** Longest IPv4 prefix for which a network has a broadcast address. */
  private static final int PREFIX_BITS_MAX = 30;

  private static final String ALL_NODES = "ff02::1";
  private static final Pattern NON_LOCAL_DEVICE =
      Pattern.compile("DEVTYPE=(wwan|vxlan|geneve|wireguard)");

  private final MulticastSocket socket;
  private volatile List<LocalAddress> localAddresses = List.of();

  /** An address of this machine on a local network. */
  private record LocalAddress(NetworkInterface device, InterfaceAddress interfaceAddress) {
    /** Computes the broadcast address, because `ip address add` sets none unless it is told to. */
    InetAddress broadcastAddress() throws UnknownHostException {
      if (interfaceAddress.getAddress() instanceof Inet6Address) {
        return Inet6Address.getByAddress(
            null, InetAddress.getByName(ALL_NODES).getAddress(), device.getIndex());
      }
      int all =
          ByteBuffer.wrap(interfaceAddress.getAddress().getAddress()).getInt()
              | (-1 >>> interfaceAddress.getNetworkPrefixLength());
      return InetAddress.getByAddress(ByteBuffer.allocate(Integer.BYTES).putInt(all).array());
    }

    boolean hasNeighbour(InetAddress other) {
      if (interfaceAddress.getAddress() instanceof Inet4Address) {
        return new Network(interfaceAddress.getAddress(), interfaceAddress.getNetworkPrefixLength())
            .hasNeighbour(other);
      }
      return other instanceof Inet6Address scoped
          && scoped.isLinkLocalAddress()
          && scoped.getScopeId() == device.getIndex()
          && !other.equals(interfaceAddress.getAddress());
    }
  }

  /**
   * A datagram received from another machine on a local network.
   *
   * @param network the name of the receiving interface
   */
  public record Datagram(String network, InetAddress from, Bytes content) {}

  /** Binds the broadcast port, which other nodes on this machine may share. */
  public Broadcasts() throws IOException {
    socket = new MulticastSocket(PORT);
  }

  /** Reads the machine's networks again, and returns whether it has a new address. */
  public boolean refresh() throws IOException {
    List<LocalAddress> now = new ArrayList<>();
    List<NetworkInterface> devices = new ArrayList<>();
    for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
      if (device.isUp()
          && device.supportsMulticast()
          && !device.isLoopback()
          && !device.isPointToPoint()
          && isLocal(Path.of("/sys/class/net", device.getName()))) {
        devices.add(device);
      }
    }
    devices.sort(Comparator.comparingInt(NetworkInterface::getIndex));
    for (NetworkInterface device : selectInterfaces(devices)) {
      for (InterfaceAddress interfaceAddress : addressesInSendingOrder(device)) {
        if (interfaceAddress.getAddress() instanceof Inet4Address
            && interfaceAddress.getNetworkPrefixLength() <= PREFIX_BITS_MAX) {
          now.add(new LocalAddress(device, interfaceAddress));
        } else if (interfaceAddress.getAddress() instanceof Inet6Address six
            && six.isLinkLocalAddress()) {
          now.add(new LocalAddress(device, interfaceAddress));
          join(device);
        }
      }
    }
    boolean hasNewAddress = !localAddresses.containsAll(now);
    localAddresses = now;
    return hasNewAddress;
  }

  /**
   * Returns the interface's addresses, IPv4 first; on Linux, Java lists them last. A neighbour may
   * act on the first datagram that it gets, and cannot reach a broker at a link-local IPv6 address.
   */
  static List<InterfaceAddress> addressesInSendingOrder(NetworkInterface device) {
    return device.getInterfaceAddresses().stream()
        .sorted(Comparator.comparing(own -> own.getAddress() instanceof Inet6Address))
        .toList();
  }

  /** Limits the number of interfaces, dropping those of containers first, however old they are. */
  private static List<NetworkInterface> selectInterfaces(List<NetworkInterface> devices) {
    if (devices.size() <= INTERFACES_MAX) {
      return devices;
    }
    Map<String, NetworkInterface> byName = new HashMap<>();
    devices.forEach(device -> byName.put(device.getName(), device));
    return OwnNetworks.current(network -> byName.containsKey(network.device())).bestFirst().stream()
        .limit(INTERFACES_MAX)
        .map(network -> byName.get(network.device()))
        .toList();
  }

  /**
   * Whether the interface is on a local network. Modems, VPNs and the ports of a bridge may look
   * like Ethernet; only Linux tells them apart.
   */
  static boolean isLocal(Path device) {
    return !NON_LOCAL_DEVICE.matcher(KernelFiles.readAll(device.resolve("uevent"))).find()
        && !Files.exists(device.resolve("tun_flags"))
        && !Files.exists(device.resolve("brport"));
  }

  private void join(NetworkInterface device) {
    try {
      socket.joinGroup(new InetSocketAddress(ALL_NODES, PORT), device);
    } catch (IOException e) {
      // The socket has already joined the group, or the interface is gone.
    }
  }

  /** Returns the names of the interfaces in use. Thread-safe. */
  public List<String> networks() {
    return localAddresses.stream().map(local -> local.device().getName()).distinct().toList();
  }

  /** Whether another machine on a local network may have this address. */
  public boolean isNeighbour(InetAddress address) {
    return localAddresses.stream().anyMatch(local -> local.hasNeighbour(address));
  }

  /**
   * Broadcasts a datagram on every network. {@code content} builds the payload from the local
   * address.
   */
  public void send(Function<InetAddress, Bytes> content) {
    for (LocalAddress local : localAddresses) {
      byte[] bytes = content.apply(local.interfaceAddress().getAddress()).toArray();
      try {
        socket.send(new DatagramPacket(bytes, bytes.length, local.broadcastAddress(), PORT));
      } catch (IOException e) {
        // This network is gone or blocked by a firewall; continue with the others.
      }
    }
  }

  /**
   * Waits up to this time, 1 ms or more, for a datagram; empty if none arrived from a local
   * network.
   */
  public Optional<Datagram> receive(int millisMax) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[BYTES_MAX], BYTES_MAX);
    try {
      socket.setSoTimeout(millisMax);
      socket.receive(packet);
    } catch (SocketTimeoutException e) {
      return Optional.empty();
    }
    InetAddress from = packet.getAddress();
    Bytes content = Bytes.copyOf(packet.getData(), 0, packet.getLength());
    return localAddresses.stream()
        .filter(local -> local.hasNeighbour(from))
        .findFirst()
        .map(local -> new Datagram(local.device().getName(), from, content));
  }

  @Override
  public void close() {
    socket.close();
  }
}
