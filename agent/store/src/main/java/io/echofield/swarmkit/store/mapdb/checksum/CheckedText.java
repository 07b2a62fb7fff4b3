package io.echofield.swarmkit.store.mapdb.checksum;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.Crc;
import java.nio.charset.StandardCharsets;

/** Small text files whose last line is a checksum of the lines before it. */
public final class CheckedText {
  private CheckedText() {}

  /** Returns the checksum line for a text. */
  public static String checksumLine(String content) {
    byte[] covered = content.getBytes(StandardCharsets.ISO_8859_1);
    return Texts.format("check %08x\n", Crc.of(covered, 0, covered.length));
  }

  /** Whether the checksum in the last line matches the preceding lines. */
  public static boolean isIntact(String text) {
    int last = text.lastIndexOf('\n', text.length() - 2) + 1;
    return text.endsWith("\n")
        && text.substring(last).equals(checksumLine(text.substring(0, last)));
  }
}
