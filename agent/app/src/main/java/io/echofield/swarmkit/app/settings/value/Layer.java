package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings from one source: the options, or the file. Not thread-safe. */
public final class Layer {
  private final Map<SettingKey<?>, SourcedValue<?>> valueByKey = new HashMap<>();

  public <T> void put(SettingKey<T> key, T value, Origin origin) {
    valueByKey.put(key, new SourcedValue<>(value, origin));
  }

  public <T> void put(SettingKey<T> key, Optional<SourcedValue<T>> value) {
    value.ifPresent(present -> valueByKey.put(key, present));
  }

  public void remove(SettingKey<?> key) {
    valueByKey.remove(key);
  }

  /** Returns whether this layer holds nothing but empty lists and maps. */
  public boolean isEmpty() {
    return valueByKey.values().stream()
        .map(SourcedValue::value)
        .allMatch(value -> value.equals(List.of()) || value.equals(Map.of()));
  }

  public <T> Optional<SourcedValue<T>> get(SettingKey<T> key) {
    return Optional.ofNullable(valueByKey.get(key)).map(key::cast);
  }

  /** Returns the value of a key without its origin, or {@code defaultValue} if it is not given. */
  public <T> T orElse(SettingKey<T> key, T defaultValue) {
    return get(key).map(SourcedValue::value).orElse(defaultValue);
  }
}
