package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.Way;
import io.echofield.swarmkit.notice.WayException;
import java.io.IOException;
import java.util.function.Function;

/**
 * A way to a server. If its address stands in a file, each notice goes to the one that is there.
 */
record AddressWay(
    Destination destination, Function<Address, Service> services, ClientProxies proxies)
    implements Way {

  @Override
  public String name() {
    try {
      return address(destination.address()).name();
    } catch (WayException e) {
      return destination.name();
    }
  }

  @Override
  public String send(Notice notice, long deadlineNanos) throws WayException {
    Address to = address(destination.address());
    return InTime.call(to.name(), deadlineNanos, () -> services.apply(to).send(to, notice));
  }

  @Override
  public Way only(String receiver) {
    return new AddressWay(destination, to -> services.apply(to).only(receiver), proxies);
  }

  @Override
  public boolean isOpen(long deadlineNanos) {
    try {
      Address to = address(destination.address());
      return InTime.call(to.name(), deadlineNanos, () -> Reachable.is(to, proxies));
    } catch (WayException e) {
      return false;
    }
  }

  /**
   * Reads an address, or the one in a file.
   *
   * @throws WayException if there is none
   */
  static Address address(String text) throws WayException {
    Decoded<Address> read;
    try {
      read = Address.parse(AddressFile.resolve(text));
    } catch (IOException e) {
      throw new WayException(e.getMessage(), true, e);
    }
    if (read instanceof Decoded.Rejected<Address> wrong) {
      String place =
          text.startsWith(Destination.FILE) ? text.substring(Destination.FILE.length()) : "notices";
      throw new WayException("an address in " + place + " " + wrong.reason(), true, null);
    }
    return ((Decoded.Accepted<Address>) read).value();
  }
}
