package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may call the API of a real agent on loopback. */
@Needs.Nothing
class ApiAccessIT {
  private static final String LOCAL = "127.0.0.1:80";
  private static final String DONE = "HTTP/1.1 200";
  private static final String DENIED = "HTTP/1.1 403";

  @TempDir private Path folder;

  @Test
  void onlyTheTokenOfThisStartOpensTheApi() throws Exception {
    String former;
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      former = token();
      assertThat(status(agent, LOCAL, former)).startsWith(DONE);
    }
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      assertThat(status(agent, LOCAL, token())).startsWith(DONE);
      assertThat(status(agent, LOCAL, former)).as("a former token").startsWith(DENIED);
      assertThat(status(agent, LOCAL, "0".repeat(64))).as("a wrong token").startsWith(DENIED);
      assertThat(status(agent, LOCAL, "")).as("an empty token").startsWith(DENIED);
      assertThat(ask(agent, "Host: " + LOCAL)).as("no token").startsWith(DENIED);
    }
  }

  /** A web page reaches this port through a name that it controls, or names its origin. */
  @Test
  void aWebPageDoesNotReachTheApiEvenWithTheToken() throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      assertThat(status(agent, "rover.example.org:80", token())).startsWith(DENIED);
      assertThat(status(agent, "127.0.0.1.example.org:80", token())).startsWith(DENIED);
      assertThat(status(agent, LOCAL + "\r\nOrigin: http://127.0.0.1", token())).startsWith(DENIED);
    }
  }

  private String token() throws IOException {
    return ApiToken.read(ApiToken.file(folder.resolve("node-a"))).hex();
  }

  private static String status(Agent agent, String host, String token) throws IOException {
    return ask(agent, "Host: " + host + "\r\nAuthorization: Bearer " + token);
  }

  /** By hand: Java's HTTP client sets the Host header itself. */
  private static String ask(Agent agent, String headers) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), agent.httpPort())) {
      socket.setSoTimeout((int) Waits.ampleTimeout().toMillis());
      String request = "POST /v1/status HTTP/1.1\r\nContent-Length: 0\r\n" + headers + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
