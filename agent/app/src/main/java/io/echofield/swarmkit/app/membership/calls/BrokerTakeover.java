package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.Cause;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.LockedOut;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.Reconnection;
import io.echofield.swarmkit.app.membership.keys.TakeoverText;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets members that used a lost node's broker or hub connect to this node instead, and reports
 * those that cannot.
 */
final class BrokerTakeover {
  private BrokerTakeover() {}

  private static Path keysFolder(AgentNode node) {
    return new NodeFolders(node.settings().dataDir()).keys();
  }

  /** Whether the recovery file has a broker key that this node lacks. */
  static boolean lacksKeys(AgentNode node, TakeoverText file) throws KeyException {
    return !file.brokerKeys().isEmpty()
        && !BrokerCertificate.loadOrCreate(keysFolder(node))
            .exportAll()
            .containsAll(file.brokerKeys());
  }

  /** Whether members may have pinned this node's own key. */
  static boolean mayHavePinnedKey(AgentNode node) {
    return node.settings().broker().tls().isPresent()
        || node.settings().hub().address().isPresent();
  }

  /**
   * Adds the broker keys from the recovery file to a keys folder.
   *
   * @param links known addresses with their pins
   */
  static void inheritKeys(Path keys, TakeoverText file, List<StoredLink> links)
      throws KeyException {
    for (String key : file.brokerKeys()) {
      List<String> addresses = key.equals(file.brokerKeys().get(0)) ? file.addresses() : List.of();
      BrokerCertificate.loadOrCreate(keys)
          .inherit(
              key, pin -> Stream.concat(addresses.stream(), hostsWithPin(links, pin)).toList());
    }
  }

  private static Stream<String> hostsWithPin(List<StoredLink> links, Bytes pin) {
    return links.stream()
        .filter(link -> link.pin().equals(Optional.of(pin.base64Url())))
        .flatMap(link -> link.hosts().stream());
  }

  /** Returns where members reconnect, or why they cannot. */
  static Optional<Reconnection> reconnection(
      AgentNode node, Optional<TakeoverText> file, List<String> unreachable) throws KeyException {
    Optional<HostPort> listener = node.settings().broker().tls();
    if (file.isEmpty()) {
      LockedOut lockedOut =
          new LockedOut(Cause.KEY, unreachable, Optional.empty(), Optional.empty());
      return Optional.of(
          new Reconnection(
              Optional.empty(), Optional.of(lockedOut), Optional.empty(), Optional.empty()));
    } else if (listener.isPresent() && file.get().brokerPort() > 0) {
      return Optional.of(reconnection(node, file.get(), listener.get(), unreachable));
    }
    return Optional.empty();
  }

  private static Reconnection reconnection(
      AgentNode node, TakeoverText file, HostPort listener, List<String> unreachable)
      throws KeyException {
    int port = file.brokerPort();
    boolean listensThere =
        List.of("0.0.0.0", "::").contains(listener.host())
            || file.addresses().contains(listener.host());
    Optional<List<String>> addresses = Optional.empty();
    Optional<LockedOut> lockedOut = Optional.empty();
    if (listener.port() == port && listensThere) {
      addresses =
          Optional.of(
              file.addresses().stream().map(host -> new HostPort(host, port).text()).toList());
    } else {
      Cause cause = listener.port() == port ? Cause.BIND : Cause.PORT;
      lockedOut =
          Optional.of(
              new LockedOut(cause, unreachable, Optional.of(port), Optional.of(listener.text())));
    }
    boolean keepsOwnKey =
        !file.brokerKeys()
            .containsAll(BrokerCertificate.loadOrCreate(keysFolder(node)).exportAll());
    boolean admitsUnknown =
        TakeoverWindow.read(keysFolder(node)).isOpen(node.driver(), System.currentTimeMillis());
    return new Reconnection(
        addresses, lockedOut, Optional.of(keepsOwnKey), Optional.of(admitsUnknown));
  }

  /**
   * Returns the names of unreachable members, except holders of the authority key such as this
   * node.
   */
  static List<String> unreachableMembers(SwarmNode node) {
    return node.roster().members().stream()
        .filter(
            member ->
                !member.hasAuthority() && Contact.viewIfReachable(node, member.author()).isEmpty())
        .map(member -> member.name().text())
        .sorted(NaturalOrder.NAMES)
        .toList();
  }
}
