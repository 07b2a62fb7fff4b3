package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.folder.StoreErrors;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.LostKeys;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.retention.ArchiveFolder;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.verify.StoreCheck;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Maintains a ledger from outside the node: checks, copies, repairs and compacts it. Checking and
 * copying work while an agent is running; repairing and compacting need exclusive use of the
 * folder.
 */
public final class LedgerMaintenance {
  private final Path folder;
  private final String lockHolder;
  private final Identity identity;
  private final EntryWire codec;
  private final LedgerFiles files;

  private LedgerMaintenance(Path folder, String lockHolder, Identity identity) {
    this.folder = folder;
    this.lockHolder = lockHolder;
    this.identity = identity;
    this.codec = new EntryWire(identity.hash());
    this.files = new LedgerFiles(folder, codec);
  }

  /**
   * Opens the ledger in a data folder.
   *
   * @param swarm the name of the swarm; the IDs of an open swarm depend on it
   * @param lockHolder the caller's name, shown to other programs that find the folder locked
   * @throws AgentException if there is no ledger, or its keys cannot be read
   */
  public static LedgerMaintenance of(Path dataDir, String swarm, String lockHolder)
      throws AgentException {
    NodeFolders folders = new NodeFolders(dataDir);
    if (!Files.isDirectory(folders.store())) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "there is no ledger in " + dataDir,
          "choose the node with -n or --data-dir");
    }
    LostKeys.requireKeys(folders, Optional.empty());
    return new LedgerMaintenance(folders.store(), lockHolder, Identity.load(folders.keys(), swarm));
  }

  /**
   * Checks all files of the ledger against each other; changes nothing.
   *
   * @throws AgentException if the ledger cannot be read
   */
  public StoreCheck.Report verify(Progress progress) throws AgentException {
    return files.read(
        progress,
        view -> {
          StoreCheck.Report report =
              StoreCheck.check(view, identity.hash(), new Ed25519Verifier(), progress);
          return report.isClean() || !view.isStale() ? Optional.of(report) : Optional.empty();
        });
  }

  /** Verifies the archive of forgotten tasks, if there is one, and returns the errors found. */
  public List<String> verifyArchive(Progress progress) {
    return new ArchiveFolder(folder.getParent(), identity.swarm().swarmId(), identity.signer())
        .verify(progress);
  }

  /** Returns a writer for snapshots and exports of the ledger. */
  public LedgerCopies copies(Progress progress) {
    return new LedgerCopies(files, folder, identity, progress);
  }

  /**
   * The result of a repair.
   *
   * @param steps a sentence for each step taken; empty if there was nothing to do
   * @param entriesBefore the number of readable entries before the repair; -1 if unknown
   * @param snapshotIntact false if the given snapshot is damaged or from another swarm
   * @param finalCheck the result of verifying the ledger after the repair
   */
  public record RepairResult(
      List<String> steps,
      long entriesBefore,
      boolean snapshotIntact,
      StoreCheck.Report finalCheck) {}

  /**
   * Repairs the ledger from the files in its folder and, if given, from a snapshot. Damaged files
   * are quarantined, not deleted; peers then supply what is still missing.
   *
   * @param settings the settings of the node that owns the ledger
   * @throws AgentException if an agent uses the folder, or the disk fails
   */
  public RepairResult repair(Settings settings, Optional<Path> snapshot, Progress progress)
      throws AgentException {
    long before = countEntries(progress);
    List<String> steps = new ArrayList<>();
    boolean intact = true;
    try (Agent node = Agent.offline(settings)) {
      steps.addAll(node.storeNotices());
      if (snapshot.isPresent()) {
        intact = restoreFrom(snapshot.get(), node, steps, progress);
      }
    }
    return new RepairResult(steps, before, intact, verify(progress));
  }

  /**
   * Imports a snapshot and describes the outcome in {@code steps}. Returns whether the entire
   * snapshot was intact.
   */
  private boolean restoreFrom(Path snapshot, Agent node, List<String> steps, Progress progress)
      throws AgentException {
    List<String> notes = new ArrayList<>();
    long[] imported = {0};
    StoredKeys keys = readKeys(progress);
    try {
      notes.addAll(
          new SnapshotFile(snapshot, identity, progress)
              .read(keys::find, (entries, proofs) -> imported[0] += node.take(entries, proofs)));
    } catch (IOException e) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "cannot read the snapshot " + snapshot + ": " + FileErrors.of(e),
          "specify another file",
          e);
    }
    steps.addAll(notes);
    steps.add(Texts.format("%d entries were restored from %s", imported[0], snapshot));
    return notes.isEmpty();
  }

  private StoredKeys readKeys(Progress progress) throws AgentException {
    return files.read(progress, view -> Optional.of(StoredKeys.of(identity, view)));
  }

  /**
   * Returns a decoder for captured frames and files of this node's swarm.
   *
   * @throws AgentException if the ledger cannot be read
   */
  public CaptureDecoder decoder(Progress progress) throws AgentException {
    return CaptureDecoder.of(readKeys(progress));
  }

  private long countEntries(Progress progress) {
    try (StoreView view = StoreView.open(folder, codec, progress)) {
      return view.restored().logs().stream().mapToLong(LogState::count).sum();
    } catch (UncheckedIOException | StoreException e) {
      return -1; // The repair that follows reports the error.
    }
  }

  /**
   * Compacts the ledger of a stopped node.
   *
   * @throws AgentException if an agent uses the folder, or the disk is full
   */
  public NodeStore.CompactionResult compact(Progress progress) throws AgentException {
    try (MapDbStore store = new MapDbStore(folder, codec, StoreSettings.of(lockHolder))) {
      store.open();
      return store.compact(progress);
    } catch (StoreException e) {
      throw StoreErrors.toAgentException(e);
    }
  }
}
