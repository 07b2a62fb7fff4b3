package io.echofield.swarmkit.setting;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.time.Spans;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A key of the configuration file that a feature declares, with its default and its parser.
 *
 * @param name {@code KEY} or {@code SECTION.KEY}, in lower case
 * @param parser returns the value of a string, or says what is allowed
 * @param formatter returns a value as {@code config show} prints it
 */
public record Setting<T>(
    String name, T byDefault, Function<String, Decoded<T>> parser, Function<T, String> formatter) {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)?");

  public Setting {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a setting's name must match " + NAME + " but was " + name);
    }
  }

  /** Declares a setting that is true or false. */
  public static Setting<Boolean> flag(String name, boolean byDefault) {
    return new Setting<>(name, byDefault, ValueReader::flag, String::valueOf);
  }

  /** Declares a whole number from {@code min}, which is not negative, to {@code max}. */
  public static Setting<Integer> number(String name, int byDefault, int min, int max) {
    return new Setting<>(
        name, byDefault, text -> ValueReader.whole(text, min, max), String::valueOf);
  }

  /** Declares a duration such as {@code 30s}; all values are milliseconds. */
  public static Setting<Long> duration(
      String name, long defaultMillis, long minMillis, long maxMillis) {
    return new Setting<>(
        name, defaultMillis, text -> ValueReader.duration(text, minMillis, maxMillis), Spans::text);
  }

  /** Declares a list that is empty by default, and that a reader of its own fills. */
  public static <T> Setting<List<T>> list(String name) {
    return new Setting<>(
        name, List.of(), text -> ValueReader.refused("a list", "write [a, b]"), List::toString);
  }

  /** Declares a string; {@link ValueReader} has parsers. */
  public static Setting<String> string(
      String name, String byDefault, Function<String, Decoded<String>> parser) {
    return new Setting<>(name, byDefault, parser, text -> text);
  }
}
