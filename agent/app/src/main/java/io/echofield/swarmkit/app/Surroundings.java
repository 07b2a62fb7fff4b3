package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.id.Decoded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What the process was started in, as far as settings depend on it.
 *
 * @param workingFolder absolute; relative paths of flags begin here
 * @param homeFolder absolute; what {@code ~} stands for
 * @param hostName may be anything
 * @param systemConfig the last configuration file to be looked for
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

  /** Those of this process. */
  public static Surroundings ofThisProcess() {
    return new Surroundings(
        System.getenv(),
        Path.of("").toAbsolutePath(),
        homeOfThisProcess(),
        hostNameOfThisMachine(),
        SYSTEM_CONFIG);
  }

  /** What the shell calls home: the JDK's own answer comes from the user list and ignores it. */
  private static Path homeOfThisProcess() {
    String home = System.getenv("HOME");
    String told = home == null || home.isBlank() ? System.getProperty("user.home", "") : home;
    return Path.of(told).toAbsolutePath();
  }

  /**
   * An absolute path, from one that the user typed or that a variable has; the reason for refusing
   * it is a phrase that follows the name of the option.
   */
  public Decoded<Path> path(String text) {
    return PathText.readOrExisting(text, workingFolder, homeFolder);
  }

  /** Returns the folder for small files about this user's agents and commands. */
  public Path stateFolder() {
    return homeFolder.resolve(".local/state/echofield");
  }

  /** The variable's value; one that is set to nothing counts as not set. */
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  /**
   * Not by {@link java.net.InetAddress}: that may ask a name server, and wait for one that is gone.
   */
  public static String hostNameOfThisMachine() {
    try {
      return Files.readString(KERNEL_HOST_NAME).strip();
    } catch (IOException e) {
      // Not Linux: the variables of the shell or of Windows.
      Map<String, String> environment = System.getenv();
      return environment.getOrDefault("HOSTNAME", environment.getOrDefault("COMPUTERNAME", ""));
    }
  }
}
