package io.echofield.swarmkit.notice.host;

import java.util.regex.Pattern;

/**
 * Recognises the placeholders of other tools, which would reach the service unexpanded. Has no side
 * effects.
 */
final class ForeignPlaceholders {
  private static final String WORD =
      "(?i:text|message|msg|body|title|subject|node|host|hostname|incident|time|token)";

  private static final Pattern CERTAIN =
      Pattern.compile(
          String.join(
              "|",
              // Go, Jinja, Liquid and Mustache: shoutrrr, Grafana, Home Assistant, Uptime Kuma
              "\\{\\{[-\\s]*[\\w.$#]",
              "\\{%-?\\s",
              "<%=",
              // Variables of shells and Nagios.
              "[$%]\\{[\\w.]+[}:]",
              "(?<![\\w$])\\$(?:" + WORD + "|[A-Z]+_[A-Z_]+)(?![\\w$])",
              "\\$[A-Z]{4,}\\$",
              // Placeholders of Windows and Python.
              "%" + WORD + "%",
              "%\\(\\w+\\)s",
              // A placeholder with spaces inside its braces, or percent-encoded by a browser.
              "\\{(?:\\s+" + WORD + "\\s*|" + WORD + "\\s+)}",
              "%7[Bb]" + WORD + "%7[Dd]"));

  /**
   * Matches text that is treated as a placeholder only if the template has none for the alert's
   * text.
   */
  private static final Pattern LIKELY =
      Pattern.compile(
          "%s\\b|\\$[0-9A-Z]|\\{[0-9]}|\"\\{}\"|\\[[A-Z_]{4,}]|__[A-Z]+__|<[A-Z_]+>(?!.*</)");

  private ForeignPlaceholders() {}

  /** Whether a URL, header or template contains another tool's placeholder. */
  static boolean areIn(String text) {
    return CERTAIN.matcher(text).find();
  }

  /**
   * Whether a template without a placeholder for the alert's text probably contains another tool's
   * placeholder.
   */
  static boolean seemToBeIn(String template) {
    return LIKELY.matcher(template).find();
  }
}
