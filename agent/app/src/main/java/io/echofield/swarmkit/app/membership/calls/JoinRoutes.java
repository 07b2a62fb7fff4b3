package io.echofield.swarmkit.app.membership.calls;

import static io.echofield.swarmkit.app.membership.calls.LinkRetention.isUp;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MeshtasticLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.links.NearbyBrokers;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.membership.HubLogin;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.InviteCode;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.settings.links.LinkDraft;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.broker.BrokerAccounts;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.nearby.Mdns;
import io.echofield.swarmkit.security.Ed25519Signer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The links over which a machine tries to reach the node that invited it: that node's broker, other
 * brokers in the invitation code, links from the command line, and the machine's existing links.
 */
final class JoinRoutes {
  private static final String INVITER_LINK_NAME = "inviter";

  /** Maximum number of addresses to try for the inviting node's broker. */
  private static final int INVITER_ADDRESSES_MAX = 16;

  // Set at construction.
  private final Bytes pin;
  private final Function<MqttLinkSetting, Link> inviterLinkFactory;
  private final List<String> explicitLinks;
  private final NodeId self;

  private final Map<LinkName, Link> links = new LinkedHashMap<>();

  /** The URI to store for each new link if the answer arrives on it. */
  private final Map<LinkName, String> uriToStoreByLink = new LinkedHashMap<>();

  /** The address of each link. */
  private final Map<LinkName, String> addressByLink = new HashMap<>();

  /** Addresses of the links that the machine already has. */
  private final Set<String> configuredAddresses = new HashSet<>();

  /**
   * Addresses of existing links that pin the inviting node's key. A command-line link to the same
   * address must keep that pin.
   */
  private final Set<String> pinnedAddresses = new HashSet<>();

  /** Links to the inviting node's broker. */
  private final Set<LinkName> inviterLinks = new HashSet<>();

  /** Links to external brokers, which have their own accounts and do not know the invitation. */
  private final Set<Link> externalLinks = new HashSet<>();

  private final Set<LinkName> preferredLinks = new HashSet<>();
  private final List<Runnable> cleanups = new ArrayList<>();

  private Optional<Mdns> discovery = Optional.empty();

  /** Addresses of the inviting node's broker. */
  private final Set<HostPort> inviterAddresses = new LinkedHashSet<>();

  /**
   * @param pin the key pin of the inviting node's broker, or a prefix of it; empty if there is none
   * @param inviterLinkFactory creates a link to the inviting node's broker
   * @param explicitLinks the links given with {@code --link}
   * @param self the name that this machine uses on the local network
   */
  private JoinRoutes(
      Bytes pin,
      Function<MqttLinkSetting, Link> inviterLinkFactory,
      List<String> explicitLinks,
      NodeId self) {
    this.pin = pin;
    this.inviterLinkFactory = inviterLinkFactory;
    this.explicitLinks = List.copyOf(explicitLinks);
    this.self = self;
  }

  /**
   * Prepares the links for one invitation.
   *
   * @param key the key with which the machine requests membership
   * @param configured the node's settings without those stored in its data folder
   * @param explicitLinks the links given with {@code --link}
   */
  static JoinRoutes of(
      InviteCode code,
      Invitation invitation,
      Ed25519Signer key,
      AgentNode node,
      Settings configured,
      List<String> explicitLinks)
      throws AgentException {
    requireCompatible(
        "topic_root", configured.topicRoot(), Settings.TOPIC_ROOT_DEFAULT, code.topicRoot());
    requireCompatible("cell", configured.cell(), Settings.CELL_DEFAULT, code.cell());
    Settings current = node.settings();
    Settings settings =
        current.with(
            current.nodeId(), code.topicRoot(), code.cell(), current.broker(), current.links());
    NodeId guest = JoinClient.guestName(invitation, key);
    String password = BrokerAccounts.password(invitation.accountKey(), guest);
    LinkModule module =
        LinkModule.forGuest(
            settings, node.identity(), HubLogin.guest(key, invitation.accountKey()));
    JoinRoutes routes =
        new JoinRoutes(
            code.pin(),
            setting ->
                LinkModule.invitedLink(
                    setting,
                    guest,
                    password,
                    settings.topicRoot(),
                    settings.cell(),
                    LinkModule.proxies(settings.proxy())),
            explicitLinks,
            current.nodeId());
    List<String> others = new ArrayList<>(explicitLinks);
    others.addAll(code.otherLinks());
    for (String text : others) {
      Path base = settings.dataDir();
      LinkDraft draft =
          StoredSettings.parseLink(routes.inheritTariff(text), Origin.flag("--link"), base);
      LinkSetting link = draft.factory().apply(routes.unusedName(draft.proposal()));
      if (link instanceof MeshtasticLinkSetting) {
        throw new AgentException(
            Exit.USAGE,
            "cannot join over a radio link",
            "join over another link, then add the radio to the configuration");
      }
      boolean exists = settings.links().stream().anyMatch(l -> l.address().equals(link.address()));
      if (!exists) {
        routes.addNew(text, draft, link, module::link);
        routes.cleanups.add(() -> module.removeGuestData(link, guest));
      }
    }
    for (LinkSetting link : settings.links()) {
      if (link instanceof MeshtasticLinkSetting) {
        continue; // The radio channel needs a swarm key, which this machine does not have yet.
      }
      routes.addExisting(link, module.link(link), routes.unusedName(link.name().text()));
      routes.cleanups.add(() -> module.removeGuestData(link, guest));
    }
    withoutLocalAddresses(code.brokerEndpoints()).stream()
        .map(each -> new HostPort(each.address(), each.port()))
        .filter(address -> !routes.inviterAddresses.contains(address))
        .forEach(routes::addInviter);
    if (routes.links.isEmpty()) {
      throw new AgentException(
          Exit.USAGE,
          "this code contains no link to the swarm: the inviting node had no network"
              + " address, or no"
              + " broker for other machines",
          "specify a link that both machines use: --link mqtt://HOST or --sync-path DIR");
    }
    return routes;
  }

