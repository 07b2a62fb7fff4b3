package io.echofield.swarmkit.tools.it.brokers;

import static io.echofield.swarmkit.testing.Waits.await;

import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** A real broker on a port of the loopback address, which can be stopped, killed and wiped. */
abstract class ServedBroker implements AutoCloseable {
  /** RabbitMQ starts in 4 s on an idle machine, and was seen to need 52 s on a busy one. */
  private static final Duration START_MAX = Duration.ofMinutes(4);

  private final String name;
  private final String options;
  private final int port;

  /**
   * A broker that does not run yet.
   *
   * @param options behind the address of a link to it, beginning with a question mark, or empty
   */
  ServedBroker(String name, String options) throws IOException {
    this.name = name;
    this.options = options;
    this.port = FreePort.find();
  }

  String name() {
    return name;
  }

  int port() {
    return port;
  }

  /** The text behind {@code --link}, through another port. */
  String link(int through) {
    return "mqtt://127.0.0.1:" + through + options;
  }

  /** Returns when it takes connections. */
  final void start() throws IOException, InterruptedException {
    launch();
    await(name + " on port " + port, START_MAX)
        .pollInterval(Duration.ofMillis(50))
        .until(this::isReady);
  }

  boolean isReady() throws IOException {
    return answers();
  }

  abstract void launch() throws IOException, InterruptedException;

  /** As its owner does it; returns when it has ended. */
  abstract void stop() throws InterruptedException;

  /** SIGKILL. */
  abstract void kill() throws InterruptedException;

  /** Forgets all that it kept. */
  abstract void wipe() throws IOException;

  @Override
  public void close() {
    try {
      kill();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean answers() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false; // not yet
    }
  }

  /** A broker that is a process of this machine. */
  private static final class Program extends ServedBroker {
    private final Lab lab;
    private final Path kept;
    private final List<String> command;
    private Process process;

    Program(Lab lab, String name, String options, Path kept, Command command) throws IOException {
      super(name, options);
      this.lab = lab;
      this.kept = kept;
      this.command = command.at(port());
    }

    @Override
    void launch() throws IOException {
      Path log = Files.createTempFile(lab.folder(), "broker", ".log");
      process = lab.start(command, log, log);
    }

    @Override
    void stop() throws InterruptedException {
      process.destroy();
      process.waitFor();
    }

    /** With what it started: the embedded broker runs beside the command. */
    @Override
    void kill() throws InterruptedException {
      if (process != null) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
      }
    }

