package io.echofield.swarmkit.core.text;

import java.util.regex.Pattern;

/** Quotes text as one word of a shell command that users copy. */
public final class ShellWord {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

  private ShellWord() {}

  /** Returns a string or path, in single quotes if the shell would otherwise interpret it. */
  public static String of(Object word) {
    String text = word.toString();
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
