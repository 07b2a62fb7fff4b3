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
   * All is right.
   *
   * @param notices lines for the user that stop nothing
   * @param chosen by the dotted keys of the structured file, in its order
   * @param file the configuration file that was read, absolute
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
     * The effective settings, with those that {@code swarm create} and {@code join} keep in the
     * data folder.
     *
     * @throws AgentException if that cannot be read
     */
    public Map<String, EffectiveSetting> inForce() throws AgentException {
      return StoredSettings.read(new NodeFolders(settings.dataDir())).inForce(settings, chosen);
    }

    /**
     * Lines about what an agent with these settings lacks on this machine; none if it lacks
     * nothing.
     */
    public List<String> obstacles() {
      return Preflight.ofThisMachine().lines(settings, chosen, file);
    }
  }

  /**
   * Something is wrong.
   *
   * @param faults one or more: flags first, then a file from top to bottom
   */
  record Faulty(List<Fault> faults) implements SettingsResult {
    public Faulty {
      faults = List.copyOf(faults);
    }
  }

  /**
   * Returns the settings.
   *
   * @throws AgentException if something is wrong; it names the first fault and counts the others
   */
  default Settings orElseThrow() throws AgentException {
    if (this instanceof Loaded loaded) {
      return loaded.settings();
    }
    List<Fault> faults = ((Faulty) this).faults();
    boolean flagsOnly = faults.stream().allMatch(fault -> fault.at().kind() == Origin.Kind.FLAG);
    String others = faults.size() == 1 ? "" : " (and " + (faults.size() - 1) + " more)";
    throw new AgentException(
        flagsOnly ? Exit.USAGE : Exit.CONFIG, faults.get(0).line() + others, "");
  }

  /** Calls the one function that fits. */
  default <R> R fold(Function<Loaded, R> loaded, Function<Faulty, R> faulty) {
    return this instanceof Loaded good ? loaded.apply(good) : faulty.apply((Faulty) this);
  }
}
