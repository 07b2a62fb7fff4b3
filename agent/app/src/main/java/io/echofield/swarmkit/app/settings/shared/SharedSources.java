package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.feature.collect.CollectModule;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Adds the {@code collect} sources of shared texts to those of one machine. Not thread-safe. */
final class SharedSources {
  private final Settings own;
  private final Map<String, EffectiveSetting> chosen;
  private final UnaryOperator<String> requestConsent;
  private final Map<String, SourceSetting> sourceByName = new LinkedHashMap<>();

  /**
   * Starts with the machine's own sources.
   *
   * @param chosen receives the origin of each source that is added
   * @param requestConsent records a word of consent as missing, and returns how to give it
   */
  SharedSources(
      Settings own, Map<String, EffectiveSetting> chosen, UnaryOperator<String> requestConsent) {
    this.own = own;
    this.chosen = chosen;
    this.requestConsent = requestConsent;
    own.features()
        .get(CollectModule.SOURCES)
        .forEach(source -> sourceByName.put(source.name(), source));
  }

  /** Adds a source in place of a shared one of the same name, or returns why it is left out. */
  Optional<String> add(SourcedValue<SourceSetting> given) {
    SourceSetting source = given.value().asShared();
    String key = CollectModule.SOURCES.key(source);
    Optional<String> refusal = refusal(source);
    if (refusal.isEmpty()) {
      sourceByName.put(source.name(), source);
      chosen.put(key, new EffectiveSetting(source.text(), given.origin()));
    }
    return refusal.map(why -> key + " is left out: " + why);
  }

  List<SourceSetting> all() {
    return List.copyOf(sourceByName.values());
  }

  private Optional<String> refusal(SourceSetting source) {
    SourceSetting earlier = sourceByName.get(source.name());

    if (earlier != null && !earlier.shared()) {
      return Optional.of("this machine's own file has a source of that name");
    } else if (earlier == null && sourceByName.size() >= FolderSetting.COUNT_MAX) {
      return Optional.of("there are too many sources");
    }
    return source instanceof TopicSetting topics
        ? topicRefusal(topics)
        : folderRefusal((FolderSetting) source);
  }

  private Optional<String> topicRefusal(TopicSetting source) {
    if (!SharedReader.isLocal(source.broker())) {
      return Optional.of("its broker is not on loopback");
    }
    return SharedLayers.acceptsTopics(own.remediation().sharing())
        ? Optional.empty()
        : Optional.of(requestConsent.apply("scripts"));
  }

  private Optional<String> folderRefusal(FolderSetting source) {
    String folder = source.folder();
    if (Consent.of(own).items(Consent.ListKind.FILES).stream().anyMatch(source::isWithin)) {
      return Optional.empty();
    }
    return Optional.of(
        AcceptedFolders.isSystem(folder)
            ? folder + " belongs to the system"
            : requestConsent.apply("files=" + folder));
  }
}
