package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.root.RootSetup;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The node that runs as a service of this machine.
 *
 * <p>It has its own configuration file. No other node reads that file, or it would use the
 * service's name, links and data. Commands need it only while the service is stopped.
 */
public final class ServiceNode {
  /** Name of the service's configuration file, next to the system-wide one. */
  private static final String FILE = "service.yaml";

  /** Default data folder of the service. Must match the systemd unit. */
  static final String DEFAULT_DATA_DIR = "/var/lib/echofield/node";

  private ServiceNode() {}

  /** Returns whether this machine has the service, even if its file is invalid or unreadable. */
  static boolean isInstalled() {
    return Files.exists(file());
  }

  static boolean hasName(NodeId node) {
    return settings().filter(service -> service.nodeId().equals(node)).isPresent();
  }

  static boolean hasSystemd() {
    return Files.isDirectory(Path.of("/run/systemd/system"));
  }

  /** Returns the command that starts the service. */
  public static String startCommand() {
    return hasSystemd()
        ? "sudo systemctl start echofield"
        : "sudo runuser -u "
            + RootSetup.CALLER
            + " -- echofield agent run -c "
            + ShellWord.of(file());
  }

  /** Returns the command that checks the service's configuration file. */
  public static String checkCommand() {
    return "sudo echofield config check " + ShellWord.of(file());
  }

  /** Returns the first configuration error that prevents the service from starting. */
  static Optional<String> configError() {
    return read(AgentFlags.none())
        .flatMap(result ->
            result.fold(
                loaded -> Optional.empty(),
                faulty -> Optional.of(faulty.faults().getFirst().line())));
  }

  /**
   * Returns the service's settings; empty if this machine has no service, or its file is unreadable
   * or invalid.
   */
  static Optional<SettingsResult.Loaded> load(AgentFlags flags) {
    return read(flags).flatMap(result -> result.fold(Optional::of, faulty -> Optional.empty()));
  }

  /** Reads the service's configuration file; empty if it is missing or unreadable. */
  private static Optional<SettingsResult> read(AgentFlags flags) {
    Surroundings own = Surroundings.ofThisProcess();
    Map<String, String> unitEnvironment = new HashMap<>(own.environment());
    unitEnvironment.put("ECHOFIELD_DATA", DEFAULT_DATA_DIR);
    SettingsLoader loader =
        new SettingsLoader(
            new Surroundings(
                unitEnvironment,
                own.workingFolder(),
                own.homeFolder(),
                own.hostName(),
                own.systemConfig()));
    return Files.isReadable(file())
        ? Optional.of(loader.load(flags.with(Flag.CONFIG, file().toString())))
        : Optional.empty();
  }

  /** Returns the path of the service's configuration file, which may not exist. */
  public static Path file() {
    return Surroundings.ofThisProcess().systemConfig().resolveSibling(FILE);
  }

  /** Returns whether this is the service's data folder. */
  public static boolean owns(Path folder) {
    return isInstalled()
        && settings().map(Settings::dataDir).orElse(Path.of(DEFAULT_DATA_DIR)).equals(folder);
  }

  static Optional<Settings> settings() {
    return load(AgentFlags.none()).map(SettingsResult.Loaded::settings);
  }
}
