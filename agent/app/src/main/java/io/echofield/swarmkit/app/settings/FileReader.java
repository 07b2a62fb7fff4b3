package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.settings.checks.ChecksReader;
import io.echofield.swarmkit.app.settings.links.LinkListReader;
import io.echofield.swarmkit.app.settings.rules.RemediationReader;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.StructuredReader;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the settings of a configuration file. */
final class FileReader {
  private static final Pattern LABEL = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,31}");

  private final Section root;
  private final Path base;
  private final Path home;
  private final Faults faults;
  private final Layer layer = new Layer();
  private final Map<String, Optional<Section>> sections = new LinkedHashMap<>();

  private FileReader(Section root, Path base, Path home, Faults faults) {
    this.root = root;
    sections.put("", Optional.of(root));
    this.base = base;
    this.home = home;
    this.faults = faults;
  }

  /**
   * Returns the settings in a parsed file.
   *
   * @param base the directory against which relative paths are resolved
   */
  static Layer read(Yaml.Mapping file, Path base, Path home, Faults faults) {
    FileReader reader = new FileReader(new Section("", file, faults), base, home, faults);
    reader.read();
    return reader.layer;
  }

  /** Reads a {@link ConsentFile}, which has only a few of the keys. */
  static Layer readConsent(Yaml.Mapping file, Faults faults) {
    Path none = Path.of("/");
    FileReader reader = new FileReader(new Section("", file, faults), none, none, faults);
    reader.readValue(SettingKey.ACCEPT_ORDERS);
    reader.readValue(SettingKey.ACCEPT_SCRIPTS);
    reader.readValue(SettingKey.ACCEPT_NEARBY);
    reader.readValue(SettingKey.ACCEPT_DRIVES);
    reader.readValue(SettingKey.ACCEPT_CARRY);
    reader.readAcceptedLists();
    reader.readLabels();
    reader.finish();
    return reader.layer;
  }

  private void read() {
    SettingKey.values().forEach(this::readValue);
    readAcceptedLists();
    readLabels();
    readPeers();
    ProxyReader.readNoProxy(root, layer);
    LinkListReader.read(root, base, home, faults)
        .ifPresent(links -> layer.put(SettingKey.LINKS, Optional.of(links)));
    section("health")
        .flatMap(health -> health.section("checks"))
        .ifPresent(checks -> ChecksReader.read(checks, layer, this::path));
    section("health").ifPresent(health -> ChecksReader.readNamedReadings(health, layer));
    section("remediation")
        .ifPresent(remediation -> RemediationReader.read(remediation, this::path, layer));
    section("notices").ifPresent(notices -> AlertSettingReader.read(notices, this::path, layer));
    for (SettingKey.Items<?> key : SettingKey.structured()) {
      sectionOf(key).ifPresent(section -> StructuredReader.read(section, key, layer));
    }
    KeepReader.read(root, layer);
    rejectUnsupportedKeys();
    finish();
  }

  private void finish() {
    sections.values().forEach(section -> section.ifPresent(Section::finish));
  }

  private void readAcceptedLists() {
    for (Consent.ListKind kind : Consent.ListKind.values()) {
      layer.put(
          kind.key(),
          section("accept")
              .flatMap(accept -> accept.valueList(kind.word(), Consent.ITEMS_MAX, kind::read)));
    }
  }

  private <T> void readValue(SettingKey.Value<T> setting) {
    String key = setting.name().substring(setting.name().lastIndexOf('.') + 1);
    sectionOf(setting)
        .flatMap(section -> section.value(key, text -> setting.read(text, this::path)))
        .ifPresent(given -> layer.put(setting, given.value(), given.origin()));
  }

  private Optional<Section> sectionOf(SettingKey<?> key) {
    return section(key.name().substring(0, Math.max(0, key.name().lastIndexOf('.'))));
  }

  /** Returns the cached top-level section with this name. The empty name stands for the root. */
  private Optional<Section> section(String name) {
    return sections.computeIfAbsent(name, root::section);
  }

  private void rejectUnsupportedKeys() {
    section("broker")
        .ifPresent(broker -> {
          broker.rejectUnless("websocket_port", "0");
          broker.rejectUnsupported("tls");
        });
    section("discovery").ifPresent(discovery -> discovery.rejectUnless("any_broker", "false"));
  }

  private void readLabels() {
    Optional<Section> section = root.section("labels");
    if (section.isEmpty()) {
      return;
    }
    SortedMap<String, SourcedValue<String>> labels = new TreeMap<>();
    for (Yaml.Entry entry : section.get().entries()) {
      if (!LABEL.matcher(entry.key()).matches()) {
        faults.add(
            entry.at(),
            "labels: a name must match "
                + LABEL
                + ", not "
                + Wording.quote(entry.key())
                + "; rename it");
      } else {
        section
            .get()
            .value("labels." + entry.key(), entry.value(), FileReader::label)
            .ifPresent(label -> labels.put(entry.key(), label));
      }
    }
    if (labels.size() > Bounds.LABELS_MAX) {
      faults.add(
          section.get().origin(),
          "labels: more than " + Bounds.LABELS_MAX + " labels; remove some");
    }
    layer.put(SettingKey.LABELS, labels, section.get().origin());
  }

  static boolean isLabel(String name, String value) {
    return LABEL.matcher(name).matches() && label(value) instanceof Decoded.Accepted<String>;
  }

  private static Decoded<String> label(String text) {
    boolean legal =
        !text.isEmpty()
            && text.length() <= Bounds.LABEL_CHARACTERS_MAX
            && text.chars().noneMatch(Character::isISOControl);
    return legal
        ? new Decoded.Accepted<>(text)
        : new Decoded.Rejected<>(
            "must be 1 to " + Bounds.LABEL_CHARACTERS_MAX + " characters in one line; shorten it");
  }

  /** Reads {@code peers}, which is either a list or one string separated by spaces or commas. */
  private void readPeers() {
    Optional<Yaml.Entry> entry = root.entry("peers");
    if (entry.isEmpty()) {
      return;
    }
    List<NodeId> peers = new ArrayList<>();
    if (entry.get().value() instanceof Yaml.Items) {
      SourcedValue<List<Yaml>> items = root.items("peers", Bounds.PEERS_MAX).orElseThrow();
      for (Yaml item : items.value()) {
        root.value("peers", item, ValueReader::nodeId).ifPresent(peer -> peers.add(peer.value()));
      }
    } else {
      root.value("peers", ValueReader::nodeIds).ifPresent(several -> peers.addAll(several.value()));
    }
    layer.put(SettingKey.PEERS, peers, entry.get().value().at());
  }

  private Decoded<Path> path(String text) {
    return PathText.read(text, base, home);
  }
}
