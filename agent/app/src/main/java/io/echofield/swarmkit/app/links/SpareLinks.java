package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.LinkSetting;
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
  private final KnownAddresses known;

  /** The node's configured links, by address. */
  private final Map<String, LinkSetting> own = new TreeMap<>();

  private final Map<String, LinkName> dialled = new TreeMap<>();

  /** The addresses of the configured links that are suspended. */
  private final Set<String> suspended = new TreeSet<>();

  SpareLinks(
      Settings settings,
      NodeDriver driver,
      LinkModule links,
      DataUseSource dataUse,
      KnownAddresses known) {
    this.known = known;
    this.settings = settings;
    this.driver = driver;
    this.links = links;
    this.dataUse = dataUse;
    this.contact = new Contact(Contact.configured(settings));
    settings.links().forEach(link -> own.put(link.address(), link));
  }

  /**
   * Returns the addresses to dial: the listed ones and the kept ones, without those of removed
   * members.
   */
  List<String> choose(List<String> listed) {
    return driver.query(node -> choose(node, listed)).join();
  }

  private List<String> choose(SwarmNode node, List<String> listed) {
    Function<String, Optional<Member>> removed =
        url -> known.removedOwner(new StoredLink(url), node.roster());
    List<String> valid = listed.stream().filter(url -> removed.apply(url).isEmpty()).toList();
    List<String> connected =
        dialled.keySet().stream().filter(url -> isUp(node, dialled.get(url))).toList();
    known.update(
        valid,
        connected,
        connected.stream().filter(url -> hasContact(node, dialled.get(url)::equals)).toList());
    // Keep a removed base's address: its key passes to its successor, whose answer may not have
    // arrived yet.
    known.drop(
        url -> isOwn(url) || removed.apply(url).filter(owner -> !owner.hasAuthority()).isPresent());
    return Stream.concat(valid.stream(), known.kept().stream()).distinct().toList();
  }

  private static boolean isUp(SwarmNode node, LinkName name) {
    return node.links().stream().anyMatch(link -> link.up() && link.name().equals(name));
  }

  private static boolean hasContact(SwarmNode node, Predicate<LinkName> over) {
    Contact through = new Contact(over);
    return Contact.wanted(node).anyMatch(member -> through.reaches(node, member));
  }

  /**
   * Stops each stored link to a removed member while it is down and not needed. It stays stored,
   * because a new base may take over its address.
   *
   * @param ownPins the pins of the keys that this node serves
   * @return whether any link leads to a removed member; if so, call again in a few seconds
   */
  boolean suspendUnneeded(List<String> ownPins) throws AgentException {
    List<LinkSetting> orphans =
        driver
            .query(
                node ->
                    own.values().stream()
                        .filter(link -> leadsToRemoved(node, link, ownPins))
                        .toList())
            .join();
    for (LinkSetting link : own.values()) {
      boolean unneeded =
          orphans.contains(link) && driver.query(node -> isUnneeded(node, link)).join();
      if (!unneeded && suspended.remove(link.address())) {
        driver.addLink(links.link(link), true);
      } else if (unneeded && !suspended.contains(link.address()) && isStored(link)) {
        LOG.info("link={} state=suspended reason=\"its member was removed\"", link.name());
        suspended.add(link.address());
        end(link.name());
      }
    }
    return !orphans.isEmpty();
  }

  private boolean leadsToRemoved(SwarmNode node, LinkSetting link, List<String> ownPins) {
    List<String> removed = removedNames(node);
    return !removed.isEmpty()
        && pinOf(link)
            .filter(
                pin ->
                    removed.contains(link.name().text())
                        || ownPins.contains(pin)
                        || node.roster().revoked().keySet().stream()
                            .anyMatch(member -> known.pinsOf(member).contains(pin)))
            .isPresent();
  }

  private boolean isUnneeded(SwarmNode node, LinkSetting link) {
    boolean isBase = node.roster().base().map(Member::author).equals(Optional.of(node.self()));
    boolean savesMoney = metered().isPresent() && link.tariff().isEmpty();
    Predicate<LinkName> lasting = Contact.configured(settings).or(OwnLinks::isShared);
    return !isUp(node, link.name())
        && (isBase || (!savesMoney && hasContact(node, lasting.and(name -> isUp(node, name)))));
  }

  private boolean isStored(LinkSetting link) throws AgentException {
    return StoredSettings.read(new NodeFolders(settings.dataDir())).links().stream()
        .anyMatch(text -> new StoredLink(text).place().equals(link.address()));
  }

  /**
   * Opens and closes the links to shared addresses. Call this every few seconds while such
   * addresses exist.
   */
  void look(List<String> urls, List<String> replacing) throws AgentException {
    long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    boolean cutOff =
        driver
            .query(
                node -> {
                  contact.update(node, now);
                  return contact.isCutOff();
                })
            .join();
    List<String> wanted = urls.stream().filter(url -> cutOff && !isOwn(url)).toList();
    for (String url : List.copyOf(dialled.keySet())) {
      if (!wanted.contains(url)) {
        end(dialled.remove(url));
      }
    }
    for (String url : wanted) {
      if (!dialled.containsKey(url)) {
        dial(url);
      } else if (replacing.contains(url)
          && driver.query(node -> hearsOperator(node, dialled.get(url))).join()) {
        replaceBy(url);
      }
      metered()
          .flatMap(link -> dataUse.usageOf(link.name()))
          .ifPresent(use -> driver.slow(dialled.get(url), use.slower()));
    }
  }

  /**
   * Returns whether a configured link already covers this URL. A different key at the same address
   * means a different machine, such as a new base.
   */
  private boolean isOwn(String url) {
    LinkSetting same = own.get(new StoredLink(url).place());
    return same != null && pinOf(same).map(pin -> url.endsWith("=" + pin)).orElse(true);
  }

  static Optional<String> pinOf(LinkSetting link) {
    return link.<Optional<Bytes>>fold(
            mqtt -> LinkModule.pin(mqtt.security()),
            drop -> Optional.empty(),
            http -> LinkModule.pin(http.security()),
            radio -> Optional.empty())
        .map(Bytes::base64Url);
  }

  private Optional<LinkSetting> metered() {
    return settings.links().stream()
        .filter(link -> link.tariff().isPresent())
        .min(Comparator.comparing(LinkSetting::name));
  }

  private void dial(String url) throws AgentException {
    LinkName name =
        IntStream.iterate(1, number -> number + 1)
            .mapToObj(OwnLinks::shared)
            .filter(free -> !dialled.containsValue(free) && !LinkNames.all(settings).contains(free))
            .findFirst()
            .orElseThrow();
    LinkSetting setting = links.setting(metered().isPresent() ? url + "&metered=true" : url, name);
    LOG.info("link={} shared={}", name, setting.address());
    driver.addLink(links.shared(setting), true);
    dialled.put(url, name);
  }

  private static boolean hearsOperator(SwarmNode node, LinkName link) {
    return node.roster().members().stream()
        .anyMatch(
            member ->
                member.may(Capability.OPERATOR)
                    && node.hopTo(member.author(), link::equals).isPresent());
  }

  /**
   * Replaces a stored link with a working shared address, if that link has the same key or leads to
   * a removed member.
   */
  private void replaceBy(String url) throws AgentException {
    NodeFolders folders = new NodeFolders(settings.dataDir());
    StoredSettings stored = StoredSettings.read(folders);
    List<String> removed = driver.query(SpareLinks::removedNames).join();
    StoredLink next = new StoredLink(url);
    for (String text : stored.links()) {
      StoredLink earlier = new StoredLink(text);
      LinkSetting link = own.get(earlier.place());
      if (link != null && (next.replaces(earlier) || removed.contains(link.name().text()))) {
        LinkName name = link.name();
        String replacement = next.named(name).withTariffOf(earlier).text();
        LinkSetting setting = links.setting(replacement, name);
        stored.replacing(text, replacement).write(folders);
        LOG.info("link={} moved={}", name, setting.address());
        own.remove(earlier.place());
        own.put(setting.address(), setting);
        if (!suspended.remove(earlier.place())) {
          end(name);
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

  private void end(LinkName link) {
    links.forget(link);
    driver.removeLink(link).join();
  }
}
