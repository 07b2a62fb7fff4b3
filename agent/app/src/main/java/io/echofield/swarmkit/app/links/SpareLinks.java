package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.DropLinkSetting;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MeshtasticLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.links.LinkNames;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to shared addresses while the node is cut off (S-6). The configured links keep retrying
 * meanwhile; a link to a removed member is itself treated as a fallback. Not thread-safe.
 */
final class SpareLinks {
  private static final Logger LOG = LoggerFactory.getLogger(SpareLinks.class);

  // Set at construction.
  private final Settings settings;
  private final NodeDriver driver;
  private final LinkModule links;
  private final DataUseSource dataUse;
  private final Contact contact;
  private final KnownAddresses knownAddresses;

  /** The node's configured links, by address. */
  private final Map<String, LinkSetting> configuredByAddress = new TreeMap<>();

  private final Map<String, LinkName> linkNameByUrl = new TreeMap<>();

  /** The addresses of the configured links that are suspended. */
  private final Set<String> suspendedAddresses = new TreeSet<>();

  SpareLinks(
      Settings settings,
      NodeDriver driver,
      LinkModule links,
      DataUseSource dataUse,
      KnownAddresses knownAddresses) {
    this.knownAddresses = knownAddresses;
    this.settings = settings;
    this.driver = driver;
    this.links = links;
    this.dataUse = dataUse;
    this.contact = new Contact(Contact.regularLinks(settings));
    settings.links().forEach(link -> configuredByAddress.put(link.address(), link));
  }

  /**
   * Returns the addresses to connect to: those currently shared or retained from earlier lists,
   * except those of removed members.
   */
  List<String> choose(List<String> listed) {
    return driver.query(node -> choose(node, listed)).join();
  }

  private List<String> choose(SwarmNode node, List<String> listed) {
    Function<String, Optional<Member>> removed =
        url -> knownAddresses.removedOwner(new StoredLink(url), node.roster());
    List<String> valid = listed.stream().filter(url -> removed.apply(url).isEmpty()).toList();
    List<String> connected =
        linkNameByUrl.keySet().stream().filter(url -> isUp(node, linkNameByUrl.get(url))).toList();
    knownAddresses.update(
        valid,
        connected,
        connected.stream()
            .filter(url -> hasContact(node, linkNameByUrl.get(url)::equals))
            .toList());
    // Keep a removed base's address: its key passes to its successor, whose answer may not have
    // arrived yet.
    knownAddresses.drop(url ->
        isConfigured(url) || removed.apply(url).filter(owner -> !owner.hasAuthority()).isPresent());
    return Stream.concat(valid.stream(), knownAddresses.keptUrls().stream()).distinct().toList();
  }

  private static boolean isUp(SwarmNode node, LinkName name) {
    return node.links().stream().anyMatch(link -> link.up() && link.name().equals(name));
  }

  private static boolean hasContact(SwarmNode node, Predicate<LinkName> linkFilter) {
    Contact linkContact = new Contact(linkFilter);
    return Contact.contactTargets(node).anyMatch(member -> linkContact.reaches(node, member));
  }

  /**
   * Suspends links to removed members that are down and not needed. The links stay stored, because
   * a new base may reuse the address.
   *
   * @param ownPins the pins of the keys that this node serves
   * @return whether any link leads to a removed member; if so, call again in a few seconds
   */
  boolean suspendUnneeded(List<String> ownPins) throws AgentException {
    List<LinkSetting> orphans =
        driver
            .query(node ->
                configuredByAddress.values().stream()
                    .filter(link -> leadsToRemoved(node, link, ownPins))
                    .toList())
            .join();
    for (LinkSetting link : configuredByAddress.values()) {
      boolean unneeded =
          orphans.contains(link) && driver.query(node -> isUnneeded(node, link)).join();
      if (!unneeded && suspendedAddresses.remove(link.address())) {
        driver.addLink(links.link(link), true);
      } else if (unneeded && !suspendedAddresses.contains(link.address()) && isStored(link)) {
        LOG.info("link={} state=suspended reason=\"its member was removed\"", link.name());
        suspendedAddresses.add(link.address());
        closeLink(link.name());
      }
    }
    return !orphans.isEmpty();
  }

  private boolean leadsToRemoved(SwarmNode node, LinkSetting link, List<String> ownPins) {
    List<String> removed = removedNames(node);
    return !removed.isEmpty()
        && pinOf(link)
            .filter(pin ->
                removed.contains(link.name().text())
                    || ownPins.contains(pin)
                    || node.roster().revoked().keySet().stream()
                        .anyMatch(member -> knownAddresses.pinsOf(member).contains(pin)))
            .isPresent();
  }

  private boolean isUnneeded(SwarmNode node, LinkSetting link) {
    boolean isBase = node.roster().base().map(Member::author).equals(Optional.of(node.self()));
    boolean savesMoney = firstMeteredLink().isPresent() && link.tariff().isEmpty();
    Predicate<LinkName> isPermanent = Contact.regularLinks(settings).or(OwnLinks::isShared);
    return !isUp(node, link.name())
        && (isBase || (!savesMoney && hasContact(node, isPermanent.and(name -> isUp(node, name)))));
  }

