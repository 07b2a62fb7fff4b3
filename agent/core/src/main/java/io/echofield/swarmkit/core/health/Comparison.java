package io.echofield.swarmkit.core.health;

import java.util.Optional;
import java.util.stream.Stream;

/** How a rule compares a reading with its threshold. */
public enum Comparison {
  LESS("<"),
  LESS_OR_EQUAL("<="),
  GREATER(">"),
  GREATER_OR_EQUAL(">=");

  private final String symbol;

  Comparison(String symbol) {
    this.symbol = symbol;
  }

  /** Returns the operator as written in a rule. */
  public String symbol() {
    return symbol;
  }

  public static Optional<Comparison> ofSymbol(String symbol) {
    return Stream.of(values()).filter(each -> each.symbol.equals(symbol)).findFirst();
  }

  public boolean holds(long value, long threshold) {
    return switch (this) {
      case LESS -> value < threshold;
      case LESS_OR_EQUAL -> value <= threshold;
      case GREATER -> value > threshold;
      case GREATER_OR_EQUAL -> value >= threshold;
    };
  }
}
