package io.echofield.swarmkit.tools.it.campaign;

import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.multibindings.OptionalBinder;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.driver.Clocks;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Gives a node's core the wrong clock that its machine had at the agent's start. Code that reads
 * the system's clock directly still gets the right time.
 */
public final class ClockPlugin implements SwarmPlugin {
  /** A file in the machine's folder, with the clock's error in milliseconds. */
  static final String FILE = "clock-error";

  @Override
  public Module module() {
    return binder ->
        OptionalBinder.newOptionalBinder(binder, Clocks.class)
            .setBinding()
            .toProvider(MachineClocks.class);
  }

  static final class MachineClocks implements Provider<Clocks> {
    private final long errorMillis;

    @Inject
    MachineClocks(Settings settings) throws IOException {
      errorMillis =
          Long.parseLong(Files.readString(settings.dataDir().getParent().resolveSibling(FILE)));
    }

    @Override
    public Clocks get() {
      return new Clocks(() -> System.currentTimeMillis() + errorMillis);
    }
  }
}
