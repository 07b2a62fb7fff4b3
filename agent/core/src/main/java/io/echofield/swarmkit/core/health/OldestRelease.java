package io.echofield.swarmkit.core.health;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The oldest release that this one supports in its swarm. */
public final class OldestRelease {
  /** That release's version. A machine with an earlier one is upgraded to this one first. */
  public static final String VERSION = "0.4.0";

  private static final Pattern NUMBERS =
      Pattern.compile("([0-9]{1,9})\\.([0-9]{1,9})\\.([0-9]{1,9})(?:[-+~].*)?");
  private static final int[] OLDEST = numbersOf(VERSION).orElseThrow();

  private OldestRelease() {}

  /**
   * Returns whether a version is below {@link #VERSION}. Only its three numbers are compared.
   *
   * @param version as a node reports it, such as {@code 0.3.0+COMMIT} or {@code 0.1.0-SNAPSHOT}; an
   *     empty or unreadable one is not below
   */
  public static boolean isBelow(String version) {
    return numbersOf(version).filter(numbers -> Arrays.compare(numbers, OLDEST) < 0).isPresent();
  }

  private static Optional<int[]> numbersOf(String version) {
    Matcher found = NUMBERS.matcher(version);
    if (!found.matches()) {
      return Optional.empty();
    }
    int[] numbers = new int[found.groupCount()];
    Arrays.setAll(numbers, i -> Integer.parseInt(found.group(i + 1)));
    return Optional.of(numbers);
  }
}
