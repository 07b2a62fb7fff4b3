package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.settings.ConfigFile;
import io.echofield.swarmkit.app.settings.FlagReader;
import io.echofield.swarmkit.app.settings.SettingsResolver;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the settings of an agent. Options override the configuration file, which overrides the
 * defaults.
 *
 * <p>The file is the first of {@code --config}, {@code $ECHOFIELD_CONFIG}, {@code echo_config.yaml}
 * in the working folder, and the system-wide file. All errors are reported together. No file is
 * modified.
 */
public final class SettingsLoader {
  private final Surroundings surroundings;

  public SettingsLoader(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /** Reads the settings; invalid user input never causes an exception. */
  public SettingsResult load(AgentFlags flags) {
    Faults faults = new Faults();
    List<String> notices = new ArrayList<>();
    Layer optionLayer = FlagReader.read(flags, surroundings, faults);
    Optional<ConfigFile> file = ConfigFile.find(flags, surroundings, faults);
    Layer fileLayer =
        file.flatMap(found -> found.read(surroundings, faults, notices)).orElseGet(Layer::new);
    SettingsResolver resolver =
        new SettingsResolver(optionLayer, fileLayer, surroundings, faults, notices);
    Optional<Path> path = file.map(ConfigFile::path);
    Settings settings = resolver.settings(path);
    return faults.isEmpty()
        ? new SettingsResult.Loaded(settings, notices, resolver.effectiveSettings(), path)
        : new SettingsResult.Faulty(faults.inOrder());
  }
}
