package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.nio.file.Path;
import java.util.List;

/** Keeps a {@link SourceRegistry} on disk, at most a minute behind. Thread-safe. */
public final class RegistryFile implements AutoCloseable {
  private static final long SAVE_PAUSE_MILLIS = 60_000;

  private final Path file;
  private final SourceRegistry registry;
  private final Worker worker = new Worker("collect-registry", this::save, this::save);
  private volatile long nextSaveMillis = LinkThread.monoMillis();

  // Confined to the worker's thread.
  private List<KnownSource> saved;

  public RegistryFile(Path file) {
    this.file = file;
    this.registry = new SourceRegistry(load(file), System::currentTimeMillis);
    this.saved = registry.all();
    registry.setChangeListener(() -> worker.schedule(nextSaveMillis - LinkThread.monoMillis()));
  }

  /** Returns the saved sources; none if the file is missing or damaged. */
  public static KnownSources load(Path file) {
    return StateFile.read(file, KnownSources.parser()).orElse(KnownSources.getDefaultInstance());
  }

  public SourceRegistry registry() {
    return registry;
  }

  private void save() {
    List<KnownSource> current = registry.all();
    if (!current.equals(saved)) {
      nextSaveMillis = LinkThread.monoMillis() + SAVE_PAUSE_MILLIS;
      StateFile.write(file, KnownSources.newBuilder().addAllSources(current).build());
      saved = current;
    }
  }

  @Override
  public void close() {
    boolean unused = worker.stop();
  }
}
