package io.echofield.swarmkit.tools.training;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.tools.EchoField;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Runs a node as {@code agent run} does, with an MQTT link, a task and a few calls. The start
 * script puts the classes that this loads into the class archive of nodes.
 *
 * <p>It connects only to its own process. Exit code 0 means that the node did everything.
 */
public final class NodeTraining {
  private static final int WAIT_SECONDS_MAX = 120;
  private static final long POLL_MILLIS = 100;

  private NodeTraining() {}

  /** The arguments are a configuration file without links, and a new data folder. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path data = Path.of(arguments[1]).toAbsolutePath();
    AckOnlyBroker broker = AckOnlyBroker.start();
    Daemons.start("training", () -> exerciseAndHalt(broker, data));
    EchoField.main(
        new String[] {
          "agent",
          "run",
          "-c",
          arguments[0],
          "--data-dir",
          data.toString(),
          "--link",
          broker.address()
        });
  }

  /**
   * Exercises the node, then halts. A clean shutdown would add classes to the archive that stay in
   * memory unused for months.
   */
  private static void exerciseAndHalt(AckOnlyBroker broker, Path data) {
    int exit = Exit.FAILED;
    try {
      await(broker::hasMessages);
      await(() -> !agents(data).isEmpty());
      RunningAgent node = agents(data).getFirst();
      call(node, "task.add", "{\"action\": \"notify\", \"params\": {\"text\": \"training\"}}");
      await(() -> call(node, "task.list", "{\"status\": \"done\"}").contains("notify"));
      call(node, "status", "{}");
      exit = Exit.OK;
    } catch (Exception e) {
      System.err.println("echofield: the training failed: " + e);
    } finally {
      Runtime.getRuntime().halt(exit);
    }
  }

  private static List<RunningAgent> agents(Path data) {
    return RunningAgents.of(Surroundings.ofThisProcess()).find(Optional.empty(), Optional.of(data));
  }

  /**
   * Calls the node and returns the raw HTTP response. Uses a plain socket, to keep Java's HTTP
   * client out of the class archive.
   */
  private static String call(RunningAgent node, String name, String json) throws IOException {
    String request =
        "POST /v1/%s HTTP/1.0\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Length: %s\r\n\r\n%s"
            .formatted(
                name,
                node.http().text(),
                Files.readString(node.tokenFile()).strip(),
                json.length(),
                json);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.http().port())) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!answer.startsWith("HTTP/1.1 200")) {
        throw new IOException(name + " was answered with: " + answer);
      }
      return answer;
    }
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
    while (!condition.call()) {
      if (System.nanoTime() - end > 0) {
        throw new IOException("a step took more than " + WAIT_SECONDS_MAX + " s");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
