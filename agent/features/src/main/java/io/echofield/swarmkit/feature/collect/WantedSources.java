package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.messages.station.SavedTopicSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Decides which sources run. A source of messages outlives its setting until it has delivered. */
final class WantedSources {
  private WantedSources() {}

  /**
   * Returns the configured sources, and the removed ones that may still deliver messages. A folder
   * that has taken the name of such a source waits for it, because the base knows a source only by
   * its name.
   *
   * @param withState the names of the sources that have stored state
   */
  static List<SourceSetting> of(
      CollectService.Situation now, List<String> withState, Function<String, FileTree> stateOf) {
    Map<String, SourceSetting> sourceByName = new LinkedHashMap<>();
    now.settings()
        .get(CollectModule.SOURCES)
        .forEach(source -> sourceByName.put(source.name(), source));
    for (String name : withState) {
      if (!(sourceByName.get(name) instanceof TopicSetting)) {
        try (FileTree state = stateOf.apply(name)) {
          new SavedTopicSetting(state)
              .asRemoved(name, now.hasSharedSettings())
              .filter(source -> !source.shared() || now.acceptsSharedTopics())
              .ifPresent(source -> sourceByName.put(name, source));
        } catch (IOException e) {
          // An unreadable folder must not stop the other sources.
        }
      }
    }
    return List.copyOf(sourceByName.values());
  }
}
