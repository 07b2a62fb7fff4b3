package io.echofield.swarmkit.notice.host;

import java.util.regex.Pattern;

/**
 * Recognises the placeholders of other tools, which would reach the service unexpanded. Has no side
 * effects.
 */
final class ForeignPlaceholders {
  private static final String VARIABLE_NAME =
      "(?i:text|message|msg|body|title|subject|node|host|hostname|incident|time|token)";

  private static final Pattern DEFINITE_PLACEHOLDER =
      Pattern.compile(
          String.join(
              "|",
              // Go, Jinja, Liquid and Mustache: shoutrrr, Grafana, Home Assistant, Uptime Kuma
              "\\{\\{[-\\s]*[\\w.$#]",
              "\\{%-?\\s",
              "<%=",
              // Variables of shells and Nagios.
              "[$%]\\{[\\w.]+[}:]",
              "(?<![\\w$])\\$(?:" + VARIABLE_NAME + "|[A-Z]+_[A-Z_]+)(?![\\w$])",
              "\\$[A-Z]{4,}\\$",
              // Placeholders of Windows and Python.
              "%" + VARIABLE_NAME + "%",
              "%\\(\\w+\\)s",
              // A placeholder with spaces inside its braces, or percent-encoded by a browser.
              "\\{(?:\\s+" + VARIABLE_NAME + "\\s*|" + VARIABLE_NAME + "\\s+)}",
              "%7[Bb]" + VARIABLE_NAME + "%7[Dd]"));

  /**
   * Matches text that is treated as a placeholder only if the template has none for the alert's
   * text.
   */
  private static final Pattern LIKELY_PLACEHOLDER =
      Pattern.compile(
          "%s\\b|\\$[0-9A-Z]|\\{[0-9]}|\"\\{}\"|\\[[A-Z_]{4,}]|__[A-Z]+__|<[A-Z_]+>(?!.*</)");

  private ForeignPlaceholders() {}

  /** Whether a URL, header or template contains another tool's placeholder. */
  static boolean containsAny(String text) {
    return DEFINITE_PLACEHOLDER.matcher(text).find();
  }

  /**
   * Whether a template without a placeholder for the alert's text probably contains another tool's
   * placeholder.
   */
  static boolean containsLikely(String template) {
    return LIKELY_PLACEHOLDER.matcher(template).find();
  }
}
