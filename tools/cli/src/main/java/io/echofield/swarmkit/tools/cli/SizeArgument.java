package io.echofield.swarmkit.tools.cli;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** A number of bytes as people write it: {@code 700M}, {@code 4G}. One k is 1,024 bytes. */
public record SizeArgument(long bytes) {
  private static final String UNITS = "KMGT";
  private static final int UNIT_BITS = 10;
  private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,8})([KMGT]?)(I?B)?");

  /** Converts an argument for picocli. */
  public static SizeArgument convert(String text) {
    Matcher size = FORM.matcher(text.toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      throw new TypeConversionException(
          "\"" + text + "\" is not a size; use a value like 700M or 4G");
    }
    int power = size.group(2).isEmpty() ? 0 : UNITS.indexOf(size.group(2)) + 1;
    return new SizeArgument(Long.parseLong(size.group(1)) << (UNIT_BITS * power));
  }
}
