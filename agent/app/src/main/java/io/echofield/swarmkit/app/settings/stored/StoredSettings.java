package io.echofield.swarmkit.app.settings.stored;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.links.BrokerSelection;
import io.echofield.swarmkit.app.settings.links.LinkDraft;
import io.echofield.swarmkit.app.settings.links.LinkNames;
import io.echofield.swarmkit.app.settings.links.LinkTexts;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.CopiedContent;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.security.SecondCopy;
import io.echofield.swarmkit.setting.ValueReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings that {@code swarm create}, {@code join} and {@code sync inbox} keep in the data
 * folder for the next start: {@code fleet.yaml}, 0600. They add to the configuration.
 *
 * @param name the name that the swarm assigned to this node; empty to use the configured one
 * @param topicRoot the closed swarm's topic root; empty to use the configured one
 * @param cell the swarm's cell; empty to use the configured one
 * @param broker where the node's own broker listens for other machines, if it has one
 * @param links the links, in the syntax of {@code --link}
 * @param inboxes the absolute paths at which removable media are mounted
 */
public record StoredSettings(
    Optional<NodeId> name,
    Optional<String> topicRoot,
    Optional<String> cell,
    Optional<HostPort> broker,
    List<String> links,
    List<String> inboxes) {
  public static final StoredSettings NONE =
      new StoredSettings(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          List.of());

  private static final int FILE_BYTES_MAX = 65_536;
  private static final String NAME = "node_id";
  private static final String TOPIC_ROOT = "topic_root";
  private static final String CELL = "cell";
  private static final String BROKER = "broker";
  private static final String LINKS = "links";
  private static final String INBOXES = "inboxes";
  private static final String FILE_HEADER =
      """
      # Written by `echofield swarm create`, `join` and `sync inbox`, in addition to the configuration.
      # Use `echofield link remove` instead of editing this file.
      """;

  public StoredSettings {
    links = List.copyOf(links);
    inboxes = List.copyOf(inboxes);
  }

  /**
   * Reads the settings stored in a data folder; {@link #NONE} if there is no such file.
   *
   * @throws AgentException if the file cannot be read or parsed
   */
  public static StoredSettings read(NodeFolders folders) throws AgentException {
    Path file = folders.storedSettings();
    if (Files.notExists(file)) {
      return NONE;
    }
    Faults faults = new Faults();
    Optional<Yaml.Mapping> mapping;
    try {
      Optional<Bytes> copy = SecondCopy.readIfDamaged(file, CopiedContent.SETTINGS);
      String text =
          copy.isPresent()
              ? FileText.read(copy.get().toArray())
              : FileText.read(file, FILE_BYTES_MAX, LinkOption.NOFOLLOW_LINKS);
      mapping = YamlReader.read(file.toString(), text, faults);
    } catch (FileText.NoTextException e) {
      throw new AgentException(Exit.CONFIG, e.describe(file), "correct the file, or delete it", e);
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot read " + file + ": " + FileErrors.of(e),
          "check its owner",
          e);
    }
    StoredSettings stored = mapping.map(root -> read(new Section("", root, faults))).orElse(NONE);
    if (!faults.isEmpty()) {
      throw new AgentException(
          Exit.CONFIG, faults.inOrder().getFirst().line(), "correct the file, or delete it");
    }
    return stored;
  }

  private static StoredSettings read(Section root) {
    Optional<NodeId> name = root.parse(NAME, ValueReader::nodeId);
    Optional<String> topicRoot =
        root.parse(TOPIC_ROOT, text -> ValueReader.topicLevel(text, Bounds.TOPIC_ROOT_CHARACTERS));
    Optional<String> cell =
        root.parse(CELL, text -> ValueReader.topicLevel(text, Bounds.CELL_CHARACTERS));
    Optional<HostPort> broker = root.parse(BROKER, HostPort::parse);
    List<String> links = readStrings(root, LINKS);
    List<String> inboxes = readStrings(root, INBOXES);
    root.finish();
    return new StoredSettings(name, topicRoot, cell, broker, links, inboxes);
  }

  private static List<String> readStrings(Section root, String key) {
    List<String> texts = new ArrayList<>();
    for (Yaml each : root.items(key, Bounds.LINKS_MAX).map(SourcedValue::value).orElse(List.of())) {
      root.value(key, each, ValueReader::nonBlank).ifPresent(text -> texts.add(text.value()));
    }
    return texts;
  }

  /**
   * Finds the data folder of the node with this name. A folder keeps the node's original name, so
   * sibling folders are searched too.
   *
   * @param folder the default folder for a node of this name
   */
  public static Path folderOf(NodeId name, Path folder) {
    if (Files.exists(folder)) {
      return folder;
    }
    try {
      return FolderListing.orEmpty(folder.getParent()).stream()
          .filter(other -> nameIn(other).equals(Optional.of(name)))
          .findFirst()
          .orElse(folder);
    } catch (IOException e) {
      return folder; // The error is reported when the folder is opened.
    }
  }

  private static Optional<NodeId> nameIn(Path folder) {
    try {
      return read(new NodeFolders(folder)).name();
    } catch (AgentException e) {
      return Optional.empty();
    }
  }

  /**
   * Replaces the file.
   *
   * @throws AgentException if the file cannot be written
   */
  public void write(NodeFolders folders) throws AgentException {
    StringBuilder text = new StringBuilder(FILE_HEADER);
    write(text, NAME, name.map(NodeId::text));
    write(text, TOPIC_ROOT, topicRoot);
    write(text, CELL, cell);
    write(text, BROKER, broker.map(HostPort::text));
    write(text, LINKS, links);
    write(text, INBOXES, inboxes);
    text.append(CopiedContent.LAST_LINE);
    try {
      Path file = folders.storedSettings();
      SecondCopy.update(file, () -> PrivateText.write(file, text.toString()));
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot write " + folders.storedSettings() + ": " + FileErrors.of(e),
          "check its owner and the free space",
          e);
    }
  }

  private static void write(StringBuilder text, String key, Optional<String> value) {
    value.ifPresent(one -> text.append(key + ": " + Texts.yamlQuoted(one) + "\n"));
  }

  private static void write(StringBuilder text, String key, List<String> values) {
    if (!values.isEmpty()) {
      text.append(key).append(":\n");
      values.forEach(value -> text.append("  - ").append(Texts.yamlQuoted(value)).append('\n'));
    }
  }

  public StoredSettings withBroker(HostPort address) {
    return new StoredSettings(name, topicRoot, cell, Optional.of(address), links, inboxes);
  }

  /** Whether a link leads to a broker that only these settings start, not the configuration. */
  public boolean leadsToStoredBroker(Settings configured, String link) {
    return link.equals(OwnLinks.LOCAL.text())
        && broker.isPresent()
        && !configured.broker().enabled();
  }

  /** Returns a copy without the broker that {@code swarm create} opened to other machines. */
  public StoredSettings withoutBroker() {
    return new StoredSettings(name, topicRoot, cell, Optional.empty(), links, inboxes);
  }

  public StoredSettings withTopics(String root, String region) {
    return new StoredSettings(name, Optional.of(root), Optional.of(region), broker, links, inboxes);
  }

  public StoredSettings withName(NodeId node) {
    return new StoredSettings(Optional.of(node), topicRoot, cell, broker, links, inboxes);
  }

  /** Returns a copy with exactly the given links. */
  public StoredSettings withOnlyLinks(List<String> all) {
    return new StoredSettings(name, topicRoot, cell, broker, all, inboxes);
  }

  /**
   * Returns a copy with the given links added. A link that {@linkplain StoredLink#replaces
   * replaces} an earlier one inherits its name and {@code metered} option, unless it has its own.
   */
  public StoredSettings withLinks(List<String> more) {
    List<String> all = new ArrayList<>();
    List<String> added = new ArrayList<>(more);
    for (String text : links) {
      StoredLink earlier = new StoredLink(text);
      Optional<StoredLink> newer =
          more.stream().map(StoredLink::new).filter(one -> one.replaces(earlier)).findFirst();
      if (newer.isEmpty()) {
        all.add(text);
      } else if (added.remove(newer.get().text())) {
        all.add(newer.get().inPlaceOf(earlier).text());
      }
    }
    all.addAll(added);
    return withOnlyLinks(all);
  }

  /**
   * Returns a copy in which each link states its current name, so that names stay stable when links
   * are added or removed.
   *
   * @param configured the node's settings without the stored ones
   * @throws AgentException if a stored link is invalid
   */
  public StoredSettings withNames(Settings configured) throws AgentException {
    Map<String, LinkName> names = new TreeMap<>();
    applyTo(configured).links().forEach(link -> names.put(link.address(), link.name()));
    List<String> all = new ArrayList<>();
    for (String text : links) {
      StoredLink link = new StoredLink(text);
      LinkName now = names.get(link.address());
      all.add(now == null ? text : link.withName(now).text());
    }
    return withOnlyLinks(all);
  }

  /** Returns a copy with one link replaced by another. */
  public StoredSettings withLinkReplaced(String link, String replacement) {
    List<String> all = links.stream().map(text -> text.equals(link) ? replacement : text).toList();
    return withOnlyLinks(all);
  }

  /** Returns a copy with an additional inbox folder for removable media. */
  public StoredSettings withInbox(Path inboxPath) {
    List<String> all = new ArrayList<>(inboxes);
    if (!all.contains(inboxPath.toString())) {
      all.add(inboxPath.toString());
    }
    return new StoredSettings(name, topicRoot, cell, broker, links, all);
  }

  /**
   * Returns the inbox folders by link name.
   *
   * @param settings the effective settings, whose link names are already taken
   */
  public SortedMap<LinkName, Path> inboxes(Settings settings) {
    SortedMap<LinkName, Path> named = new TreeMap<>();
    List<LinkName> taken = LinkNames.all(settings);
    for (String inboxPath : inboxes) {
      Path folder = Path.of(inboxPath);
      String wanted = NodeId.nearest(String.valueOf(folder.getFileName())).text();
      named.put(
          LinkName.unused(wanted, name -> taken.contains(name) || named.containsKey(name)), folder);
    }
    return named;
  }

  /**
   * Returns a copy without the named link or inbox.
   *
   * @param configured the node's settings without the stored ones
   * @param link the name that {@code link list} shows
   * @throws AgentException if no stored link or inbox has this name
   */
  public StoredSettings withoutLink(Settings configured, String link) throws AgentException {
    Settings now = applyTo(configured);
    for (Map.Entry<LinkName, Path> inbox : inboxes(now).entrySet()) {
      if (inbox.getKey().text().equals(link)) {
        List<String> others = new ArrayList<>(inboxes);
        others.remove(inbox.getValue().toString());
        return new StoredSettings(name, topicRoot, cell, broker, links, others);
      }
    }
    Optional<LinkSetting> target =
        now.links().stream().filter(l -> l.name().text().equals(link)).findFirst();
    if (target.isEmpty() && link.startsWith(BrokerSelection.PREFIX)) {
      throw new AgentException(
          Exit.USAGE,
          "the node finds the link %s automatically while that broker is nearby".formatted(link),
          "write \"discovery: {mdns: false}\" in the configuration");
    }
    if (target.isEmpty() && link.matches("shared-[0-9]+")) {
      throw new AgentException(
          Exit.USAGE,
          "an operator has shared the address of the link " + link,
          "on an operator: echofield link share --stop; or write \"keep: [links]\" in the configuration");
    }
    if (target.isEmpty() && link.matches("nearby(-[0-9]+)?")) {
      throw new AgentException(
          Exit.USAGE,
          "the node has the link %s as long as it or a neighbour is cut off".formatted(link),
          "sudo echofield config accept --remove nearby");
    }
    if (target.isEmpty() && link.equals(OwnLinks.LOCAL.text()) && now.broker().enabled()) {
      throw new AgentException(
          Exit.USAGE,
          "the link %s leads to this node's own broker, and stays as long as that runs"
              .formatted(link),
          leadsToStoredBroker(configured, link)
              ? "to close that broker, which disconnects the members that use it:"
                  + " echofield link remove local --yes"
              : "to remove it, disable the broker; echofield config show lists where it is set");
    }
    if (target.isEmpty()) {
      throw new AgentException(Exit.USAGE, "there is no link " + link, "see: echofield link list");
    }
    Origin origin = Origin.flag("--link");
    List<String> rest = new ArrayList<>();
    for (String text : withNames(configured).links) {
      LinkSetting each =
          parseLink(text, origin, configured.dataDir()).factory().apply(OwnLinks.LOCAL);
      if (!each.address().equals(target.get().address())) {
        rest.add(text);
      }
    }
    if (rest.size() == links.size()) {
      throw new AgentException(
          Exit.USAGE,
          "the link %s comes from the configuration, not from an invitation".formatted(link),
          "delete it there; echofield config show lists where it is set");
    }
    return withOnlyLinks(rest);
  }

  /**
   * Merges the stored settings into the configured ones. Links with the same address appear once,
   * and a configured broker or topic root wins. The stored node name, which the swarm knows,
   * overrides the configured one.
   *
   * @throws AgentException if a stored link is invalid
   */
  public Settings applyTo(Settings configured) throws AgentException {
    if (equals(NONE)) {
      return configured;
    }
    BrokerSetting own = configured.broker();
    BrokerSetting brokerNow = broker.map(own::openTo).orElse(own);
    boolean isDefaultRoot = configured.topicRoot().equals(Settings.TOPIC_ROOT_DEFAULT);
    boolean isDefaultCell = configured.cell().equals(Settings.CELL_DEFAULT);
    return configured.with(
        name.orElse(configured.nodeId()),
        isDefaultRoot ? topicRoot.orElse(configured.topicRoot()) : configured.topicRoot(),
        isDefaultCell ? cell.orElse(configured.cell()) : configured.cell(),
        brokerNow,
        links(configured));
  }

  /**
   * Returns the effective settings by key, for display.
   *
   * @param chosen the effective settings of the configuration alone
   * @throws AgentException if a stored link is invalid
   */
  public Map<String, EffectiveSetting> effectiveSettings(
      Settings configured, Map<String, EffectiveSetting> chosen) throws AgentException {
    Origin origin = Origin.file(new NodeFolders(configured.dataDir()).storedSettings().toString());
    Settings now = applyTo(configured);
    Map<String, EffectiveSetting> all = new LinkedHashMap<>(chosen);
    name.ifPresent(node -> all.put("node_id", new EffectiveSetting(node.text(), origin)));
    if (!now.topicRoot().equals(configured.topicRoot())) {
      all.put("topic_root", new EffectiveSetting(now.topicRoot(), origin));
    }
    if (!now.cell().equals(configured.cell())) {
      all.put("cell", new EffectiveSetting(now.cell(), origin));
    }
    if (!now.broker().equals(configured.broker())) {
      all.put(
          "broker", new EffectiveSetting("for members on " + broker.orElseThrow().text(), origin));
    }
    for (LinkSetting link : now.links()) {
      if (!configured.links().contains(link)) {
        all.put(
            "links." + link.name(),
            new EffectiveSetting(
                link.address()
                    + link.tariff().map(tariff -> " metered: " + tariff.text()).orElse(""),
                origin));
      }
    }
    inboxes(now)
        .forEach((link, inboxPath) ->
            all.put("inboxes." + link, new EffectiveSetting(inboxPath.toString(), origin)));
    return all;
  }

  private List<LinkSetting> links(Settings configured) throws AgentException {
    List<LinkDraft> drafts = new ArrayList<>();
    Origin origin = Origin.file(new NodeFolders(configured.dataDir()).storedSettings().toString());
    Set<String> addresses = new TreeSet<>();
    for (LinkSetting link : configured.links()) {
      addresses.add(link.address());
      drafts.add(new LinkDraft(origin, "", Optional.of(link.name()), "", name -> link));
    }
    for (String text : links) {
      LinkDraft draft = parseLink(text, origin, configured.dataDir()).renamable();
      // If several links have the same address, only the first is used; configured links come
      // first.
      if (addresses.add(draft.factory().apply(OwnLinks.LOCAL).address())) {
        drafts.add(draft);
      }
    }
    Faults faults = new Faults();
    List<LinkSetting> all =
        LinkDraft.assignNames(drafts, faults).stream().map(SourcedValue::value).toList();
    if (!faults.isEmpty()) {
      throw new AgentException(Exit.CONFIG, faults.inOrder().getFirst().line(), "delete the line");
    }
    return all;
  }

  /**
   * Parses one link in the syntax of {@code --link}.
   *
   * @throws AgentException if the text is not a valid link
   */
  public static LinkDraft parseLink(String text, Origin origin, Path base) throws AgentException {
    return Decoding.orThrow(
        LinkTexts.uri(text, origin, base, base),
        reason -> new AgentException(Exit.CONFIG, origin.text() + ": a link " + reason, ""));
  }
}
