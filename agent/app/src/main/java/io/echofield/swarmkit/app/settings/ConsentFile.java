package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.CarrySetting;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.carry.van.CarryLimit;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.RootFiles;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.security.CopiedContent;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.security.SecondCopy;
import io.echofield.swarmkit.security.UnixPermissions;
import io.echofield.swarmkit.setting.Wording;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file in which {@code join} and {@code config accept} store consent and labels. It adds to the
 * configuration file, which no command rewrites.
 *
 * <p>The installed service's file is next to its configuration, and is ignored if anyone but root
 * can change it. Any other node has one in its data folder: such a node has no privileges beyond
 * those of its user, who owns that folder.
 *
 * @param rootOwned whether this is the root-owned file of the installed service
 */
public record ConsentFile(Path path, boolean rootOwned) {
  private static final String NAME = "accept.yaml";
  private static final List<SettingKey<Boolean>> FLAGS =
      List.of(
          SettingKey.ACCEPT_ORDERS,
          SettingKey.ACCEPT_SCRIPTS,
          SettingKey.ACCEPT_NEARBY,
          SettingKey.ACCEPT_DRIVES);

  /** The consent and labels stored in the file. */
  public record Content(Consent consent, SortedMap<String, String> labels) {
    public Content {
      labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /**
     * Returns a copy with these labels added, each written as {@code site=north}.
     *
     * @throws IllegalArgumentException if a label is invalid or there are too many; the message is
     *     meant for the user
     */
    public Content withLabels(List<String> given) {
      SortedMap<String, String> all = new TreeMap<>(labels);
      for (String label : given) {
        String[] parts = label.split("=", 2);
        if (parts.length < 2 || !FileReader.isLabel(parts[0], parts[1])) {
          throw new IllegalArgumentException(
              "a label is written like site=north, not " + Wording.quote(label));
        }
        all.put(parts[0], parts[1]);
      }
      if (all.size() > Bounds.LABELS_MAX) {
        throw new IllegalArgumentException("a node has at most " + Bounds.LABELS_MAX + " labels");
      }
      return new Content(consent, all);
    }
  }

  /** Returns the consent file of the installed service. */
  public static ConsentFile ofService() {
    return new ConsentFile(Path.of(Orders.FOLDER).resolveSibling(NAME), true);
  }

  /** Returns the consent file in the data folder of a node other than the installed service. */
  public static ConsentFile inDataDir(Path dataDir) {
    return new ConsentFile(dataDir.resolve(NAME), false);
  }

  /** Returns the consent file of the node with this configuration file and data folder. */
  public static ConsentFile of(Optional<Path> config, Path dataDir) {
    Path service = Path.of(Orders.FOLDER).resolveSibling("service.yaml");
    return config.map(Path::normalize).equals(Optional.of(service))
        ? ofService()
        : inDataDir(dataDir);
  }

  /** Reads the file, and adds a warning to {@code notices} for anything that is ignored. */
  public Content read(List<String> notices) {
    Layer stored = readLayer(notices);
    SortedMap<String, String> labels = new TreeMap<>();
    labels(stored).forEach((name, label) -> labels.put(name, label.value()));
    Predicate<String> flag =
        word ->
            FLAGS.stream()
                .anyMatch(key -> key.name().equals("accept." + word) && isTrue(stored, key));
    return new Content(
        Consent.of(flag, kind -> items(stored, kind)).plusCarry(CarrySetting.text(carry(stored))),
        labels);
  }

  /**
   * Merges this file into the settings of the configuration file. If both define a label or a size,
   * this file wins.
   */
  void addTo(Layer configLayer, List<String> notices) {
    Layer stored = readLayer(notices);
    for (SettingKey<Boolean> key : FLAGS) {
      if (isTrue(stored, key) && !isTrue(configLayer, key)) {
        configLayer.put(key, stored.get(key));
      }
    }
    if (carry(stored).isPresent()
        && (carry(stored).get().bytes().isPresent() || carry(configLayer).isEmpty())) {
      configLayer.put(SettingKey.ACCEPT_CARRY, stored.get(SettingKey.ACCEPT_CARRY));
    }
    for (Consent.ListKind kind : Consent.ListKind.values()) {
      SortedSet<String> items = items(configLayer, kind);
      Layer source = items.isEmpty() ? stored : configLayer;
      items.addAll(items(stored, kind));
      List<String> first = items.stream().limit(Consent.ITEMS_MAX).toList();
      source.get(kind.key()).ifPresent(given -> configLayer.put(kind.key(), first, given.origin()));
    }
    SortedMap<String, SourcedValue<String>> labels = labels(configLayer);
    labels(stored)
        .forEach((name, label) -> {
          if (labels.size() < Bounds.LABELS_MAX || labels.containsKey(name)) {
            labels.put(name, label);
            configLayer.put(SettingKey.LABELS, labels, label.origin());
          } else {
            notices.add(label.origin().text() + ": ignored, there are too many labels");
          }
        });
  }

