package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Creates the faults that a source reports. */
public final class SourceFaults {
  private static final int DETAIL_BYTES_MAX = 200;
  private static final int PATH_BYTES_MAX = 120;

  private SourceFaults() {}

  public static SourceFault of(SourceFault.Kind kind, long amount, String detail) {
    return SourceFault.newBuilder()
        .setKind(kind)
        .setAmount(amount)
        .setDetail(printable(detail))
        .build();
  }

  public static SourceFault notRecorded(FileTree state, IOException error) {
    return of(SourceFault.Kind.NOT_RECORDED, 1, detail(state.locate("").toString(), error));
  }

  /** Returns the faults of a source that has passed {@code max_wait} or {@code expect}. */
  public static List<SourceFault> overdue(
      SourceOptions source, long waitedMillis, long silentMillis) {
    List<SourceFault> faults = new ArrayList<>();
    if (waitedMillis > source.maxWaitMillis()) {
      faults.add(of(SourceFault.Kind.LATE, waitedMillis / 1_000, ""));
    }
    if (silentMillis > source.expectMillis().orElse(Long.MAX_VALUE)) {
      faults.add(of(SourceFault.Kind.SILENT, silentMillis / 1_000, ""));
    }
    return faults;
  }

  public static List<SourceFault.Kind> kinds(SourceSummary summary) {
    return summary.getFaultsList().stream().map(SourceFault::getKind).toList();
  }

  /** Returns a path with the system's error message, unless that names the path already. */
  public static String detail(String path, IOException error) {
    String message = FileErrors.of(error);
    return path.startsWith("/") && message.contains(path) ? message : detail(path, message);
  }

  public static String detail(String path, String message) {
    return Utf8.clip(path, PATH_BYTES_MAX) + ": " + message;
  }

  /** Shortens a text to one line without control characters, which file names may contain. */
  public static String printable(String text) {
    return Utf8.clip(text.replaceAll("[\\p{Cc}\\p{Cf}]", "?"), DETAIL_BYTES_MAX);
  }
}
