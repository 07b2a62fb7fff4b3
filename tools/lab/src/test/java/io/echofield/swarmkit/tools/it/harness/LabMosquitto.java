package io.echofield.swarmkit.tools.it.harness;

import static io.echofield.swarmkit.testing.Waits.await;

import io.echofield.swarmkit.machine.network.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Debian's mosquitto on loopback, which lets everybody in and keeps nothing on disk. */
public final class LabMosquitto {
  private final Lab lab;
  private final String name;
  private final int port;
  private final List<String> lines;
  private Process process;

  /**
   * Starts one on a free port.
   *
   * @param name of its files in the lab
   * @param lines further lines of its configuration
   */
  public LabMosquitto(Lab lab, String name, String... lines) throws IOException {
    this.lines = List.of(lines);
    this.lab = lab;
    this.name = name;
    this.port = FreePort.find();
    start();
  }

  public int port() {
    return port;
  }

  /** Returns when it listens. */
  public void start() throws IOException {
    Path config = lab.folder().resolve(name + ".conf");
    Files.writeString(
        config,
        "listener "
            + port
            + " 127.0.0.1\nallow_anonymous true\n"
            + String.join("\n", lines)
            + "\n");
    // Debian has it in sbin, which is not on everybody's PATH.
    String program =
        Stream.of("/usr/sbin/mosquitto", "/usr/local/sbin/mosquitto")
            .filter(path -> Files.isExecutable(Path.of(path)))
            .findFirst()
            .orElse("mosquitto");
    Path log = lab.folder().resolve(name + ".log");
    process = lab.start(List.of(program, "-c", config.toString()), log, log);
    await("mosquitto listens", Duration.ofSeconds(10))
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          new Socket(InetAddress.getLoopbackAddress(), port).close();
          return true;
        });
  }

  public String log() throws IOException {
    return Files.readString(lab.folder().resolve(name + ".log"));
  }

  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