    @Override
    void wipe() throws IOException {
      FolderRemoval.remove(kept);
      Files.createDirectories(kept);
    }
  }

  /** A command line for a port. */
  private interface Command {
    List<String> at(int port) throws IOException;
  }

  private static final class RabbitMq extends ServedBroker {
    private final Lab lab;
    private final Path folder;
    private final Path kept;
    private final List<String> environment;
    private Process process;
    private Path output;

    /** Also starts the port mapper of Erlang, which the lab ends. */
    RabbitMq(Lab lab) throws IOException {
      super("RabbitMQ 3.10.8", "");
      this.lab = lab;
      this.folder = Files.createTempDirectory(lab.folder(), "rabbitmq");
      this.kept = Files.createDirectory(folder.resolve("kept"));
      int mapper = FreePort.find();
      Files.writeString(folder.resolve("plugins"), "[rabbitmq_mqtt].\n");
      Files.write(
          folder.resolve("rabbitmq.conf"),
          List.of(
              "listeners.tcp = none",
              "mqtt.listeners.tcp.1 = 127.0.0.1:" + port(),
              "mqtt.allow_anonymous = true"));
      this.environment =
          List.of(
              "env",
              "HOME=" + folder,
              "ERL_EPMD_PORT=" + mapper,
              "ERL_EPMD_ADDRESS=127.0.0.1",
              "RABBITMQ_NODENAME=test" + port() + "@localhost",
              "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-kernel inet_dist_use_interface {127,0,0,1}",
              "RABBITMQ_CONF_ENV_FILE=/dev/null",
              "RABBITMQ_CONFIG_FILE=" + folder.resolve("rabbitmq.conf"),
              "RABBITMQ_ENABLED_PLUGINS_FILE=" + folder.resolve("plugins"),
              "RABBITMQ_MNESIA_BASE=" + kept,
              "RABBITMQ_LOG_BASE=" + folder.resolve("log"));
      var _ = start("epmd");
    }

    private Process start(String program) throws IOException {
      List<String> command = new ArrayList<>(environment);
      command.add("RABBITMQ_DIST_PORT=" + FreePort.find());
      command.add(program);
      output = Files.createTempFile(folder, "output", ".log");
      return lab.start(command, output, output);
    }

    @Override
    void launch() throws IOException {
      process = start("/usr/lib/rabbitmq/bin/rabbitmq-server");
    }

    /** Its port opens before its start is complete; a signal then leaves half-made files. */
    @Override
    boolean isReady() throws IOException {
      String said = Files.readString(output, StandardCharsets.ISO_8859_1);
      if (!process.isAlive()) {
        throw new AssertionError("RabbitMQ ended while it started:\n" + said);
      }
      return said.contains("completed with") && super.isReady();
    }

    /** Its script passes the signal on to Erlang and waits. */
    @Override
    void stop() throws InterruptedException {
      process.destroy();
      process.waitFor();
    }

    @Override
    void kill() throws InterruptedException {
      if (process != null) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
      }
    }

    @Override
    void wipe() throws IOException {
      FolderRemoval.remove(kept);
      Files.createDirectories(kept);
    }
  }

  private static final class Container extends ServedBroker {
    private final GenericContainer<?> container;

    /** In the host's network, so that it keeps its port; it keeps nothing else. */
    Container() throws IOException {
      super("mosquitto in a container", "");
      String image =
          Optional.ofNullable(System.getenv("ECHOFIELD_IT_IMAGE"))
              .orElseThrow(
                  () -> new AssertionError("ECHOFIELD_IT_IMAGE is not set: run tools/check"));
      container =
          new GenericContainer<>(DockerImageName.parse(image))
              .withNetworkMode("host")
              .withCommand("-p", "" + port());
    }

    @Override
    void launch() {
      if (container.getContainerId() == null) {
        container.start();
      } else {
        container.getDockerClient().startContainerCmd(container.getContainerId()).exec();
      }
    }

    @Override
    void stop() {
      container.getDockerClient().stopContainerCmd(container.getContainerId()).exec();
    }

    @Override
    void kill() {
      container.getDockerClient().killContainerCmd(container.getContainerId()).exec();
    }

    /** A new container of the same image. */
    @Override
    void wipe() {
      container.stop();
    }

    @Override
    public void close() {
      container.stop();
    }
  }

  static ServedBroker embedded(Lab lab) throws IOException {
    Path data = Files.createDirectories(lab.folder().resolve("embedded"));
    return new Program(
        lab,
        "embedded broker",
        "?swarm=true",
        data,
        port ->
            List.of(
                lab.home().resolve("bin/echofield").toString(),
                "broker",
                "run",
                "--data-dir",
                data.toString(),
                "--broker",
                "127.0.0.1:" + port));
  }

  /**
   * Debian's mosquitto.
   *
   * @param options of links to it
   * @param lines of its configuration
   */
  static ServedBroker mosquitto(Lab lab, String name, String options, String... lines)
      throws IOException {
    Path folder = Files.createTempDirectory(lab.folder(), "mosquitto");
    Path kept = Files.createDirectory(folder.resolve("kept"));
    return new Program(
        lab,
        name,
        options,
        kept,
        port -> {
          Path config = folder.resolve("mosquitto.conf");
          Files.write(config, configuration(port, kept, List.of(lines)));
          return List.of("/usr/sbin/mosquitto", "-c", config.toString());
        });
  }

  /** The npm package aedes, which is fetched. */
  static ServedBroker aedes(Lab lab) throws IOException, InterruptedException {
    Path source = Path.of("src/test/aedes").toAbsolutePath();
    Path folder = Files.createDirectory(lab.folder().resolve("aedes"));
    for (String file : List.of("package.json", "package-lock.json", ".npmrc", "broker.js")) {
      Files.copy(source.resolve(file), folder.resolve(file));
    }
    Lab.Result installed =
        lab.runProgram(List.of("npm", "ci", "--silent", "--prefix", folder.toString()));
    if (installed.exit() != 0) {
      throw new AssertionError("npm cannot install aedes: " + installed.err());
    }
    return new Program(
        lab,
        "aedes (MQTT 3.1.1 only)",
        "",
        Files.createDirectory(folder.resolve("kept")),
        port -> List.of("node", folder.resolve("broker.js").toString(), "" + port));
  }

  /** Debian's RabbitMQ with its MQTT plugin. */
  static ServedBroker rabbitMq(Lab lab) throws IOException {
    return new RabbitMq(lab);
  }

  /** By Testcontainers. */
  static ServedBroker container() throws IOException {
    return new Container();
  }

  private static List<String> configuration(int port, Path kept, List<String> lines) {
    List<String> all = new ArrayList<>();
    all.add("listener " + port + " 127.0.0.1");
    all.add("allow_anonymous true");
    all.add("persistence true");
    all.add("persistence_location " + kept + "/");
    all.add("user root"); // or it could not read the test's files; ignored for other users
    all.addAll(lines);
    return all;
  }
}
