package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs rsync's daemon or its client on loopback. They neither encrypt nor sign. Not thread-safe.
 */
public final class Rsync implements AutoCloseable {
  public static final String PROGRAM = "rsync";

  /** The message if rsync is not installed. */
  public static final Map<String, String> MISSING =
      Map.of(PROGRAM, "it is not installed; apt-get install rsync");

  private static final long START_MILLIS_MAX = 60_000;

  /** Runs rsync again after exit codes 5, 10 and 12, which mean that the connection has failed. */
  private static final String MOVE_SCRIPT =
      """
      until rsync --recursive --times --partial --fsync --remove-source-files "$3" "$1/" "$2"; do
        case $? in 5 | 10 | 12) sleep 1 ;; *) exit 1 ;; esac
      done
      exec sleep infinity
      """;

  private final FieldProcess process;

  private Rsync(FieldProcess process) {
    this.process = process;
  }

  public static boolean isInstalled() throws InterruptedException {
    return FieldProcess.isInstalled(PROGRAM, "--version");
  }

  public static String version() throws IOException, InterruptedException {
    return NetworkNamespace.run(List.of(PROGRAM, "--version"), "").split(" +", 4)[2];
  }

  /**
   * Starts a daemon for a folder, and waits until it listens.
   *
   * @param home receives its configuration and log
   */
  public static Rsync serve(Path home, Path folder, int port)
      throws IOException, InterruptedException {
    Path log = home.resolve("rsyncd.log");
    Path config = home.resolve("rsyncd.conf");
    Files.writeString(
        config,
        """
        use chroot = no
        reverse lookup = no
        log file = %s
        %s
        [files]
        path = %s
        read only = no
        """
            .formatted(log, ThisUser.isRoot() ? "uid = 0\ngid = 0" : "", folder));
    List<String> command =
        List.of(
            PROGRAM,
            "--daemon",
            "--no-detach",
            "--address=127.0.0.1",
            "--port=" + port,
            "--config=" + config);
    FieldProcess daemon =
        FieldProcess.start(PROGRAM, command, home, home.resolve("rsyncd.out"), Map.of());
    try {
      Wait.until(
          "rsync listens",
          START_MILLIS_MAX,
          () -> {
            daemon.checkRunning();
            return isListening(port);
          });
    } catch (IOException | InterruptedException e) {
      daemon.close();
      throw e;
    }
    return new Rsync(daemon);
  }

  private static boolean isListening(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (ConnectException e) {
      return false;
    }
  }

  /** Copies the files that match a pattern from a daemon, and waits for that. */
  public static void fetch(int port, String pattern, Path to)
      throws IOException, InterruptedException {
    var _ =
        NetworkNamespace.run(List.of(PROGRAM, "--fsync", address(port) + pattern, to + "/"), "");
  }

  /**
   * Starts to move a folder's files to a daemon.
   *
   * @param home receives the log
   */
  public static Rsync move(Path home, Path folder, int port, boolean compresses)
      throws IOException, InterruptedException {
    List<String> command =
        List.of(
            "sh",
            "-c",
            MOVE_SCRIPT,
            "sh",
            folder.toString(),
            address(port),
            compresses ? "--compress" : "--no-compress");
    return new Rsync(
        FieldProcess.start(PROGRAM, command, home, home.resolve("rsync.out"), Map.of()));
  }

  private static String address(int port) {
    return "rsync://127.0.0.1:" + port + "/files/";
  }

  /**
   * Returns the CPU time so far. Call it often, because rsync's processes end with their
   * connection.
   *
   * @throws IOException if rsync has failed
   */
  public long sampleCpuNanos() throws IOException {
    process.checkRunning();
    return process.sampleTreeCpuNanos();
  }

  @Override
  public void close() {
    process.close();
  }
}
