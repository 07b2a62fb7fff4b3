package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.core.alert.RuleAlert;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertText;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Formats the alerts of rules. Has no side effects. */
final class RuleTexts {
  /** Delay after which an alert's text includes the time of the event. */
  private static final Duration LATE_THRESHOLD = Duration.ofMinutes(5);

  /** Maximum length of a summary, leaving room for the count of omitted texts. */
  private static final int SUMMARY_CHARACTERS_MAX = Alert.TEXT_CHARACTERS_MAX - 15;

  private final String sender;
  private final AlertTimes times;

  RuleTexts(String sender, AlertTimes times) {
    this.sender = sender;
    this.times = times;
  }

  /**
   * Returns the message for one alert, or the summary of several.
   *
   * @param alerts the alerts, oldest first
   */
  Alert format(List<RuleAlert> alerts, Function<Author, String> names, Instant now) {
    Instant at = Instant.ofEpochMilli(alerts.getFirst().time().wallMillis());
    String text;
    if (alerts.size() > 1) {
      text = summary(alerts, names, times.format(at, now));
    } else {
      String when =
          at.isBefore(now.minus(LATE_THRESHOLD)) ? " (" + times.format(at, now) + ")" : "";
      text =
          AlertText.shorten(
                  line(alerts.getFirst(), names), Alert.TEXT_CHARACTERS_MAX - when.length())
              + when;
    }
    // Use the same time for each retry, so that services recognise duplicates.
    return new Alert(sender, text, "", at, false);
  }

  private static String line(RuleAlert alert, Function<Author, String> names) {
    String with = alert.action().isEmpty() ? "" : " with " + alert.action();
    String what =
        switch (alert.cause()) {
          case NOTIFY -> alert.text();
          case REPAIR -> "repaired \"" + alert.text() + "\"" + with;
        };
    return AlertText.clean(names.apply(alert.machine()) + ": " + what);
  }

  /** Returns a summary that lists each distinct text once, newest first. */
  private static String summary(
      List<RuleAlert> alerts, Function<Author, String> names, String since) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (int i = alerts.size() - 1; i >= 0; i--) {
      counts.merge(line(alerts.get(i), names), 1, Integer::sum);
    }
    StringBuilder text = new StringBuilder(alerts.size() + " rule alerts since " + since);
    int left = alerts.size();
    for (Map.Entry<String, Integer> each : counts.entrySet()) {
      String often = each.getValue() == 1 ? "" : " (" + each.getValue() + " times)";
      int room = SUMMARY_CHARACTERS_MAX - text.length() - often.length() - 2;
      boolean first = left == alerts.size();
      if (!first && each.getKey().length() > room) {
        return text + "; and " + left + " more";
      }
      text.append(first ? ". " : "; ").append(AlertText.shorten(each.getKey(), room)).append(often);
      left -= each.getValue();
    }
    return text.toString();
  }
}
