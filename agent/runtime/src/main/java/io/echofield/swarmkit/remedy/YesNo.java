package io.echofield.swarmkit.remedy;

import java.util.Locale;
import java.util.Optional;

/**
 * Parses booleans as YAML does: {@code true}, {@code yes} or {@code on} and their opposites, in any
 * case.
 */
public final class YesNo {
  private YesNo() {}

  /** Parses a boolean; empty for any other string, including 1 and 0. */
  public static Optional<Boolean> of(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> Optional.of(true);
      case "false", "no", "off" -> Optional.of(false);
      default -> Optional.empty();
    };
  }
}
