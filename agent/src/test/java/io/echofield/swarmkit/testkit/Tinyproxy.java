package io.echofield.swarmkit.testkit;

import static io.echofield.swarmkit.testing.Waits.await;

import io.echofield.swarmkit.machine.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A real HTTP proxy on a free port of the loopback address, for clients on this machine.
 *
 * <p>Needs the program {@code tinyproxy}; tools/check installs it. Ends with the test.
 */
public final class Tinyproxy implements AutoCloseable {
  private static final Duration START_MAX = Duration.ofSeconds(10);

  private final int port;
  private final Path log;
  private final Process process;

  /**
   * Starts one and returns once it takes connections.
   *
   * @param folder for its configuration and log; the test's own
   * @param lines more configuration, such as {@code BasicAuth USER PASSWORD} or {@code ConnectPort
   *     443}; without the latter every port may be reached
   */
  public Tinyproxy(Path folder, String... lines) throws IOException {
    port = FreePort.find();
    log = folder.resolve("tinyproxy-" + port + ".log");
    List<String> config =
        new ArrayList<>(
            List.of(
                "Port " + port,
                "Listen 127.0.0.1",
                "Allow 127.0.0.1",
                "MaxClients 100",
                "LogLevel Connect",
                "LogFile \"" + log + "\""));
    config.addAll(List.of(lines));
    Path file = Files.write(folder.resolve("tinyproxy-" + port + ".conf"), config);
    process =
        new ProcessBuilder("tinyproxy", "-d", "-c", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("tinyproxy-" + port + ".out").toFile())
            .start();
    await("tinyproxy on port " + port, START_MAX)
        .pollInterval(Duration.ofMillis(20))
        .until(this::answers);
  }

  public int port() {
    return port;
  }

  /** The first lines of the requests so far, such as {@code CONNECT hq:8883 HTTP/1.1}. */
  public List<String> requests() {
    try {
      return Files.readString(log)
          .lines()
          .filter(line -> line.contains("Request (file descriptor"))
          .map(line -> line.replaceFirst(".*Request \\(file descriptor [0-9]+\\): ", ""))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
    try {
      int unused = process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean answers() {
    if (!process.isAlive()) {
      throw new IllegalStateException("tinyproxy ended with " + process.exitValue());
    }
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false; // not yet
    }
  }
}
