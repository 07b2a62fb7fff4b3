package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.tools.cli.RemoteStream;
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
  private Bytes arrived = Bytes.EMPTY;

  LiveStream(RemoteStream target) {
    this.target = target;
  }

  void print(Bytes bytes) {
    int printed = RemoteStream.wholeCharacters(arrived);
    arrived = arrived.concat(bytes);
    target.print(arrived.slice(printed, RemoteStream.wholeCharacters(arrived)));
  }

  /** Prints what the final output adds; returns false if it does not begin with the live output. */
  boolean finish(Bytes all) {
    Bytes printed = arrived.slice(0, RemoteStream.wholeCharacters(arrived));
    try (target) {
      if (all.startsWith(printed)) {
        target.print(all.slice(printed.size(), all.size()));
        return true;
      }
      target.print(Bytes.copyOf(rest(text(printed), text(all)).getBytes(StandardCharsets.UTF_8)));
      return false;
    }
  }

  /**
   * Returns the part of the final output not yet printed. Compares text, because standard error and
   * truncated output are stored without invalid UTF-8 bytes.
   */
  private static String rest(String printed, String all) {
    int gap = all.indexOf(CommandOutput.GAP);
    if (all.startsWith(printed)) {
      return all.substring(printed.length());
    } else if (gap < 0) {
      return all.isEmpty() || printed.endsWith("\n") ? all : "\n" + all;
    }
    String end = all.substring(gap + CommandOutput.GAP.length());
    String last = printed.substring(Math.max(0, printed.length() - OVERLAP_CHARS));
    int overlap = end.indexOf(last);
    return CommandOutput.GAP + (overlap < 0 ? end : end.substring(overlap + last.length()));
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.UTF_8);
  }
}
