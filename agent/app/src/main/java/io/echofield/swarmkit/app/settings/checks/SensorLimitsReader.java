package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.check.host.SensorLimits;
import io.echofield.swarmkit.check.host.SensorLimits.Threshold;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code degraded} and {@code critical} of an {@code mqtt} check. */
final class SensorLimitsReader {
  private static final Pattern DIRECTED = Pattern.compile("(below|above)\\s++(.+)");
  private static final long VALUE_MAX = 999_999_999;
  private static final int SIDES = 2;

  private SensorLimitsReader() {}

  /** A limit as it was written. A plain number has no comparison. */
  private record WrittenLimit(HealthState state, Optional<Comparison> comparison, long milli) {}

  static SensorLimits read(Section keys) {
    List<WrittenLimit> written = new ArrayList<>();
    for (HealthState state : List.of(HealthState.DEGRADED, HealthState.CRITICAL)) {
      keys.valueList(state.word(), SIDES, text -> parse(state, text))
          .ifPresent(list -> written.addAll(list.value()));
    }
    List<Threshold> thresholds = new ArrayList<>();
    for (WrittenLimit limit : written) {
      Optional<Comparison> comparison = limit.comparison().or(() -> impliedComparison(written));
      if (comparison.isEmpty()) {
        String number = Reading.decimal(limit.milli());
        keys.reportError(
            keys.origin(),
            keys.name(limit.state().word())
                + ": needs a direction; write below "
                + number
                + " or above "
                + number);
        return SensorLimits.NONE;
      }
      Threshold next = new Threshold(limit.state(), comparison.get(), limit.milli());
      for (Threshold earlier : thresholds) {
        if (contradict(earlier, next)) {
          keys.reportError(
              keys.origin(),
              keys.name()
                  + ": "
                  + next.text()
                  + " contradicts "
                  + earlier.text()
                  + "; correct one of them");
        }
      }
      thresholds.add(next);
    }
    return new SensorLimits(thresholds);
  }

  private static Decoded<WrittenLimit> parse(HealthState state, String text) {
    Matcher directed = DIRECTED.matcher(text);
    Optional<Comparison> comparison =
        directed.matches()
            ? Optional.of(directed.group(1).equals("below") ? Comparison.LESS : Comparison.GREATER)
            : Optional.empty();
    return ValueReader.decimal(
            comparison.isPresent() ? directed.group(2) : text, -VALUE_MAX, VALUE_MAX, "")
        .fold(
            milli -> new Decoded.Accepted<>(new WrittenLimit(state, comparison, milli)),
            reason ->
                ValueReader.refused(
                    "a limit, not " + Wording.quote(text), "write it like below 20 or above 7.5"));
  }

  /** Two plain numbers are inclusive, as for other checks, and their order gives the direction. */
  private static Optional<Comparison> impliedComparison(List<WrittenLimit> written) {
    if (written.size() != 2 || written.stream().anyMatch(limit -> limit.comparison().isPresent())) {
      return Optional.empty();
    }
    WrittenLimit first = written.get(0);
    WrittenLimit second = written.get(1);
    if (first.state() == second.state() || first.milli() == second.milli()) {
      return Optional.empty();
    }
    return Optional.of(
        second.milli() < first.milli() ? Comparison.LESS_OR_EQUAL : Comparison.GREATER_OR_EQUAL);
  }

  /**
   * Whether one of two thresholds would have no effect, or no value would be ok. The later one is
   * at least as severe.
   */
  private static boolean contradict(Threshold earlier, Threshold later) {
    boolean isRepeated = earlier.state() == later.state() && earlier.isLow() == later.isLow();
    return isRepeated || later.comparison().holds(earlier.milli(), later.milli());
  }
}
