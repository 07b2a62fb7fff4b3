package io.echofield.swarmkit.api.call;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real server and a real client. */
@Needs.Nothing
class ApiServerIT {
  private static final int TIMEOUT_MILLIS = (int) Waits.ampleTimeout().toMillis();
  private static final String HOST = "127.0.0.1";
  private static final String TOKEN = "00";

  /** The closing thread waits for answers, or has closed the server without them. */
  private static final Set<Thread.State> WAITS_OR_ENDED =
      EnumSet.of(Thread.State.TIMED_WAITING, Thread.State.TERMINATED);

  /** Answers only once the server is already closing. */
  private static final class Stopping implements AgentCalls {
    private final CompletableFuture<ApiServer> server = new CompletableFuture<>();
    private final Thread closer = new Thread(() -> server.join().close(), "closer");

    @Override
    public ApiAnswer call(String call, Map<String, Object> arguments) {
      closer.start();
      await().until(() -> WAITS_OR_ENDED.contains(closer.getState()));
      return new ApiAnswer(Exit.OK, Map.of("stopping", true));
    }

    @Override
    public void close() {
      // has nothing of its own
    }
  }

  @Needs.Ipv6
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "::1", "localhost"})
  void callsReachTheServerOnEachLocalAddress(String host) throws IOException {
    AgentCalls agent =
        new AgentCalls() {
          @Override
          public ApiAnswer call(String call, Map<String, Object> arguments) {
            return new ApiAnswer(Exit.OK, Map.of("verb", call));
          }

          @Override
          public void close() {
            // has nothing of its own
          }
        };
    try (ApiServer server = ApiServer.start(host, 0, agent, TOKEN);
        AgentCalls calls =
            new HttpAgentCalls(host, server.port(), TOKEN, TIMEOUT_MILLIS, any -> false)) {
      assertThat(calls.call("status", Map.of()).document()).containsEntry("verb", "status");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100_000})
  void rawBytesTravelUnchangedBesideTheOtherFieldsInBothDirections(int size) throws IOException {
    byte[] bytes = new byte[size];
    new Random(1).nextBytes(bytes);
    Map<String, Object> sent =
        Map.of(
            "offset",
            7,
            "id",
            "a",
            ApiServer.RAW_ARGUMENT,
            new String(bytes, StandardCharsets.ISO_8859_1));
    AgentCalls echo =
        new AgentCalls() {
          @Override
          public ApiAnswer call(String call, Map<String, Object> arguments) {
            return new ApiAnswer(Exit.OK, arguments);
          }

          @Override
          public void close() {
            // has nothing of its own
          }
        };
    try (ApiServer server = ApiServer.start(HOST, 0, echo, TOKEN);
        AgentCalls calls =
            new HttpAgentCalls(HOST, server.port(), TOKEN, TIMEOUT_MILLIS, any -> false)) {
      assertThat(calls.call("file.upload", sent).document()).isEqualTo(sent);
    }
  }

  @Test
  void aHeadRequestIsRefusedWithoutAWarningOfTheJdk() throws IOException {
    List<String> warnings = new CopyOnWriteArrayList<>();
    Logger jdk = Logger.getLogger("com.sun.net.httpserver");
    jdk.setFilter(record -> warnings.add(record.getMessage()));
    try (ApiServer server = ApiServer.start(HOST, 0, new Stopping(), TOKEN)) {
      URI uri = URI.create("http://" + HOST + ":" + server.port() + "/v1/status");
      HttpURLConnection head = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      head.setRequestMethod("HEAD");

      assertThat(head.getResponseCode()).isEqualTo(403);
      assertThat(warnings).isEmpty();
    } finally {
      jdk.setFilter(null);
    }
  }

  @Test
  void theCallThatStopsTheAgentIsAnswered() throws IOException {
    Stopping stopping = new Stopping();
    ApiServer server = ApiServer.start(HOST, 0, stopping, TOKEN);
    int port = server.port();
    stopping.server.complete(server);
    try (AgentCalls calls = new HttpAgentCalls(HOST, port, TOKEN, TIMEOUT_MILLIS, any -> false)) {
      ApiAnswer answer = calls.call("stop", Map.of());
      assertThat(answer.document()).containsEntry("stopping", true);
      assertThat(answer.exit()).isEqualTo(Exit.OK);
      await("the server is closed").until(() -> !stopping.closer.isAlive());
      assertThat(calls.call("status", Map.of()).exit()).isEqualTo(Exit.UNAVAILABLE);
    }
  }
}