  /**
   * Removes this machine's own addresses, such as that of Docker's bridge, where no other machine
   * can answer. If all addresses are local, both nodes share a machine and all are kept.
   */
  private static List<InviteCode.Endpoint> withoutLocalAddresses(List<InviteCode.Endpoint> all) {
    List<InviteCode.Endpoint> others =
        all.stream().filter(each -> !OwnAddresses.isOwn(each.address())).toList();
    return others.isEmpty() ? all : others;
  }

  /**
   * Marks a link from the invitation code as metered if a command-line link is. It may use the same
   * connection, and would otherwise download all retained messages.
   */
  private String inheritTariff(String text) {
    return explicitLinks.contains(text)
        ? text
        : firstMeteredLink()
            .map(same -> new StoredLink(text).withTariffOf(same).text())
            .orElse(text);
  }

  private Optional<StoredLink> firstMeteredLink() {
    return explicitLinks.stream().map(StoredLink::new).filter(StoredLink::isMetered).findFirst();
  }

  /** Adds a link that the machine does not have yet. */
  private void addNew(
      String text, LinkDraft draft, LinkSetting link, Function<LinkSetting, Link> factory) {
    List<LinkName> names = new ArrayList<>();
    if (explicitLinks.contains(text)) {
      tryAsInviter(link).ifPresent(names::add);
    }
    if (names.isEmpty() || !hasInvitersKey(link)) {
      LinkName name = unusedName(draft.proposal());
      add(name, link, factory.apply(draft.factory().apply(name)));
      names.add(name);
    }
    names.forEach(name -> uriToStoreByLink.put(name, text));
    if (explicitLinks.contains(text) && link.tariff().isPresent()) {
      preferredLinks.addAll(names);
    }
  }

  private void add(LinkName name, LinkSetting link, Link instance) {
    links.put(name, instance);
    addressByLink.put(name, link.address());
    if (link instanceof MqttLinkSetting mqtt && !mqtt.swarm()) {
      externalLinks.add(instance);
    }
  }

  /** Adds a link that the machine already has. */
  private void addExisting(LinkSetting link, Link instance, LinkName name) {
    add(name, link, instance);
    configuredAddresses.add(link.address());
    if (!pin.isEmpty() && hasInvitersKey(link)) {
      pinnedAddresses.add(link.address());
    }
    if (link.tariff().isPresent()) {
      preferredLinks.add(name);
      if (hasInvitersKey(link)) {
        Optional<LinkName> invited = tryAsInviter(link);
        invited.ifPresent(uriToStoreByLink::remove);
        invited.ifPresent(preferredLinks::add);
      }
    } else if (hasInvitersKey(link)) {
      // A removed machine can log in at the given address only with the invitation.
      explicitLinks.stream()
          .filter(text -> new StoredLink(text).address().equals(link.address()))
          .findFirst()
          .ifPresent(
              text -> tryAsInviter(link).ifPresent(invited -> uriToStoreByLink.put(invited, text)));
    }
  }

  private boolean hasInvitersKey(LinkSetting link) {
    return link instanceof MqttLinkSetting mqtt
        && mqtt.security() instanceof Security.Pinned key
        && key.pin().startsWith(pin);
  }

  /**
   * Adds a link that logs in with the invitation if the given link may lead to the inviting node's
   * broker, perhaps under another host name. Only the key identifies that broker, and only the
   * invitation grants access.
   */
  private Optional<LinkName> tryAsInviter(LinkSetting link) {
    if (pin.isEmpty() || !(link instanceof MqttLinkSetting mqtt) || mqtt.userName().isPresent()) {
      return Optional.empty();
    }
    HostPort address = mqtt.brokers().getFirst();
    boolean possible =
        (hasInvitersKey(link) || mqtt.security().equals(new Security.Trusted(Optional.empty())))
            && link.address().equals("mqtts://" + address.text());
    return possible ? Optional.of(addInviter(address).name()) : Optional.empty();
  }

