package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.core.heal.Term;
import java.util.Optional;

/** A term of a rule that has the form {@code NAME up} or {@code NAME down}. */
record CheckTerm(String check, boolean isUp) {
  /**
   * Converts a term of the form {@code NAME up} or {@code NAME down}; returns empty for other
   * terms.
   */
  static Optional<CheckTerm> of(Term term) {
    if (!term.reading().endsWith(Term.UP)) {
      return Optional.empty();
    }
    String check = term.reading().substring(0, term.reading().length() - Term.UP.length());
    boolean isUp = term.equals(Term.up(check, term.hold()));
    return isUp || term.equals(Term.down(check, term.hold()))
        ? Optional.of(new CheckTerm(check, isUp))
        : Optional.empty();
  }
}
