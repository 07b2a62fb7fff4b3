package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.collect.CollectModule;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import io.echofield.swarmkit.machine.ThisUser;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Finds what would keep {@code collect} from working on this machine. */
public final class CollectPreflight {
  private CollectPreflight() {}

  /** Passes each warning to {@code warn}, after the key of its setting. */
  static void check(Settings settings, BiConsumer<String, String> warn) {
    List<SourceSetting> sources = settings.features().get(CollectModule.SOURCES);
    Path swarmKey = new NodeFolders(settings.dataDir()).keys().resolve(SwarmKeyFile.NAME);
    if (!sources.isEmpty() && Files.notExists(swarmKey)) {
      warn.accept(
          CollectModule.SOURCES.key(sources.getFirst()),
          "collect sends nothing in an open swarm; join a closed one, or type: echofield swarm create TITLE");
    }
    for (SourceSetting source : sources) {
      String key = CollectModule.SOURCES.key(source);
      switch (source) {
        case FolderSetting folder -> {
          filterFault(folder).ifPresent(fault -> warn.accept(key, key + ": " + fault));
          folderFault(folder).ifPresent(fault -> warn.accept(key, key + ": " + fault));
        }
        case TopicSetting topics when topics.broker().isPresent() ->
            Preflight.checkBrokerFiles(topics.broker().get())
                .forEach(fault -> warn.accept(key, key + ": " + fault));
        case TopicSetting _ -> {
          if (!settings.broker().enabled()) {
            warn.accept(
                key,
                key
                    + ": this machine has no embedded broker; set broker.enabled, or add broker: mqtt://127.0.0.1");
          }
        }
      }
      overlaps(source, sources).forEach(line -> warn.accept(key, line));
    }
    Optional<LinkName> link = settings.features().get(CollectModule.BROKER);
    if (link.isPresent() && !hasExternalBroker(settings, link.get())) {
      warn.accept(
          "collected.broker",
          "collected.broker: no link "
              + link.get().text()
              + " leads to an external MQTT broker; correct the name, or remove the key");
    }
  }

  private static boolean hasExternalBroker(Settings settings, LinkName name) {
    return settings.links().stream()
        .anyMatch(link ->
            link instanceof MqttLinkSetting mqtt
                && mqtt.name().equals(name)
                && !mqtt.swarm()
                && mqtt.radio().isEmpty());
  }

  /** Returns a warning for each other source whose files this one may delete. */
  public static List<String> overlaps(SourceSetting setting, List<SourceSetting> all) {
    if (!(setting instanceof FolderSetting source) || source.deletion().isEmpty()) {
      return List.of();
    }
    return all.stream()
        .filter(other ->
            !other.equals(source)
                && other instanceof FolderSetting folder
                && shareFiles(source, folder))
        .map(other ->
            "%s may delete files before %s has sent them; they then arrive only under %s"
                .formatted(
                    CollectModule.SOURCES.key(source),
                    CollectModule.SOURCES.key(other),
                    source.name()))
        .toList();
  }

  /** Assumes that different patterns select different files. */
  private static boolean shareFiles(FolderSetting one, FolderSetting other) {
    return (one.isWithin(other.folder()) || other.isWithin(one.folder()))
        && !leavesOutAllOf(one, other)
        && !leavesOutAllOf(other, one)
        && (one.only().isEmpty()
            || other.only().isEmpty()
            || !Collections.disjoint(one.only(), other.only()));
  }

  private static boolean leavesOutAllOf(FolderSetting source, FolderSetting other) {
    return source.except().contains("*")
        || (!other.only().isEmpty() && source.except().containsAll(other.only()));
  }

  private static Optional<String> filterFault(FolderSetting source) {
    if (leavesOutAllOf(source, source)) {
      return Optional.of("except leaves out all files");
    }
    return source.except().stream()
        .filter(glob -> glob.matches("[0-9]+[smhd]"))
        .findFirst()
        .map(glob -> "except takes file names; did you mean expect: " + glob + "?")
        .or(() ->
            Stream.concat(source.only().stream(), source.except().stream())
                .flatMap(glob -> patternFault(glob).stream())
                .findFirst());
  }

  private static Optional<String> patternFault(String glob) {
    if (glob.matches("\\.\\w+")) {
      return Optional.of(glob + " matches no file; write '*" + glob + "'");
    } else if (glob.matches("[^{\\[]*, ?\\*.*")) {
      return Optional.of(
          glob + " is one pattern; write several as a list, like ['*.jpg', '*.png']");
    }
    return Optional.empty();
  }

  private static Optional<String> folderFault(FolderSetting source) {
    Path folder;
    try {
      folder = Path.of(source.folder());
    } catch (InvalidPathException e) {
      return Optional.of("this locale cannot encode the name " + source.folder());
    }
    if (!Files.isDirectory(folder) && !ThisUser.isExistenceUnknown(folder)) {
      return Optional.of("there is no folder " + folder + " on this machine");
    } else if (!Files.isReadable(folder) || !Files.isExecutable(folder)) {
      return Optional.of(ThisUser.name() + " cannot read the folder " + folder);
    } else if (source.deletion().isPresent() && !Files.isWritable(folder)) {
      return Optional.of("delete will fail: " + ThisUser.name() + " cannot write to " + folder);
    }
    return Optional.empty();
  }
}
