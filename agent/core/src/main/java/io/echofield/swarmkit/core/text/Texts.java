package io.echofield.swarmkit.core.text;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.util.List;
import java.util.Locale;

/** Texts that are the same on every machine, whatever language it is set to. */
public final class Texts {
  private Texts() {}

  /**
   * Formats like {@link String#format(String, Object...)}, always with the digits 0 to 9 and a
   * decimal point. The language of the machine decides about both otherwise, so a file name or a
   * message could not be read again on another one.
   */
  @FormatMethod
  public static String format(@FormatString String form, Object... values) {
    return String.format(Locale.ROOT, form, values);
  }

  /** Lists at least one name as in a sentence: a, b and c. */
  public static String joined(List<String> names) {
    int last = names.size() - 1;
    return last == 0
        ? names.get(0)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }
}
