package io.echofield.swarmkit.tools.training;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.call.HttpAgentCalls;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.tools.EchoField;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.JsonText;
import io.echofield.swarmkit.tools.show.StatusFormatter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * Fetches and formats an answer as {@code status} does for a running node, then runs a command. The
 * start script puts the classes that this loads into the class archive of commands.
 *
 * <p>It connects only to its own process.
 */
public final class CommandTraining {
  private static final int CALL_MILLIS_MAX = 30_000;
  private static final String ANSWER =
      """
      HTTP/1.0 200 OK

      {"nodes": [{"since": "2026-01-01T00:00:00Z"}], "links": [{"since": ""}], "problems": [{}]}
      """;

  private CommandTraining() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Daemons.start("training", () -> answer(server));
      String host = server.getInetAddress().getHostAddress();
      AgentCalls agent =
          new HttpAgentCalls(host, server.getLocalPort(), "", CALL_MILLIS_MAX, call -> true);
      AnswerFields answer = AnswerFields.of(agent, "overview");
      Overview overview = answer.as(Overview.class);
      StatusFormatter formatter = new StatusFormatter(false);
      System.out.println(
          JsonText.of(formatter.lines(answer, overview, new Colours(false), Instant.now())));
    }
    EchoField.main(arguments);
  }

  private static void answer(ServerSocket server) {
    try (Socket client = server.accept()) {
      client.getOutputStream().write(ANSWER.getBytes(StandardCharsets.UTF_8));
      client.shutdownOutput();
      client.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // Harmless: the class archive will only lack a few classes.
    }
  }
}
