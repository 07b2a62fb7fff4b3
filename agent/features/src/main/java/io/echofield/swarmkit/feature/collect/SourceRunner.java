package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import io.echofield.swarmkit.machine.mount.MountTable;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Runs one source on the real disk, on a thread of its own, so that a hung disk does not block
 * other sources.
 */
final class SourceRunner implements DeliveryHost.Source, RunningSource {
  /** How often an idle source checks that its folder is still the same, and mounted. */
  private static final long CHECK_MILLIS = 60_000;

  private static final long CHECK_MILLIS_MIN = 1_000;

  /** How long changes are gathered before they are examined. */
  private static final long GATHER_MILLIS = 500;

  /** Time without folder activity after which a running step is considered blocked on the disk. */
  private static final long HUNG_MILLIS = 300_000;

  /**
   * Maximum number of queued receipts. Further receipts are dropped, and are sent again when the
   * report is repeated.
   */
  private static final int RECEIPTS_MAX = 16;

  /** Longest time for which a carrier waits for this source before it turns to others. */
  private static final long CALL_MILLIS_MAX = 10_000;

  private final CollectSource source;
  private final CollectEnvironment environment;
  private final Supplier<Optional<BaseContact>> base;
  private final RealFileTree folder;
  private final RealFileTree state;
  private final FolderDisk disk;
  private final WorkerThread thread;
  private final CallQueue<CarriedSource> calls;
  private final Queue<CollectEnvironment.Verified> receipts =
      new ArrayBlockingQueue<>(RECEIPTS_MAX);

  // Read by other threads.
  private volatile SourceSummary summary = SourceSummary.getDefaultInstance();
  private volatile long lastArrivalMillis;
  private volatile long revision;
  private volatile OptionalLong stepStartMillis = OptionalLong.empty();

  // Confined to the source's thread.
  private Optional<Session> session = Optional.empty();
  private Optional<FolderWatcher> watcher = Optional.empty();
  private Optional<Object> folderKey = Optional.empty();

  private List<MountTable.Mount> mounts = List.of();
  private long mountCheckMillis = Long.MIN_VALUE;

  private record Session(FolderStream stream, FileSource sender) {}

  SourceRunner(
      CollectSource source, CollectEnvironment environment, Supplier<Optional<BaseContact>> base) {
    this.source = source;
    this.environment = environment;
    this.base = base;
    this.folder = folderTree();
    this.state = RealFileTree.creating(environment.stateFolder().resolve(source.name()));
    this.disk = FolderDisk.strict(Path.of(source.folder()));
    this.thread = new WorkerThread("collect-" + source.name(), this::step, this::cleanUp);
    this.calls = new CallQueue<>(thread, CALL_MILLIS_MAX, "still reading " + source.folder());
  }

  private RealFileTree folderTree() {
    return new RealFileTree(
        Path.of(source.folder()),
        () -> {
          Set<Object> keys = environment.protectedKeys();
          return new RealFileTree.Root(environment.openFolder(source), keys);
        });
  }

  @Override
  public CollectSource source() {
    return source;
  }

  @Override
  public WorkerThread thread() {
    return thread;
  }

  @Override
  public void onReceipt(CollectEnvironment.Verified receipt) {
    if (receipt.note().hasReceipt() && receipts.offer(receipt)) {
      thread.wake(0);
    }
  }

