package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs follow what happens, also while their node changes its swarm. */
@Needs.Time
@Gate
class EventsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Map<String, Object> NOTIFY =
      Map.of("action", "notify", "params", Map.of("text", "x"));

  @TempDir Path folder;
  private final List<Map<String, Object>> events = new CopyOnWriteArrayList<>();

  @Test
  void aListenerReceivesEventsOfTasksMachinesAndProblems() throws Exception {
    String link = "file:" + folder.resolve("shared");
    try (Agent base = TestAgents.start(folder, "base", link)) {
      base.listen(event -> {
        throw new IllegalStateException("a listener's own fault");
      });
      AutoCloseable listening = base.listen(events::add);

      String id = ok(base, "task.add", NOTIFY).text("id");
      expect("task " + id + " done", "id", "status");
      assertThat(seen("id", "status"))
          .containsSubsequence("task " + id + " open", "task " + id + " done");

      try (Agent van = TestAgents.start(folder, "van", link)) {
        expect("machine " + van.name(), "node");
      }
      expect("machine van offline", "node", "state");
      ok(base, "node.forget", Map.of("node", "van"));
      expect("machine van removed", "node", "state");

      ok(base, "agent.pause", Map.of());
      expect("problem-began base paused", "node", "code");
      ok(base, "agent.resume", Map.of());
      expect("problem-ended base paused", "node", "code");

      listening.close();
      List<Map<String, Object>> later = new CopyOnWriteArrayList<>();
      base.listen(later::add);
      String last = ok(base, "task.add", NOTIFY).text("id");
      await(TIMEOUT).until(() -> later.stream().anyMatch(one -> last.equals(one.get("id"))));
      assertThat(seen("id")).doesNotContain("task " + last);
    }
  }

  @Test
  void callsWaitWhileTheSwarmIsBeingClosedAndEventsContinue() throws Exception {
    try (Agent base = TestAgents.start(folder, "base")) {
      base.listen(events::add);
      Map<String, Object> waiting =
          Map.of("action", "clean-own-temp", "labels", Map.of("site", "far"));
      Map<String, Object> once = new HashMap<>(waiting);
      once.putAll(Map.of("request", "5".repeat(32), "repeated", true));
      List<ApiAnswer> answers = new ArrayList<>(List.of(ok(base, "task.add", once)));

      CompletableFuture<ApiAnswer> closing =
          CompletableFuture.supplyAsync(() -> ok(base, "swarm.create", Map.of("title", "Sea")));
      do {
        answers.add(ok(base, "task.add", waiting));
        ok(base, "overview", Map.of());
      } while (!closing.isDone());
      closing.join();

      assertThat(ok(base, "task.add", once).document()).containsEntry("added_before", true);

      assertThat(ok(base, "task.list", Map.of("action", "clean-own-temp")).rows("tasks"))
          .hasSameSizeAs(answers);
      String id = ok(base, "task.add", NOTIFY).text("id");
      expect("task " + id + " done", "id", "status");
    }
  }

  @Test
  void disconnectedScriptsFreeTheirSlots() throws Exception {
    try (Agent base = TestAgents.start(folder, "base")) {
      String token = ApiToken.read(ApiToken.file(folder.resolve("base"))).hex();
      List<Socket> streams = new ArrayList<>();
      assertThat(open(base, "wrong", streams)).contains("403");
      for (int i = 0; i < 32; i++) {
        assertThat(open(base, token, streams)).contains("200");
      }
      assertThat(open(base, token, streams)).contains("503");

      for (Socket stream : streams) {
        stream.close();
      }

      await().until(() -> open(base, token, new ArrayList<>()).contains("200"));
    }
  }

  /** Asks for events, and returns the first line of the answer. */
  private static String open(Agent agent, String token, List<Socket> opened) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), agent.httpPort());
    opened.add(socket);
    String request =
        "GET /v1/events HTTP/1.1\r\nHost: localhost:1\r\nAuthorization: Bearer "
            + token
            + "\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
        .readLine();
  }

  private void expect(String event, String... fields) {
    await(TIMEOUT).untilAsserted(() -> assertThat(seen(fields)).contains(event));
  }

  /** Returns each event as its kind and these fields. */
  private List<String> seen(String... fields) {
    return events.stream()
        .map(one ->
            Stream.concat(Stream.of("event"), Stream.of(fields))
                .map(name -> String.valueOf(one.get(name)))
                .collect(Collectors.joining(" ")))
        .toList();
  }
}
