package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings from one source: the options, or the file. Not thread-safe. */
public final class Layer {
  private final Map<SettingKey<?>, SourcedValue<?>> given = new HashMap<>();

  public <T> void put(SettingKey<T> key, T value, Origin origin) {
    given.put(key, new SourcedValue<>(value, origin));
  }

  public <T> void put(SettingKey<T> key, Optional<SourcedValue<T>> value) {
    value.ifPresent(present -> given.put(key, present));
  }

  public void remove(SettingKey<?> key) {
    given.remove(key);
  }

  /** Returns whether this layer holds nothing but empty lists and maps. */
  public boolean isEmpty() {
    return given.values().stream()
        .map(SourcedValue::value)
        .allMatch(value -> value.equals(List.of()) || value.equals(Map.of()));
  }

  public <T> Optional<SourcedValue<T>> get(SettingKey<T> key) {
    return Optional.ofNullable(given.get(key)).map(key::cast);
  }

  /** Returns the value of a key without its origin, or {@code usual} if it is not given. */
  public <T> T orElse(SettingKey<T> key, T usual) {
    return get(key).map(SourcedValue::value).orElse(usual);
  }
}
