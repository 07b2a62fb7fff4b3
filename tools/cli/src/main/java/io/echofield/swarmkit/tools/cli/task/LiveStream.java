package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.tools.cli.RemoteStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Prints one stream of a command: first what arrives live, and then the rest of its final output.
 */
final class LiveStream {
  /**
   * Number of characters compared to find where live output overlaps the tail of truncated output.
   */
  private static final int OVERLAP_CHARS = 1_024;

  private final RemoteStream target;
  private final ByteArrayOutputStream printedBytes = new ByteArrayOutputStream();

  /** The first bytes of a character whose rest has not arrived. */
  private Bytes incomplete = Bytes.EMPTY;

  LiveStream(RemoteStream target) {
    this.target = target;
  }

  void print(Bytes bytes) {
    Bytes unprinted = incomplete.concat(bytes);
    Bytes complete = unprinted.slice(0, RemoteStream.completeUtf8Length(unprinted));
    incomplete = unprinted.slice(complete.size(), unprinted.size());
    printedBytes.writeBytes(complete.toArray());
    target.print(complete);
  }

  /**
   * Prints the part of the final output that is not printed yet. Returns false if the final output
   * does not start with the live output.
   */
  boolean finish(Bytes finalOutput) {
    Bytes printed = Bytes.copyOf(printedBytes.toByteArray());
    try (target) {
      if (finalOutput.startsWith(printed)) {
        target.print(finalOutput.slice(printed.size(), finalOutput.size()));
        return true;
      }
      target.print(
          Bytes.copyOf(
              remainingText(text(printed), text(finalOutput)).getBytes(StandardCharsets.UTF_8)));
      return false;
    }
  }

  /**
   * Returns the part of the final output not yet printed. Compares text, because standard error and
   * truncated output are stored without invalid UTF-8 bytes.
   */
  private static String remainingText(String printed, String finalOutput) {
    int gap = finalOutput.indexOf(CommandOutput.TRUNCATION_MARKER);
    if (finalOutput.startsWith(printed)) {
      return finalOutput.substring(printed.length());
    } else if (gap < 0) {
      return finalOutput.isEmpty() || printed.endsWith("\n") ? finalOutput : "\n" + finalOutput;
    }
    String end = finalOutput.substring(gap + CommandOutput.TRUNCATION_MARKER.length());
    String last = printed.substring(Math.max(0, printed.length() - OVERLAP_CHARS));
    int overlap = end.indexOf(last);
    return CommandOutput.TRUNCATION_MARKER
        + (overlap < 0 ? end : end.substring(overlap + last.length()));
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.UTF_8);
  }
}
