package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A remediation rule: while its condition holds, its actions run one after the other.
 *
 * @param name the name shown to operators and in logs; unique on a node
 * @param terms the terms, which must all hold; the first defines the problem, which ends when that
 *     term no longer holds
 * @param steps the actions, the mildest first; the last one is repeated
 */
public record Rule(String name, List<Term> terms, List<ActionName> steps) {
  public static final int TERMS_MAX = 4;
  public static final int STEPS_MAX = 8;

  public Rule {
    terms = checkedCopy(terms, TERMS_MAX, "terms");
    steps = checkedCopy(steps, STEPS_MAX, "steps");
  }

  private static <T> List<T> checkedCopy(List<T> parts, int max, String what) {
    if (parts.isEmpty() || parts.size() > max) {
      throw new IllegalArgumentException("a rule must have 1 to " + max + " " + what);
    }
    return List.copyOf(parts);
  }

  public Term trouble() {
    return terms.getFirst();
  }

  /** Returns the condition as in the configuration. */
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
  public String toString() {
    return name() + ": " + text();
  }
}