  /**
   * Parses the file. An error reduces the consent, but never prevents an unattended node from
   * starting.
   */
  private Layer readLayer(List<String> notices) {
    if (!Files.exists(path)) {
      return new Layer();
    }
    Faults faults = new Faults();
    try {
      if (rootOwned) {
        RootFiles.check(path);
      }
      Optional<Bytes> copy =
          rootOwned ? Optional.empty() : SecondCopy.readIfDamaged(path, CopiedContent.DECISION);
      String text =
          copy.isPresent()
              ? FileText.read(new ByteArrayInputStream(copy.get().toArray()), ConfigFile.BYTES_MAX)
              : FileText.read(path, ConfigFile.BYTES_MAX);
      return YamlReader.read(path.toString(), text, faults)
          .map(content -> FileReader.readConsent(content, faults))
          .orElseGet(Layer::new);
    } catch (IOException e) {
      notices.add(path + " is ignored: " + FileErrors.of(e));
      return new Layer();
    } finally {
      faults.inOrder().forEach(fault -> notices.add("ignored: " + fault.line()));
    }
  }

  private static Optional<CarryLimit> carry(Layer layer) {
    return layer.orElse(SettingKey.ACCEPT_CARRY, Optional.empty());
  }

  private static boolean isTrue(Layer layer, SettingKey<Boolean> key) {
    return layer.orElse(key, false);
  }

  private static SortedSet<String> items(Layer layer, Consent.ListKind kind) {
    return new TreeSet<>(layer.orElse(kind.key(), List.of()));
  }

  private static SortedMap<String, SourcedValue<String>> labels(Layer layer) {
    return new TreeMap<>(layer.orElse(SettingKey.LABELS, new TreeMap<>()));
  }

  /** Replaces the file atomically and durably; removes it if it would be empty. */
  public void write(Content content) throws IOException {
    if (rootOwned) {
      RootFiles.check(path.getParent());
      replace(content);
    } else {
      SecondCopy.update(path, () -> replace(content));
    }
  }

  private void replace(Content content) throws IOException {
    if (content.consent().equals(Consent.NONE) && content.labels().isEmpty()) {
      AtomicFile.delete(path);
    } else {
      PrivateText.write(
          path,
          temporary -> {
            // Do not follow symbolic links: the node may run as another user, who may own the
            // folder and plant one.
            if (UnixPermissions.areSupported(temporary)) {
              Files.getFileAttributeView(
                      temporary, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                  .setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
            }
            return text(content);
          });
    }
  }

  private static String text(Content content) {
    Consent consent = content.consent();
    return """
    # What this machine accepts from operators, and its labels, beside its configuration file.
    # Show and change them with: echofield config accept
    accept:
      orders: %s
      scripts: %s
    %s%s%s%slabels: {%s}
    """
        .formatted(
            consent.grants().contains("orders"),
            consent.grants().contains("scripts"),
            consent.grants().contains("nearby") ? "  nearby: true\n" : "",
            consent.grants().contains("drives") ? "  drives: true\n" : "",
            consent.carry().map(value -> "  carry: " + value + "\n").orElse(""),
            Stream.of(Consent.ListKind.values())
                .filter(kind -> !consent.items(kind).isEmpty())
                .map(kind -> "  " + kind.word() + ": " + yamlList(consent.items(kind)) + "\n")
                .collect(Collectors.joining()),
            content.labels().entrySet().stream()
                .map(label ->
                    Texts.yamlQuoted(label.getKey()) + ": " + Texts.yamlQuoted(label.getValue()))
                .collect(Collectors.joining(", ")));
  }

  private static String yamlList(List<String> items) {
    return items.stream().map(Texts::yamlQuoted).collect(Collectors.joining(", ", "[", "]"));
  }
}
