package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.network.OwnNetwork;
import io.echofield.swarmkit.machine.network.OwnNetworks;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One uninterrupted connection of an interface to a network. An adapter that resets may keep its
 * name and address, but has left its multicast groups or missed announcements.
 *
 * @param index the interface index; Linux assigns a new one each time an adapter appears
 * @param carrierChanges how often its link went up or down; empty if the system does not report it
 */
record Attachment(Network network, int index, String carrierChanges) {
  /** Maximum number of interfaces to use. Containers may create any number of them. */
  private static final int INTERFACES_MAX = 4;

  /**
   * Returns an attachment for each interface that is up and supports multicast, with its IPv4
   * address if it has one. Real networks come first; bridges to containers and virtual machines on
   * this machine use only the remaining places. Leaves out point-to-point lines such as modems.
   */
  static List<Attachment> all() {
    return OwnNetworks.current().bestFirst().stream()
        .filter(own -> own.multicast() && !own.pointToPoint())
        .flatMap(own -> of(own).stream())
        .limit(INTERFACES_MAX)
        .toList();
  }

  private static Optional<Attachment> of(OwnNetwork own) {
    String changes =
        KernelFiles.readAll(Path.of("/sys/class/net", own.device(), "carrier_changes"));
    return own.addresses().stream()
        .filter(one -> Network.needsNoZone(one.address()))
        .min(Comparator.comparingInt(one -> one.address().getAddress().length))
        .map(one -> new Network(one.address(), one.prefixBits()))
        .map(network -> new Attachment(network, own.index(), changes));
  }
}
