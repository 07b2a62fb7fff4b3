package io.echofield.swarmkit.setting;

import java.util.Map;
import java.util.TreeMap;

/** The values of the settings that features declare. Immutable. */
public final class SettingValues {
  /** The instance in which every setting has its default. */
  public static final SettingValues DEFAULTS = new SettingValues(Map.of());

  /** Values by setting name. Defaults are omitted, so that equal settings are equal objects. */
  private final Map<String, Object> valueByName;

  private SettingValues(Map<String, Object> valueByName) {
    this.valueByName = valueByName;
  }

  @SuppressWarnings("unchecked") // Safe cast: only with() stores values.
  public <T> T get(Setting<T> setting) {
    return (T) valueByName.getOrDefault(setting.name(), setting.byDefault());
  }

  /** Returns a copy in which a setting has this value. */
  public <T> SettingValues with(Setting<T> setting, T value) {
    Map<String, Object> changed = new TreeMap<>(valueByName);
    if (value.equals(setting.byDefault())) {
      changed.remove(setting.name());
    } else {
      changed.put(setting.name(), value);
    }
    return new SettingValues(changed);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SettingValues that && valueByName.equals(that.valueByName);
  }

  @Override
  public int hashCode() {
    return valueByName.hashCode();
  }

  /** Returns only the names of the settings, because a value may be a secret. */
  @Override
  public String toString() {
    return valueByName.keySet().toString();
  }
}
