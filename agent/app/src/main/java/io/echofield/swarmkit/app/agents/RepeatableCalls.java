package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.security.OwnedText;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file next to the API token that lists the calls that are safe to retry. Commands read it when
 * the agent does not respond.
 */
public final class RepeatableCalls {
  private static final String FILE = "http.repeatable";
  private static final int FILE_BYTES_MAX = 65_536;

  private RepeatableCalls() {}

  /**
   * Writes the list of calls that are safe to retry. A failure is ignored, since it only causes
   * extra warnings.
   */
  public static void write(Path tokenFile, Stream<CallSignature> calls) {
    String names =
        calls
            .filter(CallSignature::isRepeatable)
            .map(call -> call.name() + "\n")
            .collect(Collectors.joining());
    try {
      PrivateText.writeCache(tokenFile.resolveSibling(FILE), names);
    } catch (IOException e) {
      // Without the file, commands only warn more often.
    }
  }

  /** Whether the file lists this call. Returns false if it cannot be read. */
  public static boolean contains(Path tokenFile, String call) {
    try {
      return TimedFileReads.await(
              () -> OwnedText.read(tokenFile.resolveSibling(FILE), FILE_BYTES_MAX))
          .text()
          .lines()
          .anyMatch(call::equals);
    } catch (IOException e) {
      return false;
    }
  }
}
