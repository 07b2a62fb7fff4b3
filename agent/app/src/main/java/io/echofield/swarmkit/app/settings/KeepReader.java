package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@code keep}: the settings of a file that shared settings do not change. */
final class KeepReader {
  private static final int KEYS_MAX = 128;
  private static final String RULE_PREFIX = SettingKey.RULES.name() + ".";

  /**
   * Matches the keys that can be kept. {@code remediation.mode} is never shared, but users expect
   * to be able to list it.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "links|collect|presence|health(\\.interval|\\.readings|\\.checks(\\.[a-z][a-z0-9_-]*){0,2})?"
              + "|remediation(\\.mode|\\.verify|\\.(rules|limits)(\\.[a-z0-9-]+)?)?");

  private KeepReader() {}

  /** Reads {@code keep}. The file's rules must already be in the layer. */
  static void read(Section root, Layer layer) {
    List<String> rules =
        layer.orElse(SettingKey.RULES, List.of()).stream()
            .map(rule -> rule.value().name())
            .toList();
    List<String> names = rules.isEmpty() ? List.of(RemediationResolver.DEFAULT_RULE.name()) : rules;
    layer.put(SettingKey.KEEP, root.valueList("keep", KEYS_MAX, text -> key(text, names)));
  }

  private static Decoded<String> key(String text, List<String> rules) {
    if (!KEY.matcher(text).matches()) {
      return new Decoded.Rejected<>(
          Wording.quote(text)
              + " is not a setting that operators can share; write keys like health.checks.web,"
              + " health.interval, remediation.rules or remediation.limits");
    } else if (text.startsWith(RULE_PREFIX)
        && !rules.contains(text.substring(RULE_PREFIX.length()))) {
      return new Decoded.Rejected<>(
          "this file has no rule "
              + Wording.quote(text.substring(RULE_PREFIX.length()))
              + "; its rules are "
              + String.join(", ", rules));
    }
    // Check names use underscores, like their readings.
    return new Decoded.Accepted<>(text.startsWith("health.") ? text.replace('-', '_') : text);
  }
}
