package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** What the first bytes of a file say about its format. Has no side effects. */
final class FileSignatures {
  /** How many bytes are needed. */
  static final int BYTES = 16;

  /** WAV and AVI, AIFF, CAF, FLAC, FLV, MP3, Matroska and MP4. */
  private static final Pattern RECORDING =
      Pattern.compile("(?s)RIFF|RF64|FORM|caff|fLaC|FLV|ID3|\\x1a\\x45\\xdf\\xa3|....ftyp");

  private FileSignatures() {}

  static boolean isDatabase(Bytes head) {
    return text(head).startsWith("SQLite format 3");
  }

  static boolean isRecording(Bytes head) {
    return RECORDING.matcher(text(head)).lookingAt();
  }

  static boolean isBinary(Bytes head) {
    return text(head).indexOf(0) >= 0;
  }

  private static String text(Bytes head) {
    return new String(head.toArray(), StandardCharsets.ISO_8859_1);
  }
}
