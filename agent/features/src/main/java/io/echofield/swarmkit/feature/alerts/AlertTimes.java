package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats times for display, by this machine's clock: {@code 02:10}, {@code Mon 02:10}. */
record AlertTimes(ZoneId zone) {
  /** Age below which a time is shown without its day. */
  private static final Duration TIME_ONLY_AGE = Duration.ofHours(20);

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);

  /** Maximum length of a summary, leaving room for the count of omitted alerts. */
  private static final int SUMMARY_CHARACTERS_MAX = Alert.TEXT_CHARACTERS_MAX - 14;

  AlertTimes() {
    this(ZoneId.systemDefault());
  }

  String format(Instant time, Instant now) {
    return Duration.between(time, now).compareTo(TIME_ONLY_AGE) < 0
        ? time.atZone(zone).format(TIME_FORMAT)
        : ReturnTimeFormat.text(time, now, zone);
  }

  /** Returns a copy of a delayed alert whose text includes its creation time. */
  Alert markLate(Alert alert, boolean resolved, Instant now) {
    String when = " (" + format(alert.time(), now) + (resolved ? ", over now)" : ")");
    String text = AlertText.shorten(alert.text(), Alert.TEXT_CHARACTERS_MAX - when.length()) + when;
    return withText(alert, text, now);
  }

  /** Combines several alerts into one summary. */
  Alert summary(List<Alert> notices, Instant now) {
    Alert last = notices.getLast();
    StringBuilder text = new StringBuilder();
    text.append(notices.size())
        .append(" messages queued since ")
        .append(format(notices.getFirst().time(), now))
        .append(": ");
    for (int i = 0; i < notices.size(); i++) {
      String part = notices.get(i).text();
      if (i > 0 && text.length() + part.length() > SUMMARY_CHARACTERS_MAX) {
        text.append("; and ").append(notices.size() - i).append(" more");
        break;
      }
      text.append(i == 0 ? "" : "; ")
          .append(i == 0 ? AlertText.shorten(part, SUMMARY_CHARACTERS_MAX - text.length()) : part);
    }
    return withText(last, text.toString(), now);
  }

  private static Alert withText(Alert alert, String text, Instant now) {
    return new Alert(alert.node(), text, alert.incident(), now, alert.urgent(), alert.link());
  }
}
