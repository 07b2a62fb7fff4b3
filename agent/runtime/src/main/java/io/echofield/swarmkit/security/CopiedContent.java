package io.echofield.swarmkit.security;

import io.echofield.swarmkit.machine.FileText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * What a file with a {@link SecondCopy} contains. This decides which changes are damage, and which
 * are edits. Zeros, junk and a cut within a line are always damage. So is a cut that removes the
 * {@link #LAST_LINE}.
 */
public enum CopiedContent {
  /** Nobody edits it, so each cut is damage. */
  KEY,
  /** Its owner may remove the last lines, but not all. */
  SETTINGS,
  /** Like {@link #SETTINGS}, and revocable. */
  LOGINS,
  /** Consent or a pause. It is revocable, and its owner may empty it. */
  DECISION;

  /** Ends a text, so that a cut at the end of a line differs from an edit. */
  public static final String LAST_LINE =
      "# Keep this last line. It shows that the file is complete.\n";

  private static final int SECTOR_BYTES = 512;

  /** A slip of the finger leaves fewer control characters. A sector of junk has about 50. */
  private static final int JUNK_CONTROLS_MIN = 4;

  /** Whether a copy that may be outdated is worse than none. */
  boolean isRevocable() {
    return this == LOGINS || this == DECISION;
  }

  /** Whether a content that differs from its copy is damaged. */
  boolean isDamaged(byte[] found, byte[] copy) {
    int end = found.length;
    if (end == 0) {
      return this != DECISION;
    } else if (Arrays.mismatch(found, copy) == end) {
      String kept = characters(found);
      String whole = characters(copy);
      boolean lostLastLine = whole.endsWith(LAST_LINE) && end < copy.length - LAST_LINE.length();
      return this == KEY || lostLastLine || !(kept.endsWith("\n") || whole.startsWith(kept + "\n"));
    }
    return !isBinary(copy) && (isBinary(found) || hasOverwrittenSector(found, copy));
  }

  /**
   * Returns the text, or else one character for each byte. An edit that was saved in another code
   * page is no damage: it must stay, so that the reader of the file can refuse it.
   */
  private static String characters(byte[] content) {
    try {
      return FileText.read(content);
    } catch (IOException e) {
      return new String(content, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    }
  }

  private static boolean isBinary(byte[] content) {
    String text = characters(content);
    long controls = text.chars().filter(c -> c < ' ' && "\t\n\033".indexOf(c) < 0).count();
    return text.contains("\0")
        || controls >= JUNK_CONTROLS_MIN
        || (!text.contains("\n") && text.chars().filter(c -> c > '~').count() > text.length() / 2);
  }

  /** Whether the size is that of the copy or of whole sectors, and a sector has lost its lines. */
  private static boolean hasOverwrittenSector(byte[] found, byte[] copy) {
    return (found.length == copy.length || found.length % SECTOR_BYTES == 0)
        && IntStream.iterate(0, at -> at < found.length, at -> at + SECTOR_BYTES)
            .anyMatch(at -> hasLineEnd(copy, at) && !hasLineEnd(found, at));
  }

  private static boolean hasLineEnd(byte[] content, int sectorStart) {
    return IntStream.range(sectorStart, Math.min(content.length, sectorStart + SECTOR_BYTES))
        .anyMatch(at -> content[at] == '\n');
  }
}
