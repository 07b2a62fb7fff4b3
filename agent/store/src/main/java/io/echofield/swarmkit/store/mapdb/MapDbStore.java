package io.echofield.swarmkit.store.mapdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.FolderLock;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.disk.ReadableDisk;
import io.echofield.swarmkit.store.mapdb.disk.StoreFailures;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.recovery.FormatFile;
import io.echofield.swarmkit.store.mapdb.recovery.LaterJournals;
import io.echofield.swarmkit.store.mapdb.recovery.LostParts;
import io.echofield.swarmkit.store.mapdb.recovery.ReadableFrom;
import io.echofield.swarmkit.store.mapdb.recovery.Recovery;
import io.echofield.swarmkit.store.mapdb.recovery.Salvage;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.Compactor;
import io.echofield.swarmkit.store.mapdb.run.Run;
import io.echofield.swarmkit.store.mapdb.run.RunBuilder;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.MapDbLedger;
import io.echofield.swarmkit.store.mapdb.table.RestoredState;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.store.mapdb.table.WriteBatch;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.mapdb.DBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a node's data in one folder; the package documentation describes crash recovery.
 *
 * <p>Calls are mutually exclusive, so any thread may call {@link #close}. Avoid interrupting the
 * calling thread; a pending interrupt is cleared during a call and restored afterwards.
 */
public final class MapDbStore implements NodeStore {
  private static final Logger LOG = LoggerFactory.getLogger(MapDbStore.class);

  /**
   * Number of reopens, which take about a minute, before unreadable data is given up. The disk of a
   * running node may have failed only for a moment.
   */
  private static final int REOPENS_BEFORE_REPAIR = 6;

  /** Free space below which a start creates the reserve immediately. */
  private static final long SCARCE_BYTES = 1L << 30;

  /** The batch that finds the disk full has no share, so it may take only a 32nd of the reserve. */
  private static final int FIRST_BATCH_DIVISOR = 32;

  // Set at construction.
  private final Disk disk;
  private final ReadableDisk readableDisk;
  private final StoreFolder folder;
  private final RunFiles files;
  private final StoreSettings settings;
  private final EntryCodec entryCodec;
  private final WriteWire batchCodec;
  private final StoreWarnings warnings = new StoreWarnings();
  private final Executor executor;
  private final Compactor compactor;
  private final ToIntFunction<Write> requiredFormat;

  // State of the open store.
  @GuardedBy("this")
  private Optional<FolderLock> lock = Optional.empty();

  private volatile Optional<OpenLedger> openLedger = Optional.empty();
  private int format;
  private int reopensLeft;
  private int lastPayloadBytes;
  private volatile Optional<ReadOnly> reserveState = Optional.empty();

  private final AtomicBoolean compacting = new AtomicBoolean();

  /**
   * Whether an operation has failed. The files are then left untouched until the next open recovers
   * them.
   */
  private boolean failed;

  /** Creates a closed store; {@link #openLedger} creates a missing folder. */
  public MapDbStore(Path folder, EntryCodec codec, StoreSettings settings) {
    this(folder, codec, settings, Disk.real(), MapDbStore::runInBackground);
  }

  /**
   * Creates a store on another file system.
   *
   * @param executor the executor that writes and merges sorted runs
   */
  public MapDbStore(
      Path folder, EntryCodec codec, StoreSettings settings, Disk disk, Executor executor) {
    this(folder, codec, settings, disk, executor, ReadableFrom::of);
  }

  public MapDbStore(
      Path folder,
      EntryCodec codec,
      StoreSettings settings,
      Disk disk,
      Executor executor,
      ToIntFunction<Write> requiredFormat) {
    this.requiredFormat = requiredFormat;
    this.disk = disk;
    this.readableDisk = new ReadableDisk(disk);
    this.folder = new StoreFolder(folder.toAbsolutePath().normalize(), readableDisk);
    this.files = new RunFiles(this.folder);
    this.settings = settings;
    this.entryCodec = codec;
    this.batchCodec = new WriteWire(codec);
    this.executor = executor;
    this.compactor = new Compactor(files, executor, warnings);
  }

  private static void runInBackground(Runnable work) {
    Daemons.start("store-background", work);
  }

  /**
   * Returns a bounded list of warnings about data that was truncated, repaired, rebuilt or
   * quarantined, oldest first. Thread-safe.
   */
  @Override
  public List<String> notices() {
    return warnings.list();
  }

  /**
   * Opens and recovers the store. On a read-only file system the store can be read, and every
   * commit fails.
   */
  @Override
  public synchronized Restored open() throws StoreException {
    if (lock.isPresent()) {
      throw new IllegalStateException("the store is already open");
    }
    boolean interrupted = Thread.interrupted();
    boolean opened = false;
    try {
      readableDisk.setReadOnly(false);
      folder.disk().makeFolder(folder.root());
      if (!FormatFile.exists(folder)) {
        folder.forceAncestors();
      }
      FolderLock taken = FolderLock.acquireForReading(folder.root(), settings.holder());
      lock = Optional.of(taken);
      readableDisk.setReadOnly(taken.isShared());
      Scrubber scrubber = new Scrubber(folder.disk(), true, warnings);
      if (reopensLeft > 0) {
        reopensLeft--;
      } else {
        scrubber = scrubber.treatUnreadableAsDamaged();
      }
      Recovery.RecoveredLedger recovered =
          new Recovery(folder, settings, entryCodec, scrubber, warnings).recover();
      OpenLedger ledger = new OpenLedger(recovered, files, settings, executor, compactor, warnings);
      openLedger = Optional.of(ledger);
      format = recovered.format();
      failed = false;
      if (usesReserve(ledger) || disk.freeBytes(folder.root()) < SCARCE_BYTES) {
        refillReserve();
      }
      updateReserveState(ledger);
      finishRecovery(ledger, recovered);
      Restored restored = restored();
      restored.cursors().forEach(ledger::setCursor);
      opened = true;
      reopensLeft = REOPENS_BEFORE_REPAIR;
      return restored;
    } catch (IOException e) {
      throw StoreFailures.duringOpen(folder.root(), e);
    } catch (UncheckedIOException e) {
      throw StoreFailures.duringOpen(folder.root(), e.getCause());
    } catch (DBException | InternalError e) {
      // InternalError: the disk failed to read a mapped page.
      throw StoreFailures.duringOpen(folder.root(), new IOException(e.toString(), e));
    } finally {
      if (!opened) {
        failed = true;
        close();
      }
      restoreInterrupt(interrupted);
    }
  }

  /** Makes the recovered ledger consistent before anything else uses it. */
  private void finishRecovery(OpenLedger ledger, Recovery.RecoveredLedger recovered)
      throws IOException, StoreException {
    Optional<LaterJournals> later = LaterJournals.find(folder, entryCodec);
    boolean hasHoles = !recovered.holes().isEmpty();
    // On a full disk, the holes stay until a later start can salvage their entries.
    boolean salvages = later.isPresent() || (hasHoles && folder.hasRoomToRepair());
    if (salvages) {
      long saved =
          Salvage.recoverEntries(
              folder, ledger.tables(), entryCodec, writes -> write(ledger, writes));
      if (saved > 0 && hasHoles) {
        warnings.accept(
            Texts.format(
                "%d entries were salvaged from damaged files in %s", saved, folder.root()));
      }
    }
    // A repair resets the epoch first. Until the node opens a new one, that repair may be
    // incomplete.
    boolean wasRepairing = restored().counters().getOrDefault(Write.Counter.Name.EPOCH, -1L) == 0;
    if (salvages || recovered.hasLoss() || (wasRepairing && !readableDisk.isReadOnly())) {
      LostParts.repair(
          ledger.tables(),
          RestoredState.of(ledger.tables(), batchCodec),
          writes -> write(ledger, writes));
      if (recovered.hasLoss() && (salvages || !hasHoles)) {
        try {
          ledger.finishRepair();
        } catch (NoSpaceException e) {
          LOG.warn("store repair=unfinished reason=\"{}\"", e.getMessage());
        }
      }
      if (later.isPresent()) {
        finishJournalMerge(ledger, later.get());
      }
    }
    if (ledger.journal().segments() > 1 && !readableDisk.isReadOnly()) {
      runMaintenance(ledger);
    }
  }

  /** Finishes merging several journals, continuing from the counters of the newest. */
  private void finishJournalMerge(OpenLedger ledger, LaterJournals later)
      throws IOException, StoreException {
    long session =
        RestoredState.of(ledger.tables(), batchCodec)
            .counters()
            .getOrDefault(Write.Counter.Name.SESSION, 0L);
    later.lossWarning(session).ifPresent(warnings);
    List<Write> numbers = later.countersToRestore(session);
    if (!numbers.isEmpty()) {
      write(ledger, numbers);
    }
    later.close();
  }

  @Override
  public synchronized Restored restored() {
    return read(tables -> RestoredState.of(tables, batchCodec))
        .withHeadsAtLoss(openLedger.flatMap(ledger -> ledger.heads().headsAtLoss()));
  }

  @Override
  public LedgerReader reader() {
    return new MapDbLedger(this::read);
  }

  @Override
  public synchronized void commit(List<Write> writes) throws StoreException {
    OpenLedger ledger = requireUsable();
    if (writes.isEmpty()) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    try {
      write(ledger, writes);
      for (Write write : writes) {
        if (write instanceof Write.Cursor cursor) {
          ledger.setCursor(cursor.link(), cursor.arrival());
        }
      }
      runMaintenance(ledger);
    } catch (UncheckedIOException e) {
      throw failure("reading the ledger", e.getCause());
    } finally {
      restoreInterrupt(interrupted);
    }
  }

  @Override
  public synchronized void reserve(List<Write> writes) throws StoreException {
    OpenLedger ledger = requireUsable();
    boolean interrupted = Thread.interrupted();
    try {
      makeRoom(ledger);
      WriteBatch batch =
          read(tables -> WriteBatch.of(writes, tables, WriteBatch.InvalidWritePolicy.REFUSE));
      reserve(ledger, batchCodec.encode(batch.writes()).toArray());
    } catch (UncheckedIOException e) {
      throw failure("reading the ledger", e.getCause());
    } finally {
      restoreInterrupt(interrupted);
    }
  }

  @Override
  public Optional<ReadOnly> reserveState() {
    return reserveState;
  }

  @Override
  public synchronized void charge(ReserveShare share) {
    OpenLedger ledger = openLedger.orElseThrow();
    if (usesReserve(ledger)) {
      try {
        ledger.journal().fullDiskReserve().charge(share, lastPayloadBytes);
      } catch (IOException e) {
        LOG.debug("reserve=not-counted reason=\"{}\"", e.getMessage());
      }
      updateReserveState(ledger);
    }
  }

  @Override
  public synchronized void refillReserve() {
    if (failed || openLedger.isEmpty()) {
      return;
    }
    OpenLedger ledger = openLedger.get();
    try {
      if (ledger.journal().fullDiskReserve().fill()) {
        // If an overdue flush still failed, the next batch would take the new reserve.
        ledger.makeRoom();
        ledger.journal().leaveReserve();
        LOG.info("store=writable reserve=refilled");
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("reserve=not-filled reason=\"{}\"", e.getMessage());
    }
    updateReserveState(ledger);
  }

  private static boolean usesReserve(OpenLedger ledger) {
    return ledger.journal().fullDiskReserve().isInUse();
  }

  private void updateReserveState(OpenLedger ledger) {
    Optional<List<ReserveShare>> shares =
        usesReserve(ledger)
            ? Optional.of(ledger.journal().fullDiskReserve().sharesWithRoom())
            : Optional.empty();
    if (settings.reserveBytes() > 0 && !shares.equals(reserveState.flatMap(ReadOnly::shares))) {
      reserveState =
          shares.map(left ->
              new ReadOnly(ReadOnly.Cause.FULL, StoreFailures.noSpaceText(folder.root()), shares));
      shares.ifPresent(
          left -> LOG.warn("store=store_full action=use-reserve shares_left=\"{}\"", left));
    }
  }

  /**
   * Checks that the disk is writable. After an I/O error, a file system may refuse to open even
   * existing files for writing.
   */
  @Override
  public void checkDisk(boolean byWriting) throws StoreException {
    StoreFolder now = new StoreFolder(folder.root(), disk);
    try {
      if (!disk.exists(now.format())) {
        throw new NoSuchFileException(now.format() + " is gone");
      }
      disk.openToWrite(now.format()).close();
    } catch (IOException e) {
      throw new StoreException(
          StoreException.Reason.IO, "the disk is not writable: " + e.getMessage(), e);
    }
    if (byWriting) {
      try {
        now.tryWriting();
      } catch (IOException e) {
        throw StoreFailures.duringOperation(folder.root(), "trying to write", e);
      }
    }
  }

  @Override
  public List<Path> lostFiles() {
    // Check again, because background maintenance may just have replaced the file.
    return filesInUse()
        .filter(Files::notExists)
        .filter(file -> filesInUse().anyMatch(file::equals))
        .toList();
  }

  @Override
  public Optional<Path> damageMarker() {
    return openLedger.flatMap(ledger -> ledger.quarantine().marker());
  }

  private Stream<Path> filesInUse() {
    return openLedger.stream().flatMap(OpenLedger::filesInUse);
  }

  @Override
  public synchronized long sizeBytes() {
    return folder.sizeBytes();
  }

  @Override
  public synchronized long bufferBytes() {
    return openLedger.map(ledger -> ledger.tables().cells().bufferBytes()).orElse(0L);
  }

  @Override
  public CompactionResult compact() throws StoreException {
    return compact(Progress.NONE);
  }

  /** Merges all runs into one and frees the rest of the space; see {@link NodeStore}. */
  public CompactionResult compact(Progress progress) throws StoreException {
    if (!compacting.compareAndSet(false, true)) {
      throw new StoreException(
          StoreException.Reason.HELD, "the ledger in " + folder.root() + " is being compacted");
    }
    boolean interrupted = Thread.interrupted();
    try {
      long before = sizeBytes();
      OpenLedger ledger = beginCompaction();
      List<BatchRange> spans = ledger.runs().stream().map(Run::span).toList();
      Optional<BatchRange> mergedRange = Optional.empty();
      if (spans.size() > 1) {
        mergedRange = compactor.mergeAll(spans, () -> !isOpen(ledger), progress);
      }
      finishCompaction(ledger, mergedRange);
      return new CompactionResult(before, sizeBytes());
    } catch (IOException | DBException | InternalError e) {
      throw StoreFailures.duringOperation(
          folder.root(), "compacting the ledger", new IOException(e.getMessage(), e));
    } finally {
      compacting.set(false);
      restoreInterrupt(interrupted);
    }
  }

  /** Whether this ledger is still open: the store may have been closed, and even opened again. */
  private boolean isOpen(OpenLedger ledger) {
    return openLedger.filter(now -> now == ledger).isPresent();
  }

  private synchronized OpenLedger beginCompaction() throws StoreException, IOException {
    OpenLedger ledger = requireUsable();
    compactor.stop();
    ledger.flushUnlessSmall();
    long needed = ledger.runs().size() > 1 ? RunBuilder.bytesToMerge(ledger.runs()) : 0;
    long free = disk.freeBytes(folder.root());
    if (needed > free) {
      throw StoreFailures.noSpaceToCompact(folder.root(), needed, free);
    }
    return ledger;
  }

  private synchronized void finishCompaction(OpenLedger ledger, Optional<BatchRange> mergedRange)
      throws StoreException, IOException {
    if (!isOpen(ledger) || (mergedRange.isEmpty() && ledger.runs().size() > 1)) {
      throw new StoreException(
          StoreException.Reason.IO,
          "the ledger in %s was closed during compaction: nothing has changed"
              .formatted(folder.root()));
    }
    ledger.finishCompaction(mergedRange);
  }

  @Override
  public synchronized void close() {
    boolean interrupted = Thread.interrupted();
    try {
      compactor.stop();
      if (openLedger.isPresent()) {
        openLedger.get().close();
      }
    } catch (IOException | RuntimeException e) {
      // Nothing is lost: every acknowledged batch is in the journal.
      LOG.warn("store folder={} close failed: {}", folder.root(), e.toString());
    } finally {
      openLedger = Optional.empty();
      unlock();
      restoreInterrupt(interrupted);
    }
  }

  @GuardedBy("this")
  private void unlock() {
    try {
      if (lock.isPresent()) {
        lock.get().close();
      }
    } catch (IOException e) {
      LOG.warn("store folder={} unlock failed: {}", folder.root(), e.toString());
    } finally {
      lock = Optional.empty();
    }
  }

  /** Writes and applies one batch. */
  private void write(OpenLedger ledger, List<Write> writes) throws StoreException {
    WriteBatch batch =
        read(tables -> WriteBatch.of(writes, tables, WriteBatch.InvalidWritePolicy.REFUSE));
    byte[] payload = batchCodec.encode(batch.writes()).toArray();
    try {
      append(ledger, batch, payload);
    } catch (StoreException e) {
      if (e.reason() != StoreException.Reason.NO_SPACE
          || !enterReserve(ledger)
          || payload.length > ledger.journal().fullDiskReserve().bytes() / FIRST_BATCH_DIVISOR) {
        throw e;
      }
      append(ledger, batch, payload);
    }
    try {
      batch.apply(ledger.tables(), batchCodec);
    } catch (RuntimeException | Error e) {
      // The batch is durable: the next open applies it from the journal.
      throw failure("applying a batch to the ledger", new IOException(e));
    }
  }

  private void append(OpenLedger ledger, WriteBatch batch, byte[] payload) throws StoreException {
    makeRoom(ledger);
    reserve(ledger, payload);
    try {
      raiseFormat(batch.writes());
      ledger.heads().onCommitted(ledger.journal().append(payload), batch.writes());
      lastPayloadBytes = payload.length;
    } catch (NoSpaceException e) {
      throw StoreFailures.noSpace(folder.root(), e);
    } catch (IOException e) {
      throw failure("writing the journal", e);
    }
  }

  private boolean enterReserve(OpenLedger ledger) throws StoreException {
    try {
      return ledger.journal().enterReserve(ledger.tables().lastArrival());
    } catch (IOException e) {
      if (StoreFailures.noSpace(e) && !usesReserve(ledger)) {
        return false;
      }
      throw failure("opening the reserve", e);
    } finally {
      updateReserveState(ledger);
    }
  }

  private void runMaintenance(OpenLedger ledger) {
    if (!usesReserve(ledger)) {
      ledger.runMaintenance(!compacting.get());
    }
  }

  /** Raises the store's format version before a write that earlier releases cannot read. */
  private void raiseFormat(List<Write> writes) throws IOException {
    for (Write write : writes) {
      int needed = requiredFormat.applyAsInt(write);
      if (needed > format) {
        FormatFile.set(folder, needed);
        format = needed;
      }
    }
  }

  private void reserve(OpenLedger ledger, byte[] payload) throws StoreException {
    try {
      ledger.journal().reserve(payload.length);
    } catch (IOException e) {
      if (StoreFailures.noSpace(e)) {
        throw StoreFailures.noSpace(folder.root(), e);
      }
      throw failure("reserving space", e);
    }
  }

  private void makeRoom(OpenLedger ledger) throws StoreException {
    try {
      if (!usesReserve(ledger)) {
        ledger.makeRoom();
      }
    } catch (IOException e) {
      throw StoreFailures.duringOperation(folder.root(), "writing a run of the ledger", e);
    }
  }

  private StoreException failure(String operation, IOException cause) {
    failed = true;
    return new StoreException(
        StoreException.Reason.IO,
        "the disk failed while %s in %s: %s"
            .formatted(operation, folder.root(), cause.getMessage()),
        cause);
  }

  private synchronized <T> T read(Function<Tables, T> lookUp) {
    OpenLedger ledger =
        openLedger.orElseThrow(() -> new IllegalStateException("the store is not open"));
    try {
      return lookUp.apply(ledger.tables());
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw e;
    } catch (UncheckedIOException e) {
      failed = true;
      throw e;
    } catch (RuntimeException | Error e) {
      // MapDB reports damage by arbitrary exceptions.
      failed = true;
      throw new UncheckedIOException(
          new IOException("the ledger in " + folder.root() + " is damaged: " + e, e));
    }
  }

  private OpenLedger requireUsable() throws StoreException {
    if (failed) {
      throw new StoreException(
          StoreException.Reason.IO,
          "the store in " + folder.root() + " has failed: close and reopen it");
    }
    return openLedger.orElseThrow(() -> new IllegalStateException("the store is not open"));
  }

  private static void restoreInterrupt(boolean interrupted) {
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
