package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.wire.HistoryMessage;
import java.util.concurrent.TimeUnit;

/** The two lengths of the summaries that nodes exchange. */
enum Resolution {
  TEN_MINUTES(600, 37_000),
  HOUR(3_600, 8_000);

  /** How far back nodes ask for hourly summaries. */
  static final long YEAR_MILLIS = TimeUnit.DAYS.toMillis(366);

  private final int seconds;
  private final long bytesPerDay;

  Resolution(int seconds, long bytesPerDay) {
    this.seconds = seconds;
    this.bytesPerDay = bytesPerDay;
  }

  /** Returns the resolution in which a period that ends now is fetched. */
  static Resolution of(long spanMillis) {
    return spanMillis > HistoryExchange.RETENTION_MILLIS ? HOUR : TEN_MINUTES;
  }

  /** Returns the resolution that a request asks for, or that an answer has. */
  static Resolution of(HistoryMessage message) {
    return message.summarySeconds() == HOUR.seconds ? HOUR : TEN_MINUTES;
  }

  int seconds() {
    return seconds;
  }

  /** Transfer size of one day with about 30 readings; see HistorySliceTest and YearTest. */
  long bytesPerDay() {
    return bytesPerDay;
  }
}
