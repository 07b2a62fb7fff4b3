package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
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
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets the members of a lost node connect to this node's broker and hub, and reports who cannot.
 */
final class BrokerTakeover {
  private BrokerTakeover() {}

  private static Path keys(AgentNode node) {
    return new NodeFolders(node.settings().dataDir()).keys();
  }

  /** Whether the file has a key that this node lacks. */
  static boolean lacksKeys(AgentNode node, TakeoverText file) throws KeyException {
    return !file.brokerKeys().isEmpty()
        && !BrokerCertificate.loadOrCreate(keys(node)).exportAll().containsAll(file.brokerKeys());
  }

  /** Whether members may have pinned this node's own key. */
  static boolean isKnownByOwnKey(AgentNode node) {
    return node.settings().broker().tls().isPresent()
        || node.settings().hub().address().isPresent();
  }

  /**
   * Adds the keys of the file to those in a keys folder.
   *
   * @param links known addresses with their pins
   */
  static void inherit(Path keys, TakeoverText file, List<StoredLink> links) throws KeyException {
    for (String key : file.brokerKeys()) {
      List<String> addresses = key.equals(file.brokerKeys().get(0)) ? file.addresses() : List.of();
      BrokerCertificate.loadOrCreate(keys)
          .inherit(key, pin -> Stream.concat(addresses.stream(), hosts(links, pin)).toList());
    }
  }

  private static Stream<String> hosts(List<StoredLink> links, Bytes pin) {
    return links.stream()
        .filter(link -> link.pin().equals(Optional.of(pin.base64Url())))
        .flatMap(link -> link.hosts().stream());
  }

  /** Adds to the answer of {@code swarm.recover} where members reconnect, or why they cannot. */
  static void report(
      Map<String, Object> document,
      AgentNode node,
      Optional<TakeoverText> file,
      List<String> absent)
      throws KeyException {
    Optional<HostPort> listener = node.settings().broker().tls();
    if (file.isEmpty()) {
      document.put("locked_out", lockedOut(absent, "key"));
    } else if (listener.isPresent() && file.get().brokerPort() > 0) {
      report(document, node, file.get(), listener.get(), absent);
    }
  }

  private static void report(
      Map<String, Object> document,
      AgentNode node,
      TakeoverText file,
      HostPort listener,
      List<String> absent)
      throws KeyException {
    int port = file.brokerPort();
    boolean listensThere =
        List.of("0.0.0.0", "::").contains(listener.host())
            || file.addresses().contains(listener.host());
    if (listener.port() == port && listensThere) {
      document.put(
          "addresses",
          file.addresses().stream().map(host -> new HostPort(host, port).text()).toList());
    } else {
      document.put(
          "locked_out",
          lockedOut(absent, listener.port() == port ? "bind" : "port")
              .with("port", port)
              .with("listener", listener.text()));
    }
    document.put(
        "keeps_own_key",
        !file.brokerKeys().containsAll(BrokerCertificate.loadOrCreate(keys(node)).exportAll()));
    document.put(
        "admits_unknown",
        TakeoverWindow.read(keys(node)).isOpen(node.driver(), System.currentTimeMillis()));
  }

  private static Row lockedOut(List<String> absent, String cause) {
    return new Row().with("cause", cause).with("nodes", absent);
  }

  /** Returns the members that are not in contact, except for this node and earlier bases. */
  static List<String> absent(SwarmNode node) {
    return node.roster().members().stream()
        .filter(
            member -> !member.hasAuthority() && Contact.present(node, member.author()).isEmpty())
        .map(member -> member.name().text())
        .sorted(NaturalOrder.NAMES)
        .toList();
  }
}