  @Override
  public <R> R carry(CallQueue.Work<CarriedSource, R> call) throws IOException {
    return calls.call(call);
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public KnownSource status() {
    return KnownSource.newBuilder()
        .setSource(source.name())
        .setSummary(summary())
        .setLastArrival(lastArrivalMillis)
        .build();
  }

  private SourceSummary summary() {
    long now = LinkThread.monoMillis();
    long stalled = now - Math.max(stepStartMillis.orElse(now), folder.lastUseMillis());
    return stalled < HUNG_MILLIS
        ? summary
        : summaryWith(SourceFaults.of(SourceFault.Kind.HUNG, stalled / 1_000, source.folder()));
  }

  private SourceSummary summaryWith(SourceFault fault) {
    return summary.toBuilder().clearFaults().addFaults(fault).build();
  }

  private long step() {
    stepStartMillis = OptionalLong.of(LinkThread.monoMillis());
    try (folder;
        state) {
      if (session.isEmpty()) {
        session = Optional.of(open());
      }
      return work(session.get());
    } catch (IOException e) {
      return fail(e);
    } catch (UncheckedIOException e) {
      return fail(e.getCause());
    } catch (RuntimeException e) {
      long unused = fail(new IOException(e));
      throw e;
    } finally {
      stepStartMillis = OptionalLong.empty();
    }
  }

  private Session open() throws IOException {
    state.delete(RetiredSources.MARKER);
    RandomGenerator random = new SecureRandom();
    Predicate<String> watch = path -> watcher.isPresent() && watcher.get().watch(path);
    FolderStream stream =
        new FolderStream(source, folder, state, watch, LinkThread::monoMillis, random);
    return new Session(
        stream,
        new FileSource(
            source, stream, environment.transport(), environment, this::folderTree, random));
  }

  private long work(Session open) throws IOException {
    FolderScanner scanner = open.stream().scanner();
    Optional<SourceFault> fault = checkFolder(scanner);
    if (watcher.isPresent()) {
      FolderWatcher.Changes changes = watcher.get().drain();
      changes.paths().forEach(scanner::visit);
      if (haveMountsChanged() || changes.incomplete()) {
        scanner.requestScan();
      }
    }
    open.sender().update(base.get(), fault);
    while (!receipts.isEmpty()) {
      CollectEnvironment.Verified receipt = receipts.remove();

      open.sender().onReceipt(receipt.author().author(), receipt.note());
    }
    calls.runAll(new CarriedSource(open.stream(), open.sender()));
    if (open.stream().pollArrival()) {
      lastArrivalMillis = System.currentTimeMillis();
    }
    long pauseMillis = open.sender().step();
    summary = open.sender().summary();
    revision =
        Objects.hash(
            summary.getWaitingFiles(),
            summary.getWaitingBytes(),
            summary.getFaultsCount(),
            open.stream().serial(),
            open.stream().readyCount());
    return Math.min(pauseMillis, fault.isPresent() ? WorkerThread.RETRY_MILLIS : checkMillis());
  }

  /**
   * Returns the longest check interval that still detects violations of {@code max_wait} and {@code
   * expect} in time.
   */
  private long checkMillis() {
    long shortest = Math.min(source.maxWaitMillis(), source.expectMillis().orElse(Long.MAX_VALUE));
    long usual = summary.getWaitingFiles() > 0 ? WorkerThread.RETRY_MILLIS : CHECK_MILLIS;
    return Math.max(CHECK_MILLIS_MIN, Math.min(usual, shortest / 10));
  }

  /**
   * Returns why the folder cannot be used; empty if it is usable. A folder that was replaced is
   * watched and scanned again.
   */
  private Optional<SourceFault> checkFolder(FolderScanner scanner) throws IOException {
    Optional<Object> key = Optional.empty();
    Optional<SourceFault> fault = Optional.empty();
    try {
      key = Optional.of(folder.rootKey());
    } catch (IOException e) {
      fault =
          Optional.of(
              SourceFaults.of(
                  SourceFault.Kind.NO_FOLDER, 1, SourceFaults.detail(source.folder(), e)));
    }
    if (key.isPresent() && key.equals(folderKey)) {
      return Optional.empty();
    }
    stopWatching();
    Optional<FolderDisk.MissingDisk> missing = disk.findMissingDisk();
    if (missing.isPresent()) {
      return Optional.of(
          SourceFaults.of(SourceFault.Kind.NOT_MOUNTED, 1, missing.get().point().toString()));
    } else if (key.isPresent()) {
      disk.rememberMount();
      folderKey = key;
      watcher =
          Optional.of(
              FolderWatcher.start(Path.of(source.folder()), () -> thread.wake(GATHER_MILLIS)));
      scanner.requestScan();
    }
    return fault;
  }

  /**
   * Whether a disk below the folder was mounted or unmounted, which the watcher does not report.
   */
  private boolean haveMountsChanged() {
    if (LinkThread.monoMillis() < mountCheckMillis) {
      return false;
    }
    mountCheckMillis = LinkThread.monoMillis() + WorkerThread.RETRY_MILLIS;
    List<MountTable.Mount> previous = mounts;
    mounts = MountTable.current(Path.of("/proc")).mountsBelow(Path.of(source.folder()));
    return !mounts.equals(previous);
  }

  private void stopWatching() throws IOException {
    Optional<FolderWatcher> old = watcher;
    watcher = Optional.empty();
    folderKey = Optional.empty();
    if (old.isPresent()) {
      old.get().close();
    }
  }

  /**
   * Closes the stream, so that the next step starts from what is on disk. Returns the retry delay.
   */
  private long fail(IOException error) {
    summary = summaryWith(SourceFaults.notRecorded(state, error));
    close(false);
    calls.failAll(error);
    return WorkerThread.RETRY_MILLIS;
  }

  private void cleanUp() {
    close(true);
  }

  private void close(boolean savesClock) {
    if (session.isEmpty()) {
      return;
    }
    session.get().sender().close();
    try (state;
        FolderStream stream = session.get().stream()) {
      stopWatching();
      if (savesClock) {
        stream.saveClock();
      }
    } catch (IOException e) {
      // Ignore the error. The next start performs crash recovery.
    }
    session = Optional.empty();
  }
}
