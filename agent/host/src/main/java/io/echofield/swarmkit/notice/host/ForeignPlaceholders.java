package io.echofield.swarmkit.notice.host;

import java.util.regex.Pattern;

/**
 * Recognises the placeholders of other tools, which would reach the service as they are written.
 * Pure.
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
              // shells and Nagios
              "[$%]\\{[\\w.]+[}:]",
              "(?<![\\w$])\\$(?:" + WORD + "|[A-Z]+_[A-Z_]+)(?![\\w$])",
              "\\$[A-Z]{4,}\\$",
              // Windows and Python
              "%" + WORD + "%",
              "%\\(\\w+\\)s",
              // with blanks, or as a browser has encoded it
              "\\{(?:\\s+" + WORD + "\\s*|" + WORD + "\\s+)}",
              "%7[Bb]" + WORD + "%7[Dd]"));

  /** These may be plain text, unless nothing else stands for the alert. */
  private static final Pattern LIKELY =
      Pattern.compile(
          "%s\\b|\\$[0-9A-Z]|\\{[0-9]}|\"\\{}\"|\\[[A-Z_]{4,}]|__[A-Z]+__|<[A-Z_]+>(?!.*</)");

  private ForeignPlaceholders() {}

  /** Whether a URL, a header or a template has one. */
  static boolean areIn(String text) {
    return CERTAIN.matcher(text).find();
  }

  /** Whether a template that has no placeholder for the alert's text seems to have one. */
  static boolean seemToBeIn(String template) {
    return LIKELY.matcher(template).find();
  }
}
