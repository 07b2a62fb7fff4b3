package io.echofield.swarmkit.check.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/** Selects the network interface through which a connection leaves this machine. */
final class EgressInterface {
  private EgressInterface() {}

  /** Returns the addresses of a host. Blocks as long as DNS takes. */
  static InetAddress[] resolve(String host) throws IOException {
    try {
      return InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      throw new IOException("cannot resolve " + host, e);
    }
  }

  /** Binds a connection to the address of an interface, if one was chosen. */
  static void bind(SocketChannel channel, Optional<String> interfaceName, InetAddress target)
      throws IOException {
    if (interfaceName.isPresent()) {
      channel.bind(new InetSocketAddress(address(interfaceName.get(), target), 0));
    }
  }

  /** Returns the interface's address of the same IP version as the target. */
  static InetAddress address(String device, InetAddress target) throws IOException {
    NetworkInterface found = NetworkInterface.getByName(device);
    if (found == null) {
      throw new IOException("no interface " + device);
    }
    if (!found.isUp()) {
      throw new IOException(device + " is down");
    }
    return found
        .inetAddresses()
        .filter(own -> own.getClass() == target.getClass())
        .min((one, other) -> Boolean.compare(one.isLinkLocalAddress(), other.isLinkLocalAddress()))
        .orElseThrow(() -> new IOException(device + " has no address"));
  }
}
