package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/**
 * Runs Monit with the checks that a node has by default: disk, load and memory. Not thread-safe.
 */
public final class MonitAgent implements MeasuredProgram {
  public static final String PROGRAM = "monit";

  /** The message if Monit is not installed. */
  public static final Map<String, String> MISSING =
      Map.of(PROGRAM, "cannot be started; install it: apt-get install monit");

  private static final String CONFIGURATION =
      """
      set daemon %2$s
      set log %1$s/monit.log
      set pidfile %1$s/monit.pid
      set idfile %1$s/monit.id
      set statefile %1$s/monit.state
      check system here
        if loadavg (1min) per core > 2 for 3 cycles then alert
        if memory usage > 90%% for 3 cycles then alert
      check filesystem data with path %1$s
        if space usage > 90%% for 3 cycles then alert
      """;

  private final FieldProcess process;
  private final Path file;

  private MonitAgent(FieldProcess process, Path file) {
    this.file = file;
    this.process = process;
  }

  /** Whether Monit is installed. */
  public static boolean isInstalled() throws InterruptedException {
    return FieldProcess.isInstalled(PROGRAM, "-V");
  }

  /** Starts Monit, with its files in this folder. */
  public static MonitAgent start(Path folder, int cycleSeconds)
      throws IOException, InterruptedException {
    return start(folder, CONFIGURATION.formatted(folder, cycleSeconds));
  }

  private static MonitAgent start(Path folder, String configuration)
      throws IOException, InterruptedException {
    Path file = folder.resolve("monitrc");
    Files.writeString(file, configuration);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    List<String> command = List.of(PROGRAM, "-I", "-c", file.toString());
    return new MonitAgent(
        FieldProcess.start(PROGRAM, command, folder, folder.resolve("monit.out"), Map.of()), file);
  }

  /** Starts Monit with the socket that {@link #status} needs. */
  public static MonitAgent startWithSocket(Path folder, int cycleSeconds)
      throws IOException, InterruptedException {
    String socket = "set httpd unixsocket " + folder + "/monit.sock allow bench:bench\n";
    return start(folder, socket + CONFIGURATION.formatted(folder, cycleSeconds));
  }

  /** Returns the command {@code monit status}. */
  public RepeatedCommand status() {
    return new RepeatedCommand(
        List.of(PROGRAM, "-c", file.toString(), "status"), file.getParent(), Map.of());
  }

  @Override
  public long cpuNanos() throws IOException {
    return process.cpuNanos();
  }

  @Override
  public long residentBytes() throws IOException {
    return process.residentBytes();
  }

  @Override
  public void close() {
    process.close();
  }
}
