package io.echofield.swarmkit.app;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.explain.Preflight;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The result of reading options and files. */
public sealed interface SettingsResult {
  /**
   * Settings that were loaded successfully.
   *
   * @param notices warnings for the user that do not prevent a start
   * @param chosen the effective settings by dotted key, in the order of the structured file format
   * @param file the absolute path of the configuration file that was read
   */
  record Loaded(
      Settings settings,
      List<String> notices,
      Map<String, EffectiveSetting> chosen,
      Optional<Path> file)
      implements SettingsResult {
    public Loaded {
      notices = List.copyOf(notices);
      chosen = Collections.unmodifiableMap(new LinkedHashMap<>(chosen));
    }

    /**
     * Returns the effective settings, including those that {@code swarm create} and {@code join}
     * store in the data folder.
     *
     * @throws AgentException if the stored settings cannot be read
     */
    public Map<String, EffectiveSetting> inForce() throws AgentException {
      return StoredSettings.read(new NodeFolders(settings.dataDir()))
          .effectiveSettings(settings, chosen);
    }

    /** Returns a line for each prerequisite of these settings that this machine does not meet. */
    public List<String> obstacles() {
      return Preflight.ofThisMachine().warnings(settings, chosen, file);
    }
  }

  /**
   * The errors that prevented the settings from loading.
   *
   * @param faults at least one error: those in options first, then those in the file from top to
   *     bottom
   */
  record Faulty(List<Fault> faults) implements SettingsResult {
    public Faulty {
      faults = List.copyOf(faults);
    }
  }

  /**
   * Returns the settings.
   *
   * @throws AgentException if the settings are invalid; the message has the first error and the
   *     number of others
   */
  default Settings orElseThrow() throws AgentException {
    if (this instanceof Loaded loaded) {
      return loaded.settings();
    }
    List<Fault> faults = ((Faulty) this).faults();
    boolean flagsOnly = faults.stream().allMatch(fault -> fault.at().kind() == Origin.Kind.FLAG);
    String others = faults.size() == 1 ? "" : " (and " + (faults.size() - 1) + " more)";
    throw new AgentException(
        flagsOnly ? Exit.USAGE : Exit.CONFIG, faults.getFirst().line() + others, "");
  }

  /** Applies the function that matches this type of result. */
  default <R> R fold(Function<Loaded, R> loaded, Function<Faulty, R> faulty) {
    return this instanceof Loaded good ? loaded.apply(good) : faulty.apply((Faulty) this);
  }
}
