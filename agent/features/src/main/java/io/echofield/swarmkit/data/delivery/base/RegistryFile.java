package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.nio.file.Path;

/** Keeps a {@link SourceRegistry} on disk, at most a minute behind. Thread-safe. */
public final class RegistryFile implements AutoCloseable {
  private static final long SAVE_PAUSE_MILLIS = 60_000;

  private final StateFile<KnownSources> file;
  private final SourceRegistry registry;
  private final Worker worker = new Worker("collect-registry", this::save, this::save);
  private volatile long nextSaveMillis = LinkThread.monoMillis();

  public RegistryFile(Path path) {
    this.file = at(path);
    this.registry =
        new SourceRegistry(
            file.read().orElse(KnownSources.getDefaultInstance()), System::currentTimeMillis);
    registry.setChangeListener(() -> worker.schedule(nextSaveMillis - LinkThread.monoMillis()));
  }

  /** Returns the saved sources; none if the file is missing or damaged. */
  public static KnownSources load(Path path) {
    return at(path).read().orElse(KnownSources.getDefaultInstance());
  }

  public SourceRegistry registry() {
    return registry;
  }

  private void save() {
    nextSaveMillis = LinkThread.monoMillis() + SAVE_PAUSE_MILLIS;
    if (!file.save(KnownSources.newBuilder().addAllSources(registry.all()).build())) {
      worker.schedule(SAVE_PAUSE_MILLIS);
    }
  }

  private static StateFile<KnownSources> at(Path path) {
    return new StateFile<>(FileTrees.REAL, path, KnownSources.parser());
  }

  @Override
  public void close() {
    boolean unused = worker.stop();
  }
}
