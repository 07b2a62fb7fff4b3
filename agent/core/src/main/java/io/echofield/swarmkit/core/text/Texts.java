package io.echofield.swarmkit.core.text;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** String utilities that do not depend on the locale. */
public final class Texts {
  private Texts() {}

  /**
   * Formats like {@link String#format(String, Object...)} in the root locale. Localised digits or
   * decimal separators would make file names and messages unreadable on other machines.
   */
  @FormatMethod
  public static String format(@FormatString String form, Object... values) {
    return String.format(Locale.ROOT, form, values);
  }

  /** Joins one or more names in the form "a, b and c". */
  public static String joinWithAnd(List<String> names) {
    int last = names.size() - 1;
    return last == 0
        ? names.getFirst()
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }

  /** Formats a size in decimal units: {@code 812 B}, {@code 38.2 MB}. */
  public static String size(long bytes) {
    if (bytes < 1_000) {
      return bytes + " B";
    } else if (bytes < 1_000_000) {
      return format("%.1f kB", bytes / 1e3);
    }
    return bytes < 1_000_000_000 ? format("%.1f MB", bytes / 1e6) : format("%.1f GB", bytes / 1e9);
  }

  /**
   * Checks that a name matches a pattern.
   *
   * @throws IllegalArgumentException if it does not match; the message shows the pattern and the
   *     value
   */
  public static void requireMatch(String what, Pattern pattern, String text) {
    if (!pattern.matcher(text).matches()) {
      throw new IllegalArgumentException(
          what + " must match " + pattern + " but was \"" + text + "\"");
    }
  }

  /** Returns a detail to append to a message; nothing if it is empty. */
  public static String afterColon(String detail) {
    return detail.isEmpty() ? "" : ": " + detail;
  }

  /** Makes a text safe for one line of a file, the log or a terminal. */
  public static String withoutControls(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }

  /** Returns a single-quoted YAML string, in which the only escape is a doubled quote. */
  public static String yamlQuoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
