package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An empty broker: Debian's mosquitto if it is installed, otherwise the embedded broker in a
 * separate process. Not thread-safe.
 */
public final class FieldBroker implements MeasuredProgram {
  private static final long LISTEN_MILLIS_MAX = 300_000;
  private static final String MOSQUITTO = "mosquitto";
  private static final String EMBEDDED = "embedded";

  private final FieldProcess process;
  private final int port;
  private final String kind;

  private FieldBroker(FieldProcess process, int port, String kind) {
    this.process = process;
    this.port = port;
    this.kind = kind;
  }

  /** Finds mosquitto; Debian installs it in sbin, which is not on every user's PATH. */
  static Optional<Path> mosquitto() {
    Stream<Path> path =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(":")).map(Path::of);
    return Stream.concat(path, Stream.of(Path.of("/usr/sbin"), Path.of("/usr/local/sbin")))
        .map(folder -> folder.resolve(MOSQUITTO))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Whether this machine can run two bridged brokers. */
  public static boolean hasMosquitto() {
    return mosquitto().isPresent();
  }

  /** The kind of broker that a swarm gets on this machine. */
  public static String availableKind() {
    return mosquitto().isPresent() ? MOSQUITTO : EMBEDDED;
  }

  /**
   * Starts mosquitto and waits until it listens.
   *
   * @param folder the folder for the broker's configuration and log
   * @throws IOException if it is not installed; the message says what to install
   */
  public static FieldBroker mosquitto(Path folder) throws IOException, InterruptedException {
    return mosquitto(folder, "");
  }

  /**
   * Starts mosquitto with a bridge to another broker, for all topics in both directions at QoS 1.
   *
   * @param otherPort the port of the other broker, or of a proxy in front of it
   */
  public static FieldBroker startBridged(Path folder, int otherPort)
      throws IOException, InterruptedException {
    return mosquitto(
        folder,
        Texts.format(
            """
            connection other
            address 127.0.0.1:%d
            topic # both 1
            restart_timeout 1
            """,
            otherPort));
  }

  private static FieldBroker mosquitto(Path folder, String extraConfig)
      throws IOException, InterruptedException {
    return mosquitto(folder, FreePort.find(), extraConfig);
  }

  /** Starts mosquitto on this port, with further lines of configuration. */
  public static FieldBroker mosquitto(Path folder, int port, String extraConfig)
      throws IOException, InterruptedException {
    Path program =
        mosquitto()
            .orElseThrow(() ->
                new IOException(
                    "mosquitto is not installed; on Debian: apt-get install mosquitto"));

    Path config = folder.resolve("mosquitto-" + port + ".conf");
    // Keep mosquitto's defaults, except for an unlimited message queue, which the baseline needs.
    Files.writeString(
        config,
        Texts.format(
            "listener %d 127.0.0.1\nallow_anonymous true\nmax_queued_messages 0\n%s",
            port, extraConfig));
    List<String> command = List.of(program.toString(), "-c", config.toString());
    return startAndAwait(command, folder, port, MOSQUITTO, Map.of());
  }

  /** Starts the available broker for the swarm and waits until it listens. */
  static FieldBroker of(FieldSwarm swarm) throws IOException, InterruptedException {
    if (mosquitto().isPresent()) {
      return mosquitto(swarm.folder());
    }
    int port = FreePort.find();
    Path data = swarm.dataDir(FieldSwarm.BROKER);
    List<String> command =
        List.of(
            FieldSwarm.findLauncher().toString(),
            "broker",
            "run",
            "--broker",
            "127.0.0.1:" + port,
            "--data-dir",
            data.toString());
    return startAndAwait(command, swarm.folder(), port, EMBEDDED, swarm.environment());
  }

  private static FieldBroker startAndAwait(
      List<String> command, Path folder, int port, String kind, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path log = folder.resolve("broker-" + port + ".log");
    FieldProcess process = FieldProcess.start("the broker", command, folder, log, environment);
    FieldBroker broker = new FieldBroker(process, port, kind);
    boolean ready = false;
    try {
      Wait.until("the broker listens", LISTEN_MILLIS_MAX, broker::isListening);
      ready = true;
      return broker;
    } finally {
      if (!ready) {
        broker.close();
      }
    }
  }

  private boolean isListening() throws IOException {
    process.checkRunning();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      // The broker is not listening yet.
      return false;
    }
  }

  public int port() {
    return port;
  }

  /** Returns the kind of broker: {@code mosquitto} or {@code embedded}. */
  public String kind() {
    return kind;
  }

  /**
   * Returns the query part of a link's URL. The embedded broker needs one, because it accepts only
   * members.
   */
  String linkQuery() {
    return kind.equals(MOSQUITTO) ? "" : "?swarm=true";
  }

  @Override
  public long cpuNanos() throws IOException {
    return process.cpuNanos();
  }

  @Override
  public long residentBytes() throws IOException {
    return process.residentBytes();
  }

  /** Returns how many bytes its process has written to disks. */
  public long writtenBytes() throws IOException {
    return process.writtenBytes();
  }

  /** Kills the broker with SIGKILL. */
  public void kill() {
    process.kill();
  }

  /** Peak resident memory in bytes. */
  public long peakResidentBytes() throws IOException {
    return process.peakResidentBytes();
  }

  @Override
  public void close() {
    process.close();
  }

  /** Returns the flags of an agent for a link to this broker, which it reaches at this port. */
  public List<String> linkFlags(int atPort) {
    return List.of("--link", "mqtt://127.0.0.1:" + atPort + linkQuery());
  }
}
