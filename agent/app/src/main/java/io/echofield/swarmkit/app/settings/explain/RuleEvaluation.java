package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Evaluates the conditions of rules against the latest readings. Has no side effects. */
public final class RuleEvaluation {
  /**
   * Explanations, by suffix, of the status readings that an inactive check reports instead of its
   * normal readings.
   */
  private static final Map<String, String> IDLE_TEXT_BY_SUFFIX =
      Map.of(
          "_stopped", "was stopped, so rules leave it alone",
          "_starting", "is starting",
          "_slow", "is slow, because this machine is busy",
          "_pause", "is paused",
          "_waits", "is not evaluated now");

  /** Rounding step for displayed values, in thousandths. */
  private static final long ROUNDING_STEP_MILLI = 100;

  /** Value of {@code NAME_up} while the check passes. */
  private static final long UP_MILLI = 1_000;

  private final List<String> checks;
  private final SortedMap<String, Reading> readings = new TreeMap<>();
  private final SortedMap<String, String> reasons;
  private final Map<String, String> errorByCheck;

  /**
   * Creates an evaluation of the given readings.
   *
   * @param checks the configured checks
   * @param errorByCheck the error of each check that produced no readings, such as {@code failed:
   *     no such program}
   */
  public RuleEvaluation(List<NamedCheck> checks, Findings found, Map<String, String> errorByCheck) {
    this.checks = checks.stream().map(NamedCheck::name).toList();
    found.details().forEach(reading -> readings.put(reading.name(), reading));
    found.readings().forEach(reading -> readings.put(reading.name(), reading));
    this.reasons = found.reasons();
    this.errorByCheck = Map.copyOf(errorByCheck);
  }

  /**
   * The current value of a condition, ignoring how long it must hold.
   *
   * @param holds whether the condition is true; empty if that depends on a missing reading
   * @param text a description of the decisive readings, such as {@code web is up}
   */
  public record Result(Optional<Boolean> holds, String text) {
    /** Returns the whole sentence: {@code Not true now: web is up.} */
    public String sentence() {
      String start =
          holds.map(isTrue -> isTrue ? "True now: " : "Not true now: ").orElse("Not known now: ");
      return start + text + ".";
    }
  }

  public Result of(Rule rule) {
    List<String> falseTerms = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    List<String> trueTerms = new ArrayList<>();
    for (Term term : rule.terms()) {
      Reading reading = readings.get(term.reading());
      if (reading == null || owner(term).filter(errorByCheck::containsKey).isPresent()) {
        unknown.add(explainMissing(term));
      } else if (holds(term, reading.milli())) {
        trueTerms.add(describeValue(term, reading));
      } else {
        falseTerms.add(describeValue(term, reading) + distance(term, reading));
      }
    }
    if (!falseTerms.isEmpty()) {
      return new Result(Optional.of(false), String.join(" and ", falseTerms));
    }
    return unknown.isEmpty()
        ? new Result(Optional.of(true), String.join(" and ", trueTerms))
        : new Result(Optional.empty(), String.join(" and ", unknown));
  }

  private static boolean holds(Term term, long milli) {
    return term.comparison().holds(milli, term.thresholdMilli());
  }

  private static boolean isUpDownTerm(Term term) {
    return CheckTerm.of(term).isPresent();
  }

  private static String checkName(Term term) {
    return CheckTerm.of(term).orElseThrow().check();
  }

  /**
   * Describes a reading, such as {@code web is down (no process)} or {@code disk_free_pct is 7}.
   */
  private String describeValue(Term term, Reading reading) {
    if (!isUpDownTerm(term)) {
      return term.reading() + " is " + formatValue(term, reading.milli());
    }
    String reason = Optional.ofNullable(reasons.get(reading.name())).orElse("");
    String state = reading.milli() >= UP_MILLI ? " is up" : " is down";
    return checkName(term) + state + (reason.isEmpty() ? "" : " (" + reason + ")");
  }

  /** Describes how far a reading is from the term's threshold. */
  private static String distance(Term term, Reading reading) {
    if (isUpDownTerm(term)) {
      return "";
    }
    long difference = Math.abs(reading.milli() - term.thresholdMilli());
    boolean mustFall =
        term.comparison() == Comparison.LESS || term.comparison() == Comparison.LESS_OR_EQUAL;
    if (difference == 0) {
      return ", just at the limit";
    }
    return ", "
        + Reading.decimal(rounded(difference))
        + (mustFall ? " above" : " below")
        + " the limit";
  }

  /** Formats a value, rounded unless rounding would change the term's result. */
  private static String formatValue(Term term, long milli) {
    long rounded = rounded(milli);
    return Reading.decimal(holds(term, rounded) == holds(term, milli) ? rounded : milli);
  }

  private static long rounded(long milli) {
    return Math.abs(milli) < 10 * ROUNDING_STEP_MILLI
        ? milli
        : Math.round((double) milli / ROUNDING_STEP_MILLI) * ROUNDING_STEP_MILLI;
  }

  /** Returns the check that produces the term's reading; empty for built-in readings. */
  private Optional<String> owner(Term term) {
    return checks.stream()
        .filter(name -> term.reading().equals(name) || term.reading().startsWith(name + "_"))
        .max(Comparator.comparingInt(String::length));
  }

  /** Says why a reading is missing. */
  private String explainMissing(Term term) {
    return owner(term)
        .flatMap(check -> explainFailure(check).or(() -> explainIdle(check)))
        .orElse("there is no reading " + term.reading());
  }

  private Optional<String> explainFailure(String check) {
    return Optional.ofNullable(errorByCheck.get(check))
        .map(why -> "the check " + check + " " + why);
  }

  private Optional<String> explainIdle(String check) {
    return IDLE_TEXT_BY_SUFFIX.entrySet().stream()
        .filter(idle -> readings.containsKey(check + idle.getKey()))
        .map(idle -> check + " " + idle.getValue())
        .findFirst();
  }
}
