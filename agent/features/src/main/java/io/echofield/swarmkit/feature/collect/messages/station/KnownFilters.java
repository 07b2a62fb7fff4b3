package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.wire.collect.SessionFilters;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The filters whose retained messages are in the spool, so that no later session asks for them, and
 * the former ones that the broker may still apply. Not thread-safe.
 */
final class KnownFilters {
  private static final String FILE = "filters";
  private static final int FILE_BYTES_MAX = 4_096;

  private static final String REQUESTED_FILE = "requested-filters";
  private static final int REQUESTED_BYTES_MAX = 64 * 1_024;

  /** How many of the latest filters are remembered: those of at least four settings. */
  private static final int REQUESTED_MAX = 64;

  /** Time after a subscription within which a broker sends its retained messages. */
  private static final long RETAINED_MILLIS = 5_000;

  private final FileTree tree;
  private final List<String> wanted;
  private final List<String> former;
  private List<String> saved;
  private boolean subscribed;
  private long retainedEndMillis = Long.MAX_VALUE;
  private boolean hasRetained;

  KnownFilters(FileTree tree, List<String> wanted) throws IOException {
    this.tree = tree;
    this.wanted = wanted;
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      saved = read(file, FILE_BYTES_MAX);
    }
    this.former = recordRequest();
  }

  /** Remembers the wanted filters before the broker gets them, and returns all others. */
  private List<String> recordRequest() {
    Set<String> others = new LinkedHashSet<>(saved);
    try (FileTree.Handle file = tree.openToWrite(REQUESTED_FILE, FileTree.PRIVATE)) {
      List<String> requested = read(file, REQUESTED_BYTES_MAX);
      others.addAll(requested);
      if (!requested.containsAll(wanted)) {
        write(
            file,
            Tails.last(Stream.concat(requested.stream(), wanted.stream()).toList(), REQUESTED_MAX));
        file.sync();
      }
    } catch (IOException e) {
      // On a full disk, the backlog must still leave.
    }
    return others.stream().filter(filter -> !wanted.contains(filter)).toList();
  }

  private static List<String> read(FileTree.Handle file, int bytesMax) throws IOException {
    return CheckedRecord.read(file, 0, bytesMax, SessionFilters.parser())
        .orElse(SessionFilters.getDefaultInstance())
        .getFiltersList();
  }

  private static void write(FileTree.Handle file, List<String> filters) throws IOException {
    file.write(0, CheckedRecord.encode(SessionFilters.newBuilder().addAllFilters(filters).build()));
  }

  /** Returns the {@link #saved} filters, and all others that are no longer wanted. */
  List<String> earlier() {
    return Stream.concat(saved.stream(), former.stream()).distinct().toList();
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
        write(file, wanted);
      }
      saved = wanted;
    }
  }
}
