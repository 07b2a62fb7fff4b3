package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Damaged requests to a real server on loopback: it answers or closes the connection, and keeps
 * working.
 */
@Campaign
@Needs.Nothing
class ApiFuzzIT {
  private static final int PART = 4;
  private static final String HOST = "127.0.0.1";

  private static final String BODY =
      "{\"action\":\"notify\",\"on\":[\"a\"],\"parameters\":{\"n\":1.5}}";

  private static final String REQUEST =
      "POST /v1/task.add HTTP/1.1\r\nHost: 127.0.0.1:80\r\nAuthorization: Bearer 00\r\n"
          + "Content-Length: "
          + BODY.length()
          + "\r\n\r\n"
          + BODY;

  /** Reads its arguments as the real calls do. */
  private static final class Calls implements AgentCalls {
    @Override
    public ApiAnswer call(String call, Map<String, Object> values) {
      try {
        Arguments arguments = new Arguments(values);
        return new ApiAnswer(
            Exit.OK,
            Map.of(
                "action", arguments.text("action"),
                "on", arguments.list("on"),
                "parameters", arguments.stringMap("parameters")));
      } catch (IllegalArgumentException e) {
        return ApiAnswer.error(Exit.USAGE, e.getMessage(), "");
      }
    }

    @Override
    public void close() {
      // has nothing of its own
    }
  }

  @Test
  void theServerSurvivesDamagedRequests() throws IOException {
    try (ApiServer server = ApiServer.start(HOST, 0, new Calls(), "00")) {
      Target target =
          Target.ofText(
              "a request", List.of(REQUEST), IOException.class, text -> ask(server.port(), text));
      Fuzzer.test(target, Fuzzer.cases() / PART);
      assertThat(ask(server.port(), REQUEST)).startsWith("HTTP/1.1 200").contains("notify");
    }
  }

  private static String ask(int port, String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Waits.ampleTimeout().toMillis());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
