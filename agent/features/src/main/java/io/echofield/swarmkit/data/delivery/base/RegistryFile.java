package io.echofield.swarmkit.data.delivery.base;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps a {@link SourceRegistry} on disk, at most a minute behind. A new source or a larger backlog
 * is saved sooner, because its station may die before it reports again. Thread-safe.
 */
public final class RegistryFile implements AutoCloseable {
  private static final long SAVE_PAUSE_MILLIS = 60_000;

  /** Data that arrives within this time, as most sensor messages do, causes no further write. */
  private static final long BACKLOG_DELAY_MILLIS = 2_000;

  private final StateFile<KnownSources> file;
  private final SourceRegistry registry;
  private final Worker worker = new Worker("collect-registry", this::saveIfDue, this::save);
  private volatile long nextSaveMillis = LinkThread.monoMillis();

  /** The waiting files or messages of each source, at the last save. */
  @GuardedBy("this")
  private Map<SourceKey, Long> savedBacklogs = Map.of();

  public RegistryFile(Path path) {
    this.file = new StateFile<>(FileTrees.REAL, path, KnownSources.parser());
    this.registry =
        new SourceRegistry(
            file.read().orElse(KnownSources.getDefaultInstance()), System::currentTimeMillis);
    registry.setSaver(this::save);
    registry.setChangeListener(
        () -> worker.schedule(Math.min(BACKLOG_DELAY_MILLIS, millisUntilSave())));
  }

  /**
   * Returns the sources of a stopped base; none if the file is missing or damaged. It logs nothing,
   * because a command would print that.
   */
  public static KnownSources load(Path path) {
    try (FileTree folder = FileTrees.REAL.open(path.getParent())) {
      return KnownSources.parseFrom(
          folder.readAll(path.getFileName().toString()).orElse(Bytes.EMPTY).toArray());
    } catch (IOException e) {
      return KnownSources.getDefaultInstance();
    }
  }

  public SourceRegistry registry() {
    return registry;
  }

  private long millisUntilSave() {
    return nextSaveMillis - LinkThread.monoMillis();
  }

  private synchronized void saveIfDue() {
    if (millisUntilSave() <= 0 || registry.all().stream().anyMatch(this::isNewOrHasGrown)) {
      save();
    } else {
      worker.schedule(millisUntilSave());
    }
  }

  private synchronized boolean isNewOrHasGrown(KnownSource source) {
    return backlog(source) > savedBacklogs.getOrDefault(SourceKey.of(source), -1L);
  }

  private static long backlog(KnownSource source) {
    return source.getSummary().getWaitingFiles();
  }

  private synchronized void save() {
    nextSaveMillis = LinkThread.monoMillis() + SAVE_PAUSE_MILLIS;
    List<KnownSource> sources = registry.all();
    savedBacklogs =
        sources.stream().collect(Collectors.toMap(SourceKey::of, RegistryFile::backlog));
    if (!file.save(KnownSources.newBuilder().addAllSources(sources).build())) {
      worker.schedule(SAVE_PAUSE_MILLIS);
    }
  }

  @Override
  public void close() {
    var _ = worker.stop();
  }
}
