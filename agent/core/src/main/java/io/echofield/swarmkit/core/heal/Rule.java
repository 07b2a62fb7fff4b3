package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** A remediation rule: while its condition holds, its actions run one after the other. */
public final class Rule extends io.echofield.swarmkit.core.health.Rule {
  public static final int TERMS_MAX = 4;
  public static final int STEPS_MAX = 8;

  private final List<Term> terms;
  private final List<ActionName> steps;

  /**
   * @param name the name shown to operators and in logs; unique on a node
   * @param terms the terms, which must all hold; the first defines the problem, which ends when
   *     that term no longer holds
   * @param steps the actions, the mildest first; the last one is repeated
   */
  public Rule(String name, List<Term> terms, List<ActionName> steps) {
    super(
        name,
        checkSizeAndGetFirst(terms, TERMS_MAX, "terms").reading(),
        terms.get(0).comparison(),
        terms.get(0).thresholdMilli(),
        terms.get(0).hold().cycles(),
        checkSizeAndGetFirst(steps, STEPS_MAX, "steps"));
    this.terms = List.copyOf(terms);
    this.steps = List.copyOf(steps);
  }

  /** A rule with one comparison, which must hold in a number of cycles in a row, and one action. */
  public Rule(
      String name,
      String reading,
      Comparison comparison,
      long thresholdMilli,
      int cycles,
      ActionName action) {
    this(
        name,
        List.of(new Term(reading, comparison, thresholdMilli, Hold.cycles(cycles))),
        List.of(action));
  }

  /** Converts a rule that may have been created through the API of an earlier release. */
  public static Rule of(io.echofield.swarmkit.core.health.Rule rule) {
    return rule instanceof Rule same
        ? same
        : new Rule(
            rule.name(),
            rule.reading(),
            rule.comparison(),
            rule.thresholdMilli(),
            rule.cycles(),
            rule.action());
  }

  private static <T> T checkSizeAndGetFirst(List<T> parts, int max, String what) {
    if (parts.isEmpty() || parts.size() > max) {
      throw new IllegalArgumentException("a rule must have 1 to " + max + " " + what);
    }
    return parts.get(0);
  }

  public List<Term> terms() {
    return terms;
  }

  public List<ActionName> steps() {
    return steps;
  }

  public Term trouble() {
    return terms.get(0);
  }

  @Override
  public String condition() {
    return terms.stream().map(this::text).collect(Collectors.joining(" and "));
  }

  /**
   * Formats a term. Omits {@code for} from additional terms that need to hold only in the latest
   * cycle.
   */
  private String text(Term term) {
    boolean now = !term.equals(trouble()) && term.hold().equals(Hold.NOW);
    return term.text() + (now ? "" : " for " + term.hold().text());
  }

  /** Returns the whole rule in one line. */
  public String text() {
    return condition()
        + " -> "
        + steps.stream().map(ActionName::text).collect(Collectors.joining(", "));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Rule that
        && name().equals(that.name())
        && terms.equals(that.terms)
        && steps.equals(that.steps);
  }

  @Override
  public int hashCode() {
    return Objects.hash(name(), terms, steps);
  }

  @Override
  public String toString() {
    return name() + ": " + text();
  }
}
