package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.network.OwnNetworks;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the addresses at which other machines may reach this one. */
public final class OwnAddresses {
  private static final Pattern IP_LITERAL =
      Pattern.compile(
          "((25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})(\\.(?!$)|$)){4}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*");

  private OwnAddresses() {}

  /**
   * Returns the addresses that other machines can use, best first; may be empty. Container bridge
   * addresses are included only as a last resort.
   */
  public static List<String> all() {
    return OwnNetworks.current().reachableAddresses().stream().map(OwnAddresses::literal).toList();
  }

  /**
   * Returns the addresses of {@link #all}, plus those that only local containers and virtual
   * machines can use.
   */
  static List<String> withBridges() {
    return OwnNetworks.current().allAddresses().stream().map(OwnAddresses::literal).toList();
  }

  /**
   * Returns whether a connection to this address would end at this machine itself. Host names are
   * not resolved.
   */
  public static boolean isOwn(String address) {
    if (HostPort.isLoopback(address)) {
      return true;
    }
    if (!IP_LITERAL.matcher(address).matches()) {
      return false;
    }
    try {
      InetAddress parsed = InetAddress.getByName(address);
      return parsed.isAnyLocalAddress() || NetworkInterface.getByInetAddress(parsed) != null;
    } catch (UnknownHostException | SocketException e) {
      return false;
    }
  }

  /** Returns a link URL with the server's key pin for each address in {@link #all}. */
  static List<String> links(String scheme, int port, Bytes pin) {
    return all().stream()
        .map(each -> scheme + "://" + new HostPort(each, port).text() + "?pin=" + pin.base64Url())
        .toList();
  }

  private static String literal(InetAddress address) {
    return address.getHostAddress().replaceAll("%.*", "");
  }
}
