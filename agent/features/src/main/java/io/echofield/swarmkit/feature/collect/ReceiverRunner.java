package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the receiver on the real disk, on a thread of its own. */
final class ReceiverRunner implements DeliveryHost.Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(ReceiverRunner.class);

  /** Minimum pause between saves of the registry, and between checks for abandoned downloads. */
  private static final long TIDY_MILLIS = 60_000;

  /**
   * Longest wait for a carried piece to be stored. The last piece of a large file takes minutes.
   */
  private static final long CALL_MILLIS_MAX = 600_000;

  private static final long IDLE_MILLIS = 86_400_000;

  /**
   * Maximum number of queued reports. Further reports are dropped, and their sources resend them.
   */
  private static final int REPORTS_MAX = 1_024;

  private final CollectEnvironment environment;
  private final Path folder;
  private final FolderDisk disk;
  private final FileTree tree;
  private final SourceRegistry registry;
  private final FileSink receiver;
  private final WorkerThread thread =
      new WorkerThread("collect-receiver", this::step, this::cleanUp);
  private final CallQueue<CarriedReceiver> calls =
      new CallQueue<>(thread, CALL_MILLIS_MAX, "the disk for collected files does not answer");
  private final Queue<Runnable> work = new LinkedBlockingQueue<>();

  // Confined to the receiver's thread.
  private List<KnownSource> saved;
  private long nextSaveMillis = Long.MIN_VALUE;

  ReceiverRunner(CollectEnvironment environment) {
    this.environment = environment;
    this.folder = environment.collectedFolder();
    this.disk = FolderDisk.strict(folder);
    this.tree = new RealFileTree(folder, this::openFolder);
    this.registry = new SourceRegistry(load(environment.registryFile()), System::currentTimeMillis);
    this.saved = registry.all();
    this.receiver =
        new FileSink(
            tree,
            environment::quotaBytes,
            environment.transport(),
            environment,
            registry,
            this::submit,
            LinkThread::monoMillis);
  }

  /** Returns the saved registry, or an empty one if it is missing or damaged. */
  static KnownSources load(Path file) {
    return StateFile.read(file, KnownSources.parser()).orElse(KnownSources.getDefaultInstance());
  }

  private RealFileTree.Root openFolder() throws IOException {
    Optional<FolderDisk.MissingDisk> missing = disk.findMissingDisk();
    if (missing.isPresent()) {
      throw new IOException(missing.get().reason());
    }
    disk.rememberMount();
    return RealFileTree.create(folder);
  }

  SourceRegistry registry() {
    return registry;
  }

  Path folder() {
    return folder;
  }

  WorkerThread thread() {
    return thread;
  }

  @Override
  public List<KnownSource> sources() {
    return registry.all();
  }

  /** Queues a report. Never blocks. */
  void onReport(CollectEnvironment.Verified report) {
    if (work.size() < REPORTS_MAX) {
      submit(
          () -> receiver.onReport(report.author().author(), report.author().name(), report.note()));
    }
  }

  /** Forgets the machines that are no longer members. Never blocks. */
  void onRosterChange() {
    submit(() -> receiver.retainStations(environment.members()));
  }

  @Override
  public <R> R carry(CallQueue.Work<CarriedReceiver, R> call) throws IOException {
    return calls.call(call);
  }

  private void submit(Runnable task) {
    work.add(task);
    thread.wake(0);
  }

  private long step() {
    try (tree) {
      for (int left = work.size(); left > 0; left--) {
        work.remove().run();
      }
      calls.runAll(receiver.carried());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (LinkThread.monoMillis() >= nextSaveMillis) {
      save();
    }
    return receiver.stopAbandoned() || !saved.equals(registry.all()) ? TIDY_MILLIS : IDLE_MILLIS;
  }

  private void save() {
    List<KnownSource> current = registry.all();
    if (current.equals(saved)) {
      return;
    }
    nextSaveMillis = LinkThread.monoMillis() + TIDY_MILLIS;
    try (AtomicFile file = AtomicFile.beside(environment.registryFile())) {
      KnownSources.newBuilder().addAllSources(current).build().writeTo(file.out());
      file.commitWithoutFolderSync(environment.registryFile());
      saved = current;
    } catch (IOException e) {
      LOG.debug("collected=not-saved reason=\"{}\"", FileErrors.of(e));
    }
  }

  private void cleanUp() {
    receiver.close();
    calls.failAll(new IOException("collect is stopping"));
    save();
  }
}
