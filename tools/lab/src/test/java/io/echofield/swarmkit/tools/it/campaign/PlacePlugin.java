package io.echofield.swarmkit.tools.it.campaign;

import com.google.inject.Module;
import com.google.inject.multibindings.Multibinder;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.host.SharedScript;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/**
 * Tells a shared script on which machine it runs, which agents in one process cannot do by its
 * environment. It fills in the machine's folder at the last moment, when all has been decided.
 */
public final class PlacePlugin implements SwarmPlugin {
  static final String PLACEHOLDER = "@PLACE@";

  /**
   * Returns a context class loader for the threads whose agents are to have the campaign's plugins.
   */
  static URLClassLoader loader(Path folder) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(
        services.resolve(SwarmPlugin.class.getName()),
        PlacePlugin.class.getName() + "\n" + ClockPlugin.class.getName());
    return new URLClassLoader(
        new URL[] {folder.toUri().toURL()}, PlacePlugin.class.getClassLoader());
  }

  @Override
  public Module module() {
    return binder ->
        Multibinder.newSetBinder(binder, ExecutionHook.class).addBinding().to(Hook.class);
  }

  static final class Hook implements ExecutionHook {
    private final String place;

    @Inject
    Hook(Settings settings) {
      place = settings.dataDir().getParent().getParent().toString();
    }

    @Override
    public RemediationHandler handler(
        Action action, Job.RunAction job, RemediationHandler handler) {
      if (!SharedScript.isSharedScript(action)) {
        return handler;
      }

      return (parameters, dryRun, deadlineNanos) -> {
        TreeMap<String, String> filled = new TreeMap<>(parameters);
        filled.replaceAll((name, value) -> value.replace(PLACEHOLDER, place));
        return handler.run(filled, dryRun, deadlineNanos);
      };
    }
  }
}
