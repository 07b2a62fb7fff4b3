package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.agents.HostNodes;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.feature.carry.bundle.BundleAuthor;
import io.echofield.swarmkit.feature.carry.bundle.BundleFiles;
import io.echofield.swarmkit.feature.carry.bundle.LedgerSource;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes a ledger into files: snapshots, and exports that are carried to other nodes. */
public final class LedgerCopies {
  private final LedgerFiles files;
  private final Path folder;
  private final Identity identity;
  private final Progress progress;

  public LedgerCopies(LedgerFiles files, Path folder, Identity identity, Progress progress) {
    this.files = files;
    this.folder = folder;
    this.identity = identity;
    this.progress = progress;
  }

  /** A snapshot that was written. */
  public record Snapshot(Path file, long entries, long bytes) {}

  /**
   * Writes the whole ledger to a file atomically, replacing any earlier snapshot.
   *
   * @param overwrite whether to replace a file that is not a snapshot
   * @throws AgentException also if the ledger is damaged
   */
  public Snapshot snapshot(Path file, boolean overwrite) throws AgentException {
    checkTarget(file, overwrite);
    return files.read(progress, view -> Optional.of(snapshot(view, file)));
  }

  private void checkTarget(Path file, boolean overwrite) throws AgentException {
    Path target = file.toAbsolutePath().normalize();
    boolean notRegularFile = Files.exists(target) && !Files.isRegularFile(target);
    if (notRegularFile || target.startsWith(folder.toAbsolutePath().normalize().getParent())) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          file + (notRegularFile ? " is not a file" : " is in the node's own data folder"),
          "choose another location for the file");
    }
    try {
      if (Files.exists(target) && !overwrite && !SnapshotFile.isSnapshotOrEmpty(target)) {
        throw new AgentException(
            Exit.CANNOT_CREATE,
            file + " exists and is not a snapshot",
            "choose another location, or replace it with --yes");
      }
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot read " + file + ": " + FileErrors.of(e),
          "choose another file",
          e);
    }
  }

  private static void requireIntact(StoreView view) throws AgentException {
    if (!view.faults().isEmpty()) {
      throw new AgentException(
          Exit.FAILED,
          "the ledger is damaged: " + view.faults().getFirst(),
          "list the errors with echofield ledger verify; fix them with echofield ledger repair");
    }
  }

  private Snapshot snapshot(StoreView view, Path file) throws AgentException {
    requireIntact(view);
    try {
      long entries = new SnapshotFile(file, identity, progress).write(view);
      return new Snapshot(file, entries, Files.size(file));
    } catch (UncheckedIOException e) {
      throw readError(e);
    } catch (IOException e) {
      throw writeError(file, e, "choose another location");
    }
  }

  /**
   * Writes entries to one or more files that are carried to other nodes.
   *
   * @param file the first output file; further file names are derived from it
   * @param overwrite whether to replace a file that is not a bundle
   * @param volumeBytesMax the size limit of each file
   * @param arrivals the arrival numbers of the entries to export; empty for all
   * @throws AgentException if a file cannot be written, or the ledger is damaged
   */
  public BundleFiles.WriteResult export(
      Path file, boolean overwrite, long volumeBytesMax, Optional<SeqRanges> arrivals)
      throws AgentException {
    checkTarget(file, overwrite);
    return files.read(progress, view -> Optional.of(export(view, file, volumeBytesMax, arrivals)));
  }

  private BundleFiles.WriteResult export(
      StoreView view, Path file, long volumeBytesMax, Optional<SeqRanges> wanted)
      throws AgentException {
    requireIntact(view);
    Restored restored = view.restored();
    LedgerSource source =
        new LedgerSource() {
          @Override
          public List<LogState> logs() {
            return restored.logs();
          }

          @Override
          public long forgottenEntries() {
            return view.restored().floor().floor().forgottenEntries();
          }

          @Override
          public List<StoredEntry> entriesAfter(long arrival) {
            return view.reader().arrivals(arrival, PAGE_ENTRIES);
          }
        };
    SeqRanges arrivals = wanted.orElseGet(() -> SeqRanges.upTo(restored.arrivals()));
    String name =
        HostNodes.lastNodeName(folder.toAbsolutePath().getParent(), MachineIdentity.ofThisMachine())
            .map(NodeId::text)
            .orElse("");
    BundleAuthor author =
        new BundleAuthor(
            identity.signer(),
            identity.swarm().swarmId(),
            name,
            StoredKeys.of(identity, view)::forExport);
    try {
      BundleFiles.WriteResult written =
          new BundleFiles(author, source, volumeBytesMax, progress)
              .write(arrivals, number -> BundleFiles.volume(file, number));
      BundleFiles.removeExtraVolumes(file, written.files().size());
      return written;
    } catch (UncheckedIOException e) {
      throw readError(e);
    } catch (IOException e) {
      throw writeError(file, e, "insert the drive again; then repeat the command");
    }
  }

  /** Returns the error for a failure to read the ledger's files. */
  private static AgentException readError(UncheckedIOException e) {
    return new AgentException(Exit.FAILED, e.getCause().getMessage(), "echofield ledger verify", e);
  }

  private static AgentException writeError(Path file, IOException e, String alternativeAdvice) {
    return new AgentException(
        Exit.CANNOT_CREATE,
        "cannot write " + file + ": " + FileErrors.of(e),
        FileErrors.advice(file, e) + ", or " + alternativeAdvice,
        e);
  }
}
