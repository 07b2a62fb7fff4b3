package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.id.Decoded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of the process environment that settings depend on.
 *
 * @param workingFolder the absolute path against which relative paths in options are resolved
 * @param homeFolder the absolute path that {@code ~} expands to
 * @param hostName the host name, not validated
 * @param systemConfig the system-wide configuration file, which is tried last
 */
public record Surroundings(
    Map<String, String> environment,
    Path workingFolder,
    Path homeFolder,
    String hostName,
    Path systemConfig) {
  private static final Path SYSTEM_CONFIG = Path.of("/etc/echofield/echo_config.yaml");
  private static final Path KERNEL_HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  public Surroundings {
    environment = Map.copyOf(environment);
  }

  /** Returns the environment of the current process. */
  public static Surroundings ofThisProcess() {
    return new Surroundings(
        System.getenv(),
        Path.of("").toAbsolutePath(),
        homeOfThisProcess(),
        hostNameOfThisMachine(),
        SYSTEM_CONFIG);
  }

  /**
   * Returns the home folder. Prefers {@code $HOME}, which the JDK ignores in favour of the user
   * database.
   */
  private static Path homeOfThisProcess() {
    String home = System.getenv("HOME");
    String homePath = home == null || home.isBlank() ? System.getProperty("user.home", "") : home;
    return Path.of(homePath).toAbsolutePath();
  }

  /**
   * Resolves a path from an option or environment variable to an absolute path. A rejection's
   * reason is worded to follow the option's name.
   */
  public Decoded<Path> path(String text) {
    return PathText.readOrExisting(text, workingFolder, homeFolder);
  }

  /** Returns the folder for small files about this user's agents and commands. */
  public Path stateFolder() {
    return homeFolder.resolve(".local/state/echofield");
  }

  /** Returns the value of an environment variable; empty if it is unset or blank. */
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  /**
   * Returns the host name. Avoids {@link java.net.InetAddress}, which may block on an unreachable
   * DNS server.
   */
  public static String hostNameOfThisMachine() {
    try {
      return Files.readString(KERNEL_HOST_NAME).strip();
    } catch (IOException e) {
      // On systems other than Linux, use the variable set by the shell or by Windows.
      Map<String, String> environment = System.getenv();
      return environment.getOrDefault("HOSTNAME", environment.getOrDefault("COMPUTERNAME", ""));
    }
  }
}
