package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates check results that consist of a single reading and its reason. */
final class NamedFindings {
  static final SortedMap<String, String> NO_REASONS = Collections.emptySortedMap();

  /** Suffix that marks a reason as a timeout. {@link #withWaitTime} appends the time waited. */
  static final String NO_ANSWER = "no answer";

  /** Maximum length of a reason. Longer ones are truncated. */
  private static final int REASON_CHARACTERS_MAX = 160;

  private NamedFindings() {}

  /** Returns the error message, with the time waited appended if it is a timeout. */
  static String withWaitTime(String error, long waitedNanos) {
    return error.endsWith(NO_ANSWER)
        ? error + " in " + ReadingMath.formatDuration(waitedNanos)
        : error;
  }

  static Findings of(Reading reading, String reason) {
    return new Findings(List.of(reading), List.of(), reasonMap(reading, reason));
  }

  /** Returns findings with one detail: a reading that stays on this node, for rules and display. */
  static Findings detail(Reading reading, String reason) {
    return new Findings(List.of(), List.of(reading), reasonMap(reading, reason));
  }

  static SortedMap<String, String> reasonMap(Reading reading, String reason) {
    SortedMap<String, String> reasons = new TreeMap<>();
    if (!reason.isEmpty()) {
      String line = reason.replaceAll("\\p{Cntrl}+", " ");
      reasons.put(
          reading.name(), line.substring(0, Math.min(REASON_CHARACTERS_MAX, line.length())));
    }
    return reasons;
  }
}
