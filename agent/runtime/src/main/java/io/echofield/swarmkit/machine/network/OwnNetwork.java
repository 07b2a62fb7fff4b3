package io.echofield.swarmkit.machine.network;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;

/**
 * A network interface of this machine that is up, with its addresses.
 *
 * @param device name of the interface
 * @param index number of the interface; older ones have lower numbers
 * @param multicast whether one message can reach all machines of the network
 * @param pointToPoint whether it leads to one other machine only, as a modem or a VPN
 * @param addresses in the order in which they were added
 */
public record OwnNetwork(
    String device, int index, boolean multicast, boolean pointToPoint, List<Address> addresses) {
  public OwnNetwork {
    addresses = List.copyOf(addresses);
  }

  /**
   * An address of this machine.
   *
   * @param prefixBits prefix length of the subnet
   */
  public record Address(InetAddress address, int prefixBits) {
    /**
     * Whether the address is neither link-local nor loopback, so that other machines can use it as
     * it is.
     */
    boolean isRoutable() {
      return !address.isLinkLocalAddress() && !address.isLoopbackAddress();
    }

    boolean isIpv4() {
      return address instanceof Inet4Address;
    }
  }
}
