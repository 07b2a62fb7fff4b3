package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.settings.ConfigFile;
import io.echofield.swarmkit.app.settings.FlagReader;
import io.echofield.swarmkit.app.settings.SettingsResolver;
import io.echofield.swarmkit.app.settings.ToleratedErrors;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the settings of an agent: flags win over a file, and a file over defaults.
 *
 * <p>The file is the one of {@code --config}, else of {@code $ECHOFIELD_CONFIG}, else {@code
 * echo_config.yaml} in the working folder, else the system's. Reports all faults together. Reads
 * files, changes none.
 */
public final class SettingsLoader {
  private final Surroundings surroundings;

  public SettingsLoader(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /**
   * Reads the settings; never throws for what a user wrote. An error that an earlier release
   * accepted is only a notice.
   */
  public SettingsResult load(AgentFlags flags) {
    Faults faults = new Faults();
    List<String> notices = new ArrayList<>();
    Layer typed = FlagReader.read(flags, surroundings, faults);
    Optional<ConfigFile> file = ConfigFile.find(flags, surroundings, faults);
    Layer written =
        file.flatMap(found -> found.read(surroundings, faults, notices)).orElseGet(Layer::new);
    SettingsResolver choice = new SettingsResolver(typed, written, surroundings, faults, notices);
    Settings settings = choice.settings(file.map(ConfigFile::path));
    if (!faults.areTolerated()) {
      return new SettingsResult.Faulty(faults.inOrder());
    }
    faults.inOrder().forEach(fault -> notices.add(fault.line()));
    Optional<Path> path = file.map(ConfigFile::path);
    return new SettingsResult.Loaded(
        ToleratedErrors.addTo(settings, faults.inOrder(), path), notices, choice.chosen(), path);
  }
}
