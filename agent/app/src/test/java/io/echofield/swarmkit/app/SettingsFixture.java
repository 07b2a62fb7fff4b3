package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.ConfigFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A user's machine in a temporary folder. */
public final class SettingsFixture {
  public final Path work;
  public final Path home;
  final Path system;
  public final Map<String, String> environment = new HashMap<>();
  String hostName = "Rover.local";

  public SettingsFixture(Path folder) {
    work = make(folder.resolve("work"));
    home = make(folder.resolve("home"));
    system = make(folder.resolve("etc")).resolve(ConfigFile.NAME);
  }

  public Surroundings surroundings() {
    return new Surroundings(environment, work, home, hostName, system);
  }

  /** Writes the file that is found in the working folder. */
  public SettingsFixture file(String yaml) {
    write(work.resolve(ConfigFile.NAME), yaml);
    return this;
  }

  public static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Path make(Path folder) {
    try {
      // With a umask of 002, agents would refuse the folder.
      return Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  SettingsResult load(AgentFlags flags) {
    return new SettingsLoader(surroundings()).load(flags);
  }

  /** What was loaded; fails with the faults if there are any. */
  public SettingsResult.Loaded loaded(AgentFlags flags) {
    SettingsResult result = load(flags);
    assertThat(faults(result)).isEmpty();
    return (SettingsResult.Loaded) result;
  }

  public Settings settings(AgentFlags flags) {
    return loaded(flags).settings();
  }

  public Settings settings(String yaml) {
    return file(yaml).settings(AgentFlags.none());
  }

  public List<String> faults(AgentFlags flags) {
    return faults(load(flags));
  }

  public static List<String> faults(SettingsResult result) {
    return result.fold(
        loaded -> List.of(), faulty -> faulty.faults().stream().map(Fault::line).toList());
  }
}
