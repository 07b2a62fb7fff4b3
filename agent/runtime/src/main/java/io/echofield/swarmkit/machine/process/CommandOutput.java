package io.echofield.swarmkit.machine.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of a command run with {@code echofield run}. Nodes store and send it as a single
 * human-readable {@link #text} (G-9). Immutable.
 *
 * @param out standard output, byte for byte
 * @param errors standard error
 * @param complete false if either stream was truncated
 */
public record CommandOutput(Bytes out, String errors, boolean complete) {
  /** The marker that replaces the middle of a truncated stream. */
  public static final String TRUNCATION_MARKER = "\n[... the middle is left out ...]\n";

  private static final String SEPARATOR = "\n--- end of standard output";
  private static final String BASE64 = " in Base64";
  private static final String INCOMPLETE = ", incomplete";
  private static final Pattern SEPARATOR_LINE =
      Pattern.compile(SEPARATOR + "(" + BASE64 + ")?(" + INCOMPLETE + ")? ---\n");

  /** Returns the output of a command that printed only this text. */
  public static CommandOutput plain(String out, boolean complete) {
    return new CommandOutput(Bytes.copyOf(out.getBytes(UTF_8)), "", complete);
  }

  /** Parses the result of {@link #text}. */
  public static CommandOutput parse(String text) {
    int mark = text.lastIndexOf(SEPARATOR);
    Matcher end = SEPARATOR_LINE.matcher(text).region(Math.max(0, mark), text.length());
    if (!end.lookingAt()) {
      return plain(text, true);
    }
    byte[] out = text.substring(0, mark).getBytes(UTF_8);
    return new CommandOutput(
        Bytes.copyOf(end.group(1) == null ? out : Base64.getMimeDecoder().decode(out)),
        text.substring(end.end()),
        end.group(2) == null);
  }

  /** Returns standard output as a string, with replacement characters for invalid UTF-8. */
  public String outText() {
    return new String(out.toArray(), UTF_8);
  }

  public boolean isBinary() {
    return !plain(outText(), true).out.equals(out);
  }

  /**
   * Returns the stored form: standard output, followed if necessary by a separator line and
   * standard error.
   */
  public String text() {
    // Truncation may split a character; that is no reason to encode the whole output as Base64.
    boolean encoded = complete && isBinary();
    if (!encoded && complete && errors.isEmpty() && !outText().contains(SEPARATOR)) {
      return outText();
    }
    return (encoded ? Base64.getMimeEncoder().encodeToString(out.toArray()) : outText())
        + SEPARATOR
        + (encoded ? BASE64 : "")
        + (complete ? "" : INCOMPLETE)
        + " ---"
        + ("\n" + errors).replace(SEPARATOR, "\n " + SEPARATOR.strip());
  }
}
