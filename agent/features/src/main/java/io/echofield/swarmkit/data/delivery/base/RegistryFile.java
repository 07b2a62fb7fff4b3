package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.io.IOException;
import java.nio.file.Path;

/** Keeps a {@link SourceRegistry} on disk, at most a minute behind. Thread-safe. */
public final class RegistryFile implements AutoCloseable {
  private static final long SAVE_PAUSE_MILLIS = 60_000;

  private final StateFile<KnownSources> file;
  private final SourceRegistry registry;
  private final Worker worker = new Worker("collect-registry", this::save, this::save);
  private volatile long nextSaveMillis = LinkThread.monoMillis();

  public RegistryFile(Path path) {
    this.file = new StateFile<>(FileTrees.REAL, path, KnownSources.parser());
    this.registry =
        new SourceRegistry(
            file.read().orElse(KnownSources.getDefaultInstance()), System::currentTimeMillis);
    registry.setSaver(this::save);
    registry.setChangeListener(() -> worker.schedule(nextSaveMillis - LinkThread.monoMillis()));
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

  private synchronized void save() {
    nextSaveMillis = LinkThread.monoMillis() + SAVE_PAUSE_MILLIS;
    if (!file.save(KnownSources.newBuilder().addAllSources(registry.all()).build())) {
      worker.schedule(SAVE_PAUSE_MILLIS);
    }
  }

  @Override
  public void close() {
    var _ = worker.stop();
  }
}
