package io.echofield.swarmkit.tools.measure;

import io.echofield.swarmkit.core.text.Texts;
import java.util.regex.Pattern;

/**
 * A size that users can choose with {@code --name N}. A name means the same in all benchmarks; the
 * default may differ.
 *
 * @param name lower-case letters and hyphens
 * @param description what the parameter counts, with its unit
 */
public record BenchParameter(
    String name, String description, long defaultValue, long min, long max) {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z-]*");

  public BenchParameter {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a parameter's name must match " + NAME + " but was \"" + name + "\"");
    }
    checkRange(name, defaultValue, min, max);
  }

  /**
   * Returns the value after checking its range.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  long checkRange(long value) {
    return checkRange(name, value, min, max);
  }

  private static long checkRange(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          Texts.format("--%s must be between %d and %d, but was %d", name, min, max, value));
    }
    return value;
  }
}
