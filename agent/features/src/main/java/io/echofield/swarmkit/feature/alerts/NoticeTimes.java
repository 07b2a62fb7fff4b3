package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.NoticeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats times for display, by this machine's clock: {@code 02:10}, {@code Mon 02:10}. */
final class NoticeTimes {
  /** A time of last night needs no day. */
  private static final Duration RECENT = Duration.ofHours(20);

  private static final DateTimeFormatter HOUR =
      DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);

  /** Leaves room for the number of notices that do not fit. */
  private static final int SUMMARY_CHARACTERS_MAX = Notice.TEXT_CHARACTERS_MAX - 14;

  private final ZoneId zone;

  NoticeTimes() {
    this(ZoneId.systemDefault());
  }

  NoticeTimes(ZoneId zone) {
    this.zone = zone;
  }

  String of(Instant time, Instant now) {
    return Duration.between(time, now).compareTo(RECENT) < 0
        ? time.atZone(zone).format(HOUR)
        : ReturnTimeFormat.text(time, now, zone);
  }

  /** Returns a delayed notice, with the time when it was written. */
  Notice late(Notice notice, boolean over, Instant now) {
    String when = " (" + of(notice.time(), now) + (over ? ", over now)" : ")");
    String text = NoticeText.fit(notice.text(), Notice.TEXT_CHARACTERS_MAX - when.length()) + when;
    return with(notice, text, now);
  }

  /** Returns one notice in place of many. */
  Notice summary(List<Notice> notices, Instant now) {
    Notice last = notices.get(notices.size() - 1);
    StringBuilder text = new StringBuilder();
    text.append(notices.size())
        .append(" messages waited since ")
        .append(of(notices.get(0).time(), now))
        .append(": ");
    for (int i = 0; i < notices.size(); i++) {
      String part = notices.get(i).text();
      if (i > 0 && text.length() + part.length() > SUMMARY_CHARACTERS_MAX) {
        text.append("; and ").append(notices.size() - i).append(" more");
        break;
      }
      text.append(i == 0 ? "" : "; ")
          .append(i == 0 ? NoticeText.fit(part, SUMMARY_CHARACTERS_MAX - text.length()) : part);
    }
    return with(last, text.toString(), now);
  }

  private static Notice with(Notice notice, String text, Instant now) {
    return new Notice(notice.node(), text, notice.incident(), now, notice.urgent(), notice.link());
  }
}
