package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.wire.collect.SessionFilters;
import java.io.IOException;
import java.util.List;

/**
 * The filters whose retained messages are in the spool, so that no later session asks for them. Not
 * thread-safe.
 */
final class KnownFilters {
  private static final String FILE = "filters";
  private static final int FILE_BYTES_MAX = 4_096;

  /** Time after a subscription within which a broker sends its retained messages. */
  private static final long RETAINED_MILLIS = 5_000;

  private final FileTree tree;
  private final List<String> wanted;
  private List<String> saved;
  private boolean subscribed;
  private long retainedEndMillis = Long.MAX_VALUE;
  private boolean hasRetained;

  KnownFilters(FileTree tree, List<String> wanted) throws IOException {
    this.tree = tree;
    this.wanted = wanted;
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      saved =
          CheckedRecord.read(file, 0, FILE_BYTES_MAX, SessionFilters.parser())
              .orElse(SessionFilters.getDefaultInstance())
              .getFiltersList();
    }
  }

  List<String> saved() {
    return saved;
  }

  void setSubscribed(boolean active, long nowMillis) {
    subscribed = active;
    retainedEndMillis =
        active ? Math.min(retainedEndMillis, nowMillis + RETAINED_MILLIS) : Long.MAX_VALUE;
  }

  void onSpooled(boolean retained) {
    hasRetained |= retained;
  }

  /** Saves the filters unless retained messages may still come. Call when no message waits. */
  void onDrained(long nowMillis) throws IOException {
    if (subscribed && (hasRetained || nowMillis >= retainedEndMillis)) {
      save();
    }
  }

  /** Saves what an interrupted step has left unsaved. */
  void finish() throws IOException {
    if (hasRetained) {
      save();
    }
  }

  private void save() throws IOException {
    if (!saved.equals(wanted)) {
      try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
        file.write(
            0, CheckedRecord.encode(SessionFilters.newBuilder().addAllFilters(wanted).build()));
      }
      saved = wanted;
    }
  }
}
