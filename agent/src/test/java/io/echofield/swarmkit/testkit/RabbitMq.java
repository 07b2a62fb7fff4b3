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
import java.util.Map;

/**
 * A real RabbitMQ with its MQTT plugin on a free port of the loopback address. Ends with the test,
 * with the port mapper that it needs.
 */
public final class RabbitMq implements AutoCloseable {
  /** It starts in 4 s on an idle machine, and was seen to need 52 s on a busy one. */
  private static final Duration START_MAX = Duration.ofMinutes(4);

  private final int port;
  private final Process mapper;
  private final Process server;

  private RabbitMq(int port, Process mapper, Process server) {
    this.port = port;
    this.mapper = mapper;
    this.server = server;
  }

  /**
   * Starts a broker that accepts everybody and returns once it takes connections.
   *
   * @param folder for its configuration, data and log; the test's own
   * @param lines further configuration
   */
  public static RabbitMq start(Path folder, String... lines) {
    try {
      int port = FreePort.find();
      int mapperPort = FreePort.find();
      Files.writeString(folder.resolve("enabled_plugins"), "[rabbitmq_mqtt].\n");
      List<String> config = new ArrayList<>(List.of(lines));
      config.add("listeners.tcp = none");
      config.add("mqtt.listeners.tcp.1 = 127.0.0.1:" + port);
      config.add("mqtt.allow_anonymous = true");
      Files.write(folder.resolve("rabbitmq.conf"), config);
      Map<String, String> environment =
          Map.ofEntries(
              Map.entry("HOME", folder.toString()),
              Map.entry("ERL_EPMD_PORT", "" + mapperPort),
              Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
              Map.entry("RABBITMQ_NODENAME", "test" + port + "@localhost"),
              Map.entry("RABBITMQ_DIST_PORT", "" + FreePort.find()),
              Map.entry(
                  "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                  "-kernel inet_dist_use_interface {127,0,0,1}"),
              Map.entry("RABBITMQ_CONF_ENV_FILE", "/dev/null"),
              Map.entry("RABBITMQ_CONFIG_FILE", folder.resolve("rabbitmq.conf").toString()),
              Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", folder + "/enabled_plugins"),
              Map.entry("RABBITMQ_MNESIA_BASE", folder.resolve("data").toString()),
              Map.entry("RABBITMQ_LOG_BASE", folder.resolve("log").toString()));
      RabbitMq broker =
          new RabbitMq(
              port,
              run(folder, environment, "epmd"),
              run(folder, environment, "/usr/lib/rabbitmq/bin/rabbitmq-server"));
      broker.awaitStart();
      return broker;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int port() {
    return port;
  }

  @Override
  public void close() {
    for (Process each : List.of(server, mapper)) {
      each.descendants().forEach(ProcessHandle::destroyForcibly);
      each.destroyForcibly();
      each.onExit().join();
    }
  }

  private void awaitStart() {
    try {
      await("RabbitMQ on port " + port, START_MAX)
          .pollInterval(Duration.ofMillis(100))
          .until(this::answers);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private boolean answers() {
    if (!server.isAlive()) {
      throw new IllegalStateException("RabbitMQ ended; see its output in the test's folder");
    }
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false; // not yet
    }
  }

  private static Process run(Path folder, Map<String, String> environment, String program)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(program).redirectErrorStream(true);
    builder.environment().putAll(environment);
    return builder
        .redirectOutput(folder.resolve(Path.of(program).getFileName() + ".log").toFile())
        .start();
  }
}
