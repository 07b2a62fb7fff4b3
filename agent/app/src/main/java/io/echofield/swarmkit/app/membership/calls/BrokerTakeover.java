package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.links.HubHost;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.Cause;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.LockedOut;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.Reconnection;
import io.echofield.swarmkit.app.membership.answers.UnknownMachines;
import io.echofield.swarmkit.app.membership.keys.TakeoverText;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.broker.UnknownLogins;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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

  /**
   * Adds the broker keys from the recovery file to a keys folder.
   *
   * @param links known addresses with their pins
   */
  static void inheritKeys(Path keys, TakeoverText file, List<StoredLink> links)
      throws KeyException {
    for (String key : file.brokerKeys()) {
      List<String> addresses =
          key.equals(file.brokerKeys().getFirst()) ? file.addresses() : List.of();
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
    } else if (admitsUnknown(node)) {
      return Optional.of(
          new Reconnection(
              Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(true)));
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
    return new Reconnection(
        addresses, lockedOut, Optional.of(keepsOwnKey), Optional.of(admitsUnknown(node)));
  }

  /**
   * Whether other machines log in to this node, at its broker or hub, and may have pinned its key.
   */
  static boolean hasServer(AgentNode node) {
    return node.settings().broker().tls().isPresent()
        || node.settings().hub().address().isPresent();
  }

  /** Whether this node's broker or hub admits any machine now. */
  static boolean admitsUnknown(AgentNode node) {
    return hasServer(node) && window(node).isOpen(node.driver(), System.currentTimeMillis());
  }

  static TakeoverWindow window(AgentNode node) {
    return TakeoverWindow.read(keysFolder(node));
  }

  /**
   * Returns the machines that this node's broker and hub did not find in the roster. Only a base
   * names any: on a standby, the advice to type {@code swarm recover} would start a takeover.
   */
  static UnknownMachines unknownMachines(AgentNode node) {
    List<UnknownLogins> servers =
        Stream.concat(
                node.broker().map(BrokerHost::unknownLogins).stream(),
                node.hub().map(HubHost::unknownLogins).stream())
            .toList();
    List<String> rejected = servers.stream().flatMap(one -> one.rejected().stream()).toList();
    List<String> admitted =
        Stream.concat(
                window(node).admitted().stream(),
                servers.stream().flatMap(one -> one.admitted().stream()))
            .toList();
    return (rejected.isEmpty() && admitted.isEmpty())
            || !node.driver().query(core -> core.roster().isBase(core.self())).join()
        ? new UnknownMachines(List.of(), List.of())
        : node.driver().query(core -> withNames(core, rejected, admitted)).join();
  }

  /**
   * Whether there is a sign that this node's roster may lack members: it was restored, or another
   * node has had the authority key. A broker cannot tell them from strangers, because a password
   * names no swarm.
   */
  static boolean mayLackMembers(SwarmNode node) {
    RosterState roster = node.roster();
    Stream<Member> removed =
        roster.revoked().keySet().stream().flatMap(key -> roster.formerMember(key).stream());
    return node.continuity(System.currentTimeMillis()).hadBreak()
        || Stream.concat(roster.members().stream(), removed)
            .anyMatch(member -> member.hasAuthority() && !member.author().equals(node.self()));
  }

  private static UnknownMachines withNames(
      SwarmNode node, List<String> rejected, List<String> admitted) {
    Map<String, String> nameByKey = new HashMap<>();
    Set<String> reachable = new HashSet<>();
    for (Member member : node.roster().members()) {
      nameByKey.put(member.author().toString(), member.name().text());
      if (Contact.viewIfReachable(node, member.author()).isPresent()) {
        reachable.add(member.name().text());
      }
    }
    Function<List<String>, Stream<String>> names =
        logins ->
            logins.stream()
                .map(login -> nameByKey.getOrDefault(login, login))
                .distinct()
                .sorted(NaturalOrder.NAMES);
    return new UnknownMachines(
        names.apply(rejected).filter(name -> !reachable.contains(name)).toList(),
        names.apply(admitted).toList());
  }

  /**
   * Returns the names of unreachable members, except holders of the authority key such as this
   * node.
   */
  static List<String> unreachableMembers(SwarmNode node) {
    return node.roster().members().stream()
        .filter(member ->
            !member.hasAuthority() && Contact.viewIfReachable(node, member.author()).isEmpty())
        .map(member -> member.name().text())
        .sorted(NaturalOrder.NAMES)
        .toList();
  }
}
