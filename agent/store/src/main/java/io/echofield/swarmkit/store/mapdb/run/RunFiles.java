package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The files of runs, named by their batches: {@code FIRST-LAST.db} with the cells and {@code
 * FIRST-LAST.seal} with checksums. The seal is written last and deleted first, so a run with a seal
 * is complete.
 */
public final class RunFiles {
  /** Part of the names of quarantined files. */
  public static final String QUARANTINE_MARKER = ".corrupt-";

  private static final String DATA_SUFFIX = ".db";
  private static final String SEAL_SUFFIX = ".seal";

  private final StoreFolder folder;

  public RunFiles(StoreFolder folder) {
    this.folder = folder;
  }

  public StoreFolder folder() {
    return folder;
  }

  public Disk disk() {
    return folder.disk();
  }

  public Path data(BatchRange span) {
    return folder.runs().resolve(span + DATA_SUFFIX);
  }

  public Path seal(BatchRange span) {
    return folder.runs().resolve(span + SEAL_SUFFIX);
  }

  Path temporary(BatchRange span) {
    return folder.runs().resolve(span + DATA_SUFFIX + StoreFolder.TEMPORARY_SUFFIX);
  }

  long bytes(BatchRange span) throws IOException {
    return disk().size(data(span));
  }

  void makeFolder() throws IOException {
    disk().makeFolder(folder.runs());
    disk().forceFolder(folder.root());
  }

  /** Returns the runs with a seal, sorted by their first batch, longer ones first. */
  public List<BatchRange> listSealed() throws IOException {
    return spans(SEAL_SUFFIX);
  }

  /** Renames a finished run into place, then writes its checksum file (seal). */
  void seal(BatchRange span, RunChecksums seal) throws IOException {
    folder.rename(temporary(span), data(span));
    folder.replace(seal(span), seal.text());
  }

  /** Deletes a run. A mapping may keep the file alive for a while, so its space is freed first. */
  public void remove(BatchRange span) throws IOException {
    disk().delete(seal(span));
    disk().forceFolder(folder.runs());
    if (disk().exists(data(span))) {
      try (DiskFile file = disk().openToWrite(data(span))) {
        file.setLength(0);
      }
      disk().delete(data(span));
    }
  }

  /** Deletes temporary files of unfinished runs. */
  public void removeTemporary() throws IOException {
    for (Path file : disk().list(folder.runs(), StoreFolder.TEMPORARY_SUFFIX)) {
      disk().delete(file);
    }
  }

  /** Returns the runs without a seal: unfinished, partly deleted, or with a lost seal. */
  public List<BatchRange> listUnsealed() throws IOException {
    return spans(DATA_SUFFIX).stream().filter(span -> !disk().exists(seal(span))).toList();
  }

  /** Quarantines a damaged run, keeping it for inspection and for {@code ledger repair}. */
  public void quarantine(BatchRange span, String suffix) throws IOException {
    if (disk().exists(seal(span))) {
      disk().rename(seal(span), folder.runs().resolve(span + SEAL_SUFFIX + suffix));
    }
    if (disk().exists(data(span))) {
      disk().rename(data(span), folder.runs().resolve(span + DATA_SUFFIX + suffix));
    }
    disk().forceFolder(folder.runs());
  }

  /** Returns the quarantined runs. */
  public List<Path> listQuarantined() throws IOException {
    return disk().list(folder.runs(), "").stream()
        .filter(file -> StoreFolder.name(file).contains(DATA_SUFFIX + QUARANTINE_MARKER))
        .toList();
  }

  private List<BatchRange> spans(String suffix) throws IOException {
    return disk().list(folder.runs(), suffix).stream()
        .flatMap(file -> BatchRange.of(file).stream())
        .sorted()
        .toList();
  }
}
