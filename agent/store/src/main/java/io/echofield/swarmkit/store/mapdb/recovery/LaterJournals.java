package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.node.event.Write.Counter.Name;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The extra journals that earlier releases began when they could not find the original one (see
 * {@link LocalisedFileNames}). {@link Salvage} adds their entries to the ledger. Not thread-safe.
 */
public final class LaterJournals {
  static final String SUFFIX = ".later";

  private static final String MERGED_MARKER = ".merged-";

  /**
   * The counters carried over from the newest session. Without them the node would mistake its
   * folder for an old copy.
   */
  private static final Set<Name> CARRIED_COUNTERS =
      Set.of(
          Name.SESSION, Name.NONCE, Name.NONCE_BEFORE, Name.HYBRID_TIME, Name.EPOCH, Name.OWN_SEQ);

  private final StoreFolder folder;
  private final List<NumberedFile> files;
  private final Set<Long> sessions = new TreeSet<>();
  private Map<Name, Write> newestCounters = Map.of();

  /** First batch of the segment in which the newest session began. */
  private long newestSessionFirstBatch;

  private LaterJournals(StoreFolder folder, List<NumberedFile> files) {
    this.folder = folder;
    this.files = files;
  }

  static void markForMerge(StoreFolder folder, NumberedFile file) throws IOException {
    file.rename(folder, StoreFolder.name(file.path()) + SUFFIX);
  }

  /** Returns the journals, empty if there are none. */
  public static Optional<LaterJournals> find(StoreFolder folder, EntryCodec entryCodec)
      throws IOException, StoreException {
    List<NumberedFile> files = NumberedFile.listLaterJournals(folder);
    if (files.isEmpty()) {
      return Optional.empty();
    }
    LaterJournals journals = new LaterJournals(folder, files);
    for (NumberedFile file : files) {
      if (file.isSegment()) {
        journals.read(file, new WriteWire(entryCodec));
      }
    }
    return Optional.of(journals);
  }

  private void read(NumberedFile segment, WriteWire batchCodec) throws IOException, StoreException {
    Map<Name, Write> counters = new EnumMap<>(Name.class);
    long[] session = {0};
    var _ =
        segment.read(
            folder,
            batchCodec,
            write -> {
              if (write instanceof Write.Counter counter
                  && CARRIED_COUNTERS.contains(counter.name())) {
                counters.put(counter.name(), counter);
                if (counter.name() == Name.SESSION) {
                  session[0] = counter.value();
                  sessions.add(counter.value());
                }
              }
            });
    if (session[0] > 0 && sessions.stream().noneMatch(other -> other > session[0])) {
      newestCounters = counters;
      newestSessionFirstBatch = segment.firstBatch();
    }
  }

  /**
   * Returns the newest session's counters, which replace the ledger's; empty if they are not newer
   * or may be incomplete.
   *
   * @param session the last session number in the ledger
   */
  public List<Write> countersToRestore(long session) {
    boolean newer = sessions.stream().anyMatch(each -> each > session);
    // If a later segment exists, these counters could make the node reuse sequence numbers.
    boolean isLastSegment =
        files.stream()
            .noneMatch(file -> file.isSegment() && file.firstBatch() > newestSessionFirstBatch);
    return newer && isLastSegment && newestCounters.keySet().containsAll(CARRIED_COUNTERS)
        ? new ArrayList<>(newestCounters.values())
        : List.of();
  }

  /**
   * Returns a warning if the entries of some sessions were overwritten.
   *
   * @param session the last session number in the ledger
   */
  public Optional<String> lossWarning(long session) {
    long later = sessions.stream().filter(each -> each > session).count();
    long last = sessions.stream().mapToLong(each -> each).max().orElse(session);
    long lost = last - session - later;
    if (lost <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        Texts.format(
            "tasks of up to %d earlier start%s may be missing, because a later start"
                + " overwrote files in %s; peers resend what they have",
            lost, lost == 1 ? "" : "s", folder.root()));
  }

  /** Renames the files when all their entries are in the ledger. Nothing reads them any more. */
  public void close() throws IOException {
    String ending = RunChain.quarantineSuffix().replace(RunFiles.QUARANTINE_MARKER, MERGED_MARKER);
    for (NumberedFile file : files) {
      file.rename(folder, StoreFolder.name(file.path()).replace(SUFFIX, ending));
    }
    folder.forceSubfolders();
  }
}
