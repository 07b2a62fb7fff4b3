package io.echofield.swarmkit.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls to an agent that accepts connections but never answers. */
class HttpAgentCallsTest {
  private static final int TIMEOUT_MILLIS = 100;

  private ServerSocket silent;

  @BeforeEach
  void listen() throws IOException {
    silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    silent.close();
  }

  @ParameterizedTest
  @CsvSource({
    "task.add, the task may have been added",
    "task.cancel, the change may have been made",
    "swarm.invite, the change may have been made"
  })
  void aChangeWithoutAnAnswerMayHaveBeenMade(String call, String expected) {
    ApiAnswer answer = call(call, Map.of());
    assertThat(answer.exit()).isEqualTo(Exit.UNAVAILABLE);
    assertThat(answer.isUnanswered()).isTrue();
    assertThat(answer.text("error"))
        .isEqualTo("the agent did not answer within 0.1 s, but " + expected);
  }

  @Test
  void aQueryWithoutAnAnswerChangedNothing() {
    ApiAnswer list = call("task.list", Map.of());
    assertThat(list.exit()).isEqualTo(Exit.UNAVAILABLE);
    assertThat(list.text("error")).isEqualTo("the agent did not answer within 0.1 s");
    assertThat(list.isUnanswered()).isFalse();
    assertThat(call("swarm.create", Map.of("dry_run", true)).isUnanswered()).isFalse();
  }

  @Test
  void aChangeMayHaveBeenMadeBeforeTheConnectionBroke() throws Exception {
    CompletableFuture<Void> agent = CompletableFuture.runAsync(this::readAndHangUp);
    ApiAnswer answer = call("task.add", Map.of(), (int) Waits.ampleTimeout().toMillis());
    assertThat(answer.isUnanswered()).as("%s", answer.document()).isTrue();
    Waits.resultOf(agent, Duration.ofSeconds(10));
  }

  @Test
  void nothingWasSentToAnAgentThatRefusesTheConnection() throws IOException {
    silent.close();
    ApiAnswer answer = call("task.add", Map.of(), (int) Waits.ampleTimeout().toMillis());
    assertThat(answer.text("error")).startsWith("no agent answers on ");
    assertThat(answer.isUnanswered()).isFalse();
  }

  private void readAndHangUp() {
    try (Socket connection = silent.accept()) {
      int last = 0;
      while (last != '}') {
        last = connection.getInputStream().read();
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private ApiAnswer call(String call, Map<String, Object> arguments) {
    return call(call, arguments, TIMEOUT_MILLIS);
  }

  private ApiAnswer call(String call, Map<String, Object> arguments, int timeoutMillis) {
    String host = silent.getInetAddress().getHostAddress();
    try (AgentCalls agent =
        new HttpAgentCalls(host, silent.getLocalPort(), "00", timeoutMillis, "task.list"::equals)) {
      return agent.call(call, arguments);
    }
  }
}
