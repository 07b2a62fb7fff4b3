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
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dials shared addresses while the node is cut off (S-6). Its own links keep trying meanwhile, so a
 * wrong address strands nobody. One thread.
 */
final class SpareLinks {
  private static final Logger LOG = LoggerFactory.getLogger(SpareLinks.class);

  // fixed
  private final Settings settings;
  private final NodeDriver driver;
  private final LinkModule links;
  private final DataUseSource dataUse;
  private final Contact contact;

  /** The node's own links, by address. */
  private final Map<String, LinkSetting> own = new TreeMap<>();

  private final Map<String, LinkName> dialled = new TreeMap<>();

  SpareLinks(Settings settings, NodeDriver driver, LinkModule links, DataUseSource dataUse) {
    this.settings = settings;
    this.driver = driver;
    this.links = links;
    this.dataUse = dataUse;
    this.contact = new Contact(Contact.configured(settings));
    settings.links().forEach(link -> own.put(link.address(), link));
  }

  /** Begins and ends links; call every few seconds while there are addresses. */
  void look(List<String> urls, boolean replace) throws AgentException {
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
      } else if (replace && driver.query(node -> hearsOperator(node, dialled.get(url))).join()) {
        replaceBy(url);
      }
      metered()
          .flatMap(link -> dataUse.use(link.name()))
          .ifPresent(use -> driver.slow(dialled.get(url), use.slower()));
    }
  }

  /** Another key at the same address is another machine, such as a new base. */
  private boolean isOwn(String url) {
    LinkSetting same = own.get(new StoredLink(url).place());
    return same != null
        && same.fold(
                mqtt -> LinkModule.pin(mqtt.security()),
                drop -> Optional.<Bytes>empty(),
                http -> LinkModule.pin(http.security()))
            .map(pin -> url.endsWith("=" + pin.base64Url()))
            .orElse(true);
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

  /** Stores an address that works in place of the link to the same key, or to a removed member. */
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
        end(name);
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
