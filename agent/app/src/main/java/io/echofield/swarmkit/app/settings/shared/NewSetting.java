package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.settings.yaml.Yaml;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A key or value of shared texts that earlier releases refuse.
 *
 * @param release the first release that knows it, such as {@code 0.3}
 * @param path the keys that lead to it, joined by dots. A list adds nothing to the path, and {@code
 *     *} stands for any one key
 * @param values a regular expression for the new values, which ignores case; empty if the key
 *     itself is new
 * @param hidesItem whether earlier releases lose the whole list item or mapping that has the key
 */
public record NewSetting(String release, String path, Optional<String> values, boolean hidesItem) {
  public static NewSetting key(String release, String path) {
    return new NewSetting(release, path, Optional.empty(), false);
  }

  public static NewSetting value(String release, String path, String values) {
    return new NewSetting(release, path, Optional.of(values), false);
  }

  /** Returns a copy for a key without which its item would do something wrong. */
  public NewSetting hidingItem() {
    return new NewSetting(release, path, values, true);
  }

  boolean matches(String keyPath, Yaml value) {
    return keyPath.matches(path.replace(".", "\\.").replace("*", "[^.]+"))
        && (values.isEmpty() || isNew(value));
  }

  private boolean isNew(Yaml value) {
    if (value instanceof Yaml.Items list) {
      return list.items().stream().anyMatch(this::isNew);
    }
    return value instanceof Yaml.Scalar scalar
        && Pattern.matches("(?i)" + values.orElseThrow(), scalar.text().strip());
  }

  /** Names a match for an operator. It leaves out the value, which may be a long address. */
  String describe(String keyPath) {
    return values.isEmpty() ? keyPath : "this value of " + keyPath;
  }
}
