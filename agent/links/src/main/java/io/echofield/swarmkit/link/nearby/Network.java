package io.echofield.swarmkit.link.nearby;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;

/**
 * A local network that this machine is on.
 *
 * @param localAddress this machine's address in the network
 * @param prefixBits the length of the network prefix
 */
record Network(InetAddress localAddress, int prefixBits) {
  /**
   * Whether an address is usable without a zone. IPv6 link-local addresses need one, which
   * announcements lack.
   */
  static boolean needsNoZone(InetAddress address) {
    return address instanceof Inet4Address || !address.isLinkLocalAddress();
  }

  /**
   * Whether the address belongs to another host on this subnet. The node never connects to any
   * other address, nor to this machine, because anyone can announce any address.
   */
  boolean hasNeighbour(InetAddress address) {
    byte[] here = localAddress.getAddress();
    byte[] there = address.getAddress();
    if (here.length != there.length
        || address.equals(localAddress)
        || address.isLoopbackAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()
        || !needsNoZone(address)) {
      return false;
    }
    int hostBits = 8 * here.length - prefixBits;
    BigInteger other = new BigInteger(1, there);
    if (new BigInteger(1, here).xor(other).bitLength() > hostBits) {
      return false;
    }
    BigInteger all = BigInteger.ONE.shiftLeft(hostBits).subtract(BigInteger.ONE);
    BigInteger host = other.and(all);
    // The first and last addresses of an IPv4 network are not host addresses.
    boolean hasBroadcast = here.length == 4 && prefixBits <= 30;
    return !hasBroadcast || !(host.signum() == 0 || host.equals(all));
  }
}
