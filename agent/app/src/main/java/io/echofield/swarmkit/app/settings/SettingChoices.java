package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Takes each setting from the first source that gives it, and records the source. Not thread-safe.
 */
final class SettingChoices {
  final Layer flags;
  final Layer file;
  final Faults faults;

  /** Collects warnings that do not prevent the node from starting. */
  final List<String> warnings;

  /** The settings resolved so far, in the order in which {@code config show} lists them. */
  final Map<String, EffectiveSetting> effectiveByKey = new LinkedHashMap<>();

  SettingChoices(Layer flags, Layer file, Faults faults, List<String> warnings) {
    this.flags = flags;
    this.file = file;
    this.faults = faults;
    this.warnings = warnings;
  }

  /** Reports an error at the origin of a resolved setting. */
  void refuse(SettingKey<?> key, String reason) {
    faults.add(effectiveByKey.get(key.name()).origin(), key.name() + ": " + reason);
  }

  <T> T choose(SettingKey.Value<T> setting) {
    return choose(setting, setting.defaultValue());
  }

  <T> T choose(SettingKey.Value<T> setting, T defaultValue) {
    return recordAndGet(
        setting, find(setting).orElse(new SourcedValue<>(defaultValue, Origin.DEFAULT)));
  }

  <T> T choose(SettingKey<T> setting, T defaultValue, Function<T, String> text) {
    SourcedValue<T> value = find(setting).orElse(new SourcedValue<>(defaultValue, Origin.DEFAULT));
    recordValue(setting.name(), text.apply(value.value()), value.origin());
    return value.value();
  }

  /** Resolves a setting that has no default; empty if no source sets it. */
  <T> Optional<T> chooseOptional(SettingKey.Value<T> setting) {
    return find(setting).map(value -> recordAndGet(setting, value));
  }

  <T> Optional<SourcedValue<T>> find(SettingKey<T> setting) {
    return flags.get(setting).or(() -> file.get(setting));
  }

  <T> T recordAndGet(SettingKey.Value<T> setting, SourcedValue<T> value) {
    recordValue(setting.name(), setting.text(value.value()), value.origin());
    return value.value();
  }

  void recordValue(String key, String value, Origin origin) {
    effectiveByKey.put(key, new EffectiveSetting(value, origin));
  }

  <T> List<T> listFromFile(SettingKey<List<T>> setting) {
    return file.orElse(setting, List.of());
  }

  List<String> chooseNames(SettingKey<List<String>> key) {
    return choose(key, List.<String>of(), names -> String.join(", ", names));
  }
}
