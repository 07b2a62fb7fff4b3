package io.echofield.swarmkit.check;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a health check gave no readings. Its text is in the released field {@code faults}, which
 * commands of other versions parse, so its form must not change.
 */
public record CheckFault(String check, String why) {
  private static final Pattern TEXT = Pattern.compile("(?:check )?(.*?): (.*)", Pattern.DOTALL);

  public String text() {
    return "check " + check + ": " + why;
  }

  public static Optional<CheckFault> read(String text) {
    return Optional.of(TEXT.matcher(text))
        .filter(Matcher::matches)
        .map(found -> new CheckFault(found.group(1), found.group(2)));
  }
}