  private boolean isStored(LinkSetting link) throws AgentException {
    return StoredSettings.read(new NodeFolders(settings.dataDir())).links().stream()
        .anyMatch(text -> new StoredLink(text).address().equals(link.address()));
  }

  /**
   * Opens and closes the links to shared addresses. Call this every few seconds while such
   * addresses exist.
   */
  void updateLinks(List<String> urls, List<String> replacing) throws AgentException {
    long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    boolean cutOff =
        driver
            .query(node -> {
              contact.update(node, now);
              return contact.isCutOff();
            })
            .join();
    List<String> wanted = urls.stream().filter(url -> cutOff && !isConfigured(url)).toList();
    for (String url : List.copyOf(linkNameByUrl.keySet())) {
      if (!wanted.contains(url)) {
        closeLink(linkNameByUrl.remove(url));
      }
    }
    for (String url : wanted) {
      if (!linkNameByUrl.containsKey(url)) {
        dial(url);
      } else if (replacing.contains(url)
          && driver.query(node -> reachesOperator(node, linkNameByUrl.get(url))).join()) {
        replaceStoredLink(url);
      }
      firstMeteredLink()
          .flatMap(link -> dataUse.usageOf(link.name()))
          .ifPresent(use -> driver.throttleLink(linkNameByUrl.get(url), use.slowdownFactor()));
    }
  }

  /**
   * Returns whether a configured link already covers this URL. A different key at the same address
   * means a different machine, such as a new base.
   */
  private boolean isConfigured(String url) {
    LinkSetting same = configuredByAddress.get(new StoredLink(url).address());
    return same != null && pinOf(same).map(pin -> url.endsWith("=" + pin)).orElse(true);
  }

  static Optional<String> pinOf(LinkSetting link) {
    return switch (link) {
      case MqttLinkSetting mqtt -> LinkModule.pin(mqtt.security()).map(Bytes::base64Url);
      case HttpLinkSetting http -> LinkModule.pin(http.security()).map(Bytes::base64Url);
      case DropLinkSetting _, MeshtasticLinkSetting _ -> Optional.empty();
    };
  }

  private Optional<LinkSetting> firstMeteredLink() {
    return settings.links().stream()
        .filter(link -> link.tariff().isPresent())
        .min(Comparator.comparing(LinkSetting::name));
  }

  private void dial(String url) throws AgentException {
    LinkName name =
        IntStream.iterate(1, number -> number + 1)
            .mapToObj(OwnLinks::shared)
            .filter(free ->
                !linkNameByUrl.containsValue(free) && !LinkNames.all(settings).contains(free))
            .findFirst()
            .orElseThrow();
    LinkSetting setting =
        links.setting(firstMeteredLink().isPresent() ? url + "&metered=true" : url, name);
    LOG.info("link={} shared={}", name, setting.address());
    driver.addLink(links.sharedLink(setting), true);
    linkNameByUrl.put(url, name);
  }

  private static boolean reachesOperator(SwarmNode node, LinkName link) {
    return node.roster().members().stream()
        .anyMatch(member ->
            member.hasCapability(Capability.OPERATOR)
                && node.hopTo(member.author(), link::equals).isPresent());
  }

  /**
   * Replaces a stored link with a working shared address, if that link has the same key or leads to
   * a removed member.
   */
  private void replaceStoredLink(String url) throws AgentException {
    NodeFolders folders = new NodeFolders(settings.dataDir());
    StoredSettings stored = StoredSettings.read(folders);
    List<String> removed = driver.query(SpareLinks::removedNames).join();
    StoredLink next = new StoredLink(url);
    for (String text : stored.links()) {
      StoredLink earlier = new StoredLink(text);
      LinkSetting link = configuredByAddress.get(earlier.address());
      if (link != null && (next.replaces(earlier) || removed.contains(link.name().text()))) {
        LinkName name = link.name();
        String replacement = next.withName(name).withTariffOf(earlier).text();
        LinkSetting setting = links.setting(replacement, name);
        stored.withLinkReplaced(text, replacement).write(folders);
        LOG.info("link={} moved={}", name, setting.address());
        configuredByAddress.remove(earlier.address());
        configuredByAddress.put(setting.address(), setting);
        if (!suspendedAddresses.remove(earlier.address())) {
          closeLink(name);
        }
        driver.addLink(links.link(setting), true);
        return;
      }
    }
  }

  private static List<String> removedNames(SwarmNode node) {
    return node.roster().revoked().keySet().stream()
        .flatMap(author -> node.roster().formerMember(author).stream())
        .map(Member::name)
        .filter(name -> node.roster().members().stream().noneMatch(now -> now.name().equals(name)))
        .map(NodeId::text)
        .toList();
  }

  private void closeLink(LinkName link) {
    links.forget(link);
    driver.removeLink(link).join();
  }
}
