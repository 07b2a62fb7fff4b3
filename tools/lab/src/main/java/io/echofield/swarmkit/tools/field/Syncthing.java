package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.machine.network.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs Syncthing with one folder and one peer on loopback. Everything that would contact another
 * host is off. Not thread-safe.
 */
public final class Syncthing implements AutoCloseable {
  public static final String PROGRAM = "syncthing";

  /** The message if Syncthing is not installed. */
  public static final Map<String, String> MISSING =
      Map.of(PROGRAM, "it is not installed; apt-get install syncthing");

  /** Shortens the delays for changes, retries and reconnects, which would dominate a short run. */
  private static final String CONFIGURATION =
      """
      <configuration version="36">
        <folder id="files" path="%1$s" type="%2$s" rescanIntervalS="3600"
            fsWatcherEnabled="true" fsWatcherDelayS="1">
          <device id="%3$s"/>
          <pullerPauseS>1</pullerPauseS>
        </folder>
        <device id="%3$s" compression="metadata"><address>%4$s</address></device>
        <gui enabled="false"/>
        <options>
          <listenAddress>tcp://127.0.0.1:%5$s</listenAddress>
          <reconnectionIntervalS>5</reconnectionIntervalS>
          <setLowPriority>false</setLowPriority>
          <globalAnnounceEnabled>false</globalAnnounceEnabled>
          <localAnnounceEnabled>false</localAnnounceEnabled>
          <relaysEnabled>false</relaysEnabled>
          <natEnabled>false</natEnabled>
          <stunKeepaliveStartS>0</stunKeepaliveStartS>
          <urAccepted>-1</urAccepted>
          <crashReportingEnabled>false</crashReportingEnabled>
          <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
        </options>
      </configuration>
      """;

  private final FieldProcess process;

  /** An identity, and the folder with its key, configuration and database. */
  public record Device(Path home, String id) {}

  private Syncthing(FieldProcess process) {
    this.process = process;
  }

  public static boolean isInstalled() throws InterruptedException {
    return FieldProcess.isInstalled(PROGRAM, "--version");
  }

  public static String version() throws IOException, InterruptedException {
    return NetworkNamespace.run(List.of(PROGRAM, "--version"), "").split(" ", 3)[1];
  }

  public static Device createDevice(Path home) throws IOException, InterruptedException {
    String option = "--home=" + home;
    var _ =
        NetworkNamespace.run(
            List.of(PROGRAM, "generate", option, "--no-default-folder", "--skip-port-probing"), "");
    return new Device(
        home, NetworkNamespace.run(List.of(PROGRAM, "serve", option, "--device-id"), "").strip());
  }

  /** Starts a device that listens on a port, and only receives. */
  public static Syncthing receive(Device self, Device peer, Path folder, int port)
      throws IOException, InterruptedException {
    return start(self, CONFIGURATION.formatted(folder, "receiveonly", peer.id(), "dynamic", port));
  }

  /** Starts a device that connects to its peer's port, and only sends. */
  public static Syncthing send(Device self, Device peer, Path folder, int peerPort)
      throws IOException, InterruptedException {
    String address = "tcp://127.0.0.1:" + peerPort;
    return start(
        self, CONFIGURATION.formatted(folder, "sendonly", peer.id(), address, FreePort.find()));
  }

  private static Syncthing start(Device self, String configuration)
      throws IOException, InterruptedException {
    Path home = self.home();
    Files.writeString(home.resolve("config.xml"), configuration);
    List<String> command =
        List.of(PROGRAM, "serve", "--home=" + home, "--no-browser", "--no-restart", "--no-upgrade");
    return new Syncthing(FieldProcess.start(PROGRAM, command, home, home.resolve("log"), Map.of()));
  }

  /** Whether it has scanned its folder and connected to its peer. */
  public boolean isReady() throws IOException {
    process.checkRunning();
    String log = String.join("\n", process.log());
    return log.contains("Completed initial scan") && log.contains("Established secure connection");
  }

  /**
   * Returns the CPU time so far.
   *
   * @throws IOException if Syncthing has exited
   */
  public long cpuNanos() throws IOException {
    process.checkRunning();
    return process.sampleTreeCpuNanos();
  }

  @Override
  public void close() {
    process.close();
  }
}
