package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.machine.network.OwnNetworks;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;

/**
 * A local network that this machine is on.
 *
 * @param own address of this machine in it
 * @param prefixBits how many bits all addresses in it have in common
 */
record Network(InetAddress own, int prefixBits) {
  /** Most interfaces that are used, because containers may create any number. */
  static final int NETWORKS_MAX = 4;

  /**
   * Returns one network for each interface that is up and supports multicast, with its IPv4 address
   * if it has one. Real networks come first; bridges to containers and virtual machines on this
   * machine use only the remaining places. Leaves out point-to-point lines such as modems.
   */
  static List<Network> all() {
    return OwnNetworks.now().bestFirst().stream()
        .filter(network -> network.multicast() && !network.pointToPoint())
        .flatMap(
            network ->
                network.addresses().stream()
                    .filter(one -> isPlain(one.address()))
                    .min(Comparator.comparing(one -> one.address().getAddress().length))
                    .stream())
        .map(one -> new Network(one.address(), one.prefixBits()))
        .limit(NETWORKS_MAX)
        .toList();
  }

  /** IPv6 addresses of one line need a zone, which no announcement has. */
  private static boolean isPlain(InetAddress address) {
    return address instanceof Inet4Address || !address.isLinkLocalAddress();
  }

  /**
   * Whether another machine of this network may have this address. The node never connects to any
   * other address, nor to this machine, because anyone can announce any address.
   */
  boolean hasNeighbour(InetAddress address) {
    byte[] here = own.getAddress();
    byte[] there = address.getAddress();
    if (here.length != there.length
        || address.equals(own)
        || address.isLoopbackAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()
        || !isPlain(address)) {
      return false;
    }
    int hostBits = 8 * here.length - prefixBits;
    BigInteger other = new BigInteger(1, there);
    if (new BigInteger(1, here).xor(other).bitLength() > hostBits) {
      return false;
    }
    BigInteger all = BigInteger.ONE.shiftLeft(hostBits).subtract(BigInteger.ONE);
    BigInteger host = other.and(all);
    // The first and the last address of an IPv4 network are no machine's.
    boolean small = here.length == 4 && prefixBits <= 30;
    return !small || !(host.signum() == 0 || host.equals(all));
  }
}