  private Link addInviter(HostPort address) {
    LinkName name = unusedName(INVITER_LINK_NAME);
    MqttLinkSetting setting =
        new MqttLinkSetting(
            name,
            List.of(address),
            Optional.empty(),
            new Security.Pinned(pin),
            new MqttLinkSetting.Login(Optional.empty(), Optional.empty(), true, Optional.empty()),
            "",
            Optional.empty(),
            !preferredLinks.isEmpty() || firstMeteredLink().isPresent()
                ? Optional.of(Tariff.OPEN)
                : Optional.empty(),
            true);
    Link link = inviterLinkFactory.apply(setting);
    add(name, setting, link);
    uriToStoreByLink.put(name, setting.address());
    inviterLinks.add(name);
    inviterAddresses.add(address);
    return link;
  }

  /**
   * Returns further links to the inviting node's broker, if it is announced at addresses that are
   * not in the invitation code.
   *
   * @param node the local node, whose broker discovery is reused if it is running
   */
  List<Link> discoverLinks(AgentNode node) {
    List<Link> more = new ArrayList<>();
    if (!pin.isEmpty() && node.settings().mdns()) {
      List<HostPort> found =
          node.nearbyBrokers()
              .map(nearby -> nearby.addressesOf(pin))
              .orElseGet(this::discoverBrokers);
      for (HostPort address : found) {
        if (!inviterAddresses.contains(address)
            && inviterAddresses.size() < INVITER_ADDRESSES_MAX) {
          more.add(addInviter(address));
        }
      }
    }
    return more;
  }

  /** Discovers brokers through mDNS. Needed only if no running agent already does so. */
  private List<HostPort> discoverBrokers() {
    if (discovery.isEmpty()) {
      discovery = Optional.of(new Mdns(self, (claim, port) -> claim.pin().startsWith(pin)));
    }
    discovery.get().refresh(Optional.empty());
    return NearbyBrokers.addressesOf(pin, discovery.get().discoveredBrokers());
  }

  /** Refuses a setting that conflicts with the swarm's: the configuration would override it. */
  static void requireCompatible(String key, String configured, String defaultValue, String required)
      throws AgentException {
    if (!configured.equals(defaultValue) && !configured.equals(required)) {
      throw new AgentException(
          Exit.CONFIG,
          "the swarm uses %s %s, but this machine is configured for %s"
              .formatted(key, required, configured),
          "set \"%s: %s\" in its configuration and restart the agent".formatted(key, required));
    }
  }

  private LinkName unusedName(String proposal) {
    return LinkName.unused(proposal, links::containsKey);
  }

  /** Removes the data that the join attempt left on the links. They must have been stopped. */
  void cleanUp() {
    cleanups.forEach(Runnable::run);
    discovery.ifPresent(Mdns::close);
  }

  List<Link> links() {
    return List.copyOf(links.values());
  }

  /** Returns whether a link logs in without the invitation or the swarm's key. */
  boolean usesExternalLogin(Link link) {
    return externalLinks.contains(link);
  }

  /**
   * Returns the metered links from the command line or configuration. If one of them works, no
   * other link is needed.
   */
  Set<LinkName> preferredLinks() {
    return Set.copyOf(preferredLinks);
  }

  /** Returns the address of a link. */
  String addressOf(LinkName link) {
    return addressByLink.get(link);
  }

  /**
   * Returns the URI of the link that received the answer; empty if the machine already had that
   * link.
   */
  Optional<String> newLinkUri(LinkName answered) {
    return Optional.ofNullable(uriToStoreByLink.get(answered));
  }

  /**
   * Returns the selector for the links to store after joining.
   *
   * @param states the current link states
   * @param reachedLinks the links whose server has answered earlier
   */
  LinkRetention linkRetention(
      Map<LinkName, LinkStatus> states, Set<LinkName> reachedLinks, boolean member) {
    Map<String, LinkStatus> byAddress = new HashMap<>();
    Set<String> reached = new HashSet<>(pinnedAddresses);
    states.forEach((name, state) -> {
      byAddress.merge(addressByLink.get(name), state, this::moreInformative);
      if (inviterLinks.contains(name) && (isUp(state) || reachedLinks.contains(name))) {
        reached.add(addressByLink.get(name));
      }
    });
    List<String> offered =
        uriToStoreByLink.values().stream().filter(text -> !explicitLinks.contains(text)).toList();
    return new LinkRetention(
        member, explicitLinks, offered, configuredAddresses, byAddress, reached);
  }

  /** Returns the more informative state of two links to the same address. */
  private LinkStatus moreInformative(LinkStatus one, LinkStatus other) {
    for (LinkStatus.State state : List.of(LinkStatus.State.UP, LinkStatus.State.CONNECTING)) {
      if (one.state() == state || other.state() == state) {
        return one.state() == state ? one : other;
      }
    }
    return inviterLinks.contains(one.name()) ? other : one;
  }
}
