package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.setting.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A configuration file that was found.
 *
 * @param label the file's name as the user knows it, for error messages
 * @param path the absolute path
 */
public record ConfigFile(String label, Path path) {
  /** The environment variable that names the configuration file. */
  static final String PATH_VARIABLE = "ECHOFIELD_CONFIG";

  /**
   * The environment variable that overrides the file's name in messages. The container image sets
   * it to the source of a generated file.
   */
  private static final String LABEL_VARIABLE = "ECHOFIELD_CONFIG_LABEL";

  public static final String NAME = "echo_config.yaml";

  /** Maximum size of a configuration file. A larger one is rejected. */
  public static final int BYTES_MAX = 65_536;

  /**
   * Finds the configuration file. A file named by an option or the environment must exist;
   * otherwise the working directory is tried, then the system location.
   */
  public static Optional<ConfigFile> find(
      AgentFlags flags, Surroundings surroundings, Faults faults) {
    Optional<String> named = flags.last(Flag.CONFIG);
    if (named.isPresent()) {
      return fromExplicitPath(named.get(), Origin.flag(Flag.CONFIG.text()), surroundings, faults);
    }
    Optional<String> variable = surroundings.variable(PATH_VARIABLE);
    if (variable.isPresent()) {
      String label = surroundings.variable(LABEL_VARIABLE).orElse(variable.get());
      return fromExplicitPath(
              variable.get(), Origin.environment(PATH_VARIABLE), surroundings, faults)
          .map(file -> new ConfigFile(label, file.path()));
    }
    Path here = surroundings.workingFolder().resolve(NAME);
    if (Files.exists(here)) {
      return Optional.of(new ConfigFile(NAME, here));
    }
    Path system = surroundings.systemConfig();
    return Files.exists(system)
        ? Optional.of(new ConfigFile(system.toString(), system))
        : Optional.empty();
  }

  private static Optional<ConfigFile> fromExplicitPath(
      String text, Origin origin, Surroundings surroundings, Faults faults) {
    Optional<Path> path = faults.accept(origin, surroundings.path(text));
    if (path.isPresent() && !Files.isRegularFile(path.get())) {
      faults.add(
          origin,
          Files.exists(path.get())
              ? Wording.quote(text) + " is not a regular file"
              : "there is no file "
                  + Wording.quote(text)
                  + "; correct the path, or make one with: echofield config init");
      return Optional.empty();
    }
    return path.map(file -> new ConfigFile(text, file));
  }

  /**
   * Reads the settings; reports an error and returns empty if the file cannot be read or parsed.
   */
  public Optional<Layer> read(Surroundings surroundings, Faults faults, List<String> notices) {
    Optional<String> text = readText(faults);
    if (text.filter(String::isBlank).isPresent()) {
      notices.add(label + ": the file is empty, using defaults; restore it if it had settings");
    }
    return text.flatMap(yaml -> YamlReader.read(label, yaml, faults))
        .map(content ->
            FileReader.read(content, path.getParent(), surroundings.homeFolder(), faults));
  }

  private Optional<String> readText(Faults faults) {
    try {
      return Optional.of(FileText.read(path, BYTES_MAX));
    } catch (FileText.TooLongException e) {
      faults.add(Origin.file(label), e.getMessage() + "; is this a configuration file?");
    } catch (FileText.NoTextException e) {
      faults.add(Origin.file(label, e.line(), e.column()), e.getMessage());
    } catch (IOException e) {
      faults.add(
          Origin.file(label),
          "cannot be read (" + e.getClass().getSimpleName() + "); check its permissions");
    }
    return Optional.empty();
  }
}
