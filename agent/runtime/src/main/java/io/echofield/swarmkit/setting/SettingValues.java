package io.echofield.swarmkit.setting;

import java.util.Map;
import java.util.TreeMap;

/** The values of the settings that features declare. Immutable. */
public final class SettingValues {
  /** The instance in which every setting has its default. */
  public static final SettingValues DEFAULTS = new SettingValues(Map.of());

  /** Values by setting name. Defaults are omitted, so that equal settings are equal objects. */
  private final Map<String, Object> values;

  private SettingValues(Map<String, Object> values) {
    this.values = values;
  }

  @SuppressWarnings("unchecked") // only `with` stores values, and names are unique
  public <T> T get(Setting<T> setting) {
    return (T) values.getOrDefault(setting.name(), setting.byDefault());
  }

  /** Returns a copy in which a setting has this value. */
  public <T> SettingValues with(Setting<T> setting, T value) {
    Map<String, Object> changed = new TreeMap<>(values);
    if (value.equals(setting.byDefault())) {
      changed.remove(setting.name());
    } else {
      changed.put(setting.name(), value);
    }
    return new SettingValues(changed);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SettingValues that && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  /** Returns only the names of the settings, because a value may be a secret. */
  @Override
  public String toString() {
    return values.keySet().toString();
  }
}
