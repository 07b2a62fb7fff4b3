package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;

/** Creates the faults that a source reports. */
final class SourceFaults {
  private static final int DETAIL_BYTES_MAX = 200;
  private static final int PATH_BYTES_MAX = 120;

  private SourceFaults() {}

  static SourceFault of(SourceFault.Kind kind, long amount, String detail) {
    return SourceFault.newBuilder()
        .setKind(kind)
        .setAmount(amount)
        .setDetail(printable(detail))
        .build();
  }

  /** Returns a path with the system's error message, unless that names the path already. */
  static String detail(String path, IOException error) {
    String message = FileErrors.of(error);
    return path.startsWith("/") && message.contains(path) ? message : detail(path, message);
  }

  static String detail(String path, String message) {
    return Utf8.clip(path, PATH_BYTES_MAX) + ": " + message;
  }

  /** Shortens a text to one line without control characters, which file names may contain. */
  static String printable(String text) {
    return Utf8.clip(text.replaceAll("[\\p{Cc}\\p{Cf}]", "?"), DETAIL_BYTES_MAX);
  }
}
