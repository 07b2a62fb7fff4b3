package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.remedy.RemedyException;

/** Shortens any text to one line for the log or a task's result. */
public final class OneLine {
  /** Prefix of a result that contains only the end of the output. */
  public static final String TRUNCATION_MARKER = "[...] ";

  /** Longest result of a handler, in bytes of UTF-8. */
  static final int RESULT_BYTES_MAX = 512;

  private OneLine() {}

  /** Replaces control characters with spaces and clips the text to this many bytes of UTF-8. */
  static String of(String text, int bytesMax) {
    return Utf8.clip(text.replaceAll("\\p{Cc}", " "), bytesMax);
  }

  static String result(String text) {
    return of(text, RESULT_BYTES_MAX);
  }

  /** Returns a failure whose message fits into a task's result. */
  static RemedyException failure(String text) {
    return new RemedyException(result(text));
  }
}
