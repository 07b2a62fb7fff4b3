package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FileText;
import java.io.IOException;
import java.nio.file.Path;

/** A file that holds one password. */
public final class PasswordFile {
  /** Maximum file size, which fits MQTT's longest password in UTF-16. */
  private static final int BYTES_MAX = 256 << 10;

  private static final String LINE_ENDS = "\n\u000B\f\u0085\u2028\u2029";

  private PasswordFile() {}

  /**
   * Returns the password: the file's text, including spaces but without trailing line breaks.
   *
   * @throws IOException with a message that names the file and the cause
   */
  public static String read(Path file) throws IOException {
    String text;
    try {
      text = FileText.read(file, BYTES_MAX);
    } catch (IOException e) {
      throw new IOException("cannot read the password file " + file + ": " + FileErrors.of(e), e);
    }
    int end = text.length();
    while (end > 0 && LINE_ENDS.indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return text.substring(0, end);
  }
}
