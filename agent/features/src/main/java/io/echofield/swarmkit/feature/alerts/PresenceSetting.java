package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.Map;

/** Reads and prints the setting {@code presence}. */
final class PresenceSetting {
  private static final long ABSENCE_MILLIS_MIN = 10_000;
  private static final long ABSENCE_MILLIS_MAX = 366 * 86_400_000L;
  private static final Map<String, Availability> WORDS =
      Map.of("always", Availability.ALWAYS, "sometimes", Availability.SOMETIMES);

  private PresenceSetting() {}

  static Decoded<Availability> read(String text) {
    if (WORDS.containsKey(text)) {
      return new Decoded.Accepted<>(WORDS.get(text));
    } else if (text.matches("[0-9.]+[^0-9.].*")) {
      // A bare number is refused: elsewhere it means seconds, but here people mean days.
      return Decoding.map(
          ValueReader.duration(text, ABSENCE_MILLIS_MIN, ABSENCE_MILLIS_MAX),
          Availability::absentUpTo);
    }
    return ValueReader.refused(
        "always, sometimes or the longest absence, not " + Wording.quote(text),
        Wording.correctionFor(text, WORDS.keySet())
            .map(word -> "the nearest is `" + word + "`")
            .orElse("write it like 14d"));
  }

  static String text(Availability presence) {
    if (presence.longestAbsenceMillis() > 0) {
      return Spans.text(presence.longestAbsenceMillis());
    }
    return presence.intermittent() ? "sometimes" : "always";
  }
}
