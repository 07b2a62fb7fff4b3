package io.echofield.swarmkit.tools.cli;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.api.call.HttpAgentCalls;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands to a real node, whose API can stop answering for a while. */
class TasksAddedOnceTest {
  private static final String HOST = "127.0.0.1";
  private static final String TOKEN = "00";
  private static final int PATIENT_MILLIS = (int) Waits.ampleTimeout().toMillis();
  private static final int HASTY_MILLIS = 100;

  @TempDir Path folder;

  private Agent node;
  private ApiServer server;
  private final AtomicInteger arrived = new AtomicInteger();

  /** Calls wait here while the agent is frozen, and are carried out afterwards. */
  private volatile CountDownLatch thaw = new CountDownLatch(0);

  private final class Freezable implements AgentCalls {
    @Override
    public ApiAnswer call(String command, Map<String, Object> arguments) {
      arrived.incrementAndGet();
      try {
        thaw.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      return node.api().call(command, arguments);
    }

    @Override
    public void close() {
      // the test closes the node
    }
  }

  @BeforeEach
  void start() throws Exception {
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, "van-1")
            .with(Flag.DATA_DIR, folder.resolve("data").toString());
    Settings settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    node = Agent.offline(settings);
    server = ApiServer.start(HOST, 0, new Freezable(), TOKEN);
  }

  @AfterEach
  void stop() {
    thaw.countDown();
    server.close();
    node.close();
  }

  @Test
  void aRetypedCommandAddsNoDuplicateButAThirdOneAddsAnotherTask() {
    ApiAnswer unanswered = addToFrozenAgent("pump");
    assertThat(unanswered.exit()).isEqualTo(Exit.UNAVAILABLE);
    assertThat(unanswered.text("error")).endsWith("the task may have been added");
    assertThat(unanswered.text("next")).contains("repeat the command within");
    thaw.countDown();
    ApiAnswer again = add("pump");
    assertThat(tasks()).containsExactly(again.text("id"));
    assertThat(again.document()).containsKey("unanswered_at");
    ApiAnswer third = add("pump");
    assertThat(third.document()).containsEntry("added_before", false);
    assertThat(tasks()).containsExactlyInAnyOrder(again.text("id"), third.text("id"));
  }

  @Test
  void theTaskIsFoundAfterTheAgentHasRestarted() throws Exception {
    addToFrozenAgent("pump");
    thaw.countDown();
    stop();
    start();
    assertThat(tasks()).hasSize(1);
    assertThat(add("pump").document()).containsEntry("added_before", true);
    assertThat(tasks()).hasSize(1);
  }

  @Test
  void eachCommandThatSucceedsHasATaskOfItsOwn() {
    addToFrozenAgent("pump");
    addToFrozenAgent("pump");
    addToFrozenAgent("mast");
    thaw.countDown();
    List<String> ids =
        Stream.of("other", "pump", "pump", "mast", "pump").map(t -> add(t).text("id")).toList();
    assertThat(ids).doesNotHaveDuplicates();
    assertThat(tasks()).containsExactlyInAnyOrderElementsOf(ids);
  }

  @Test
  void theSameCommandForAnotherNodeIsAnotherCommand() {
    addToFrozenAgent("pump");
    thaw.countDown();
    ApiAnswer elsewhere = add("pump", folder.resolve("other"), PATIENT_MILLIS);
    assertThat(elsewhere.document()).containsEntry("added_before", false);
  }

  @Test
  @Needs.Time
  @Gate
  void aCommandTypedMuchLaterMeansAnotherTask() throws IOException {
    addToFrozenAgent("pump");
    thaw.countDown();
    FileTime old = FileTime.from(Instant.now().minus(Duration.ofMinutes(11)));
    try (Stream<Path> remembered = Files.list(folder.resolve("unanswered"))) {
      Files.setLastModifiedTime(remembered.findFirst().orElseThrow(), old);
    }
    assertThat(add("pump").document()).containsEntry("added_before", false);
    await().untilAsserted(() -> assertThat(tasks()).hasSize(2));
  }

  @Test
  void nothingIsPromisedIfTheCommandCannotBeRemembered() throws IOException {
    Files.createFile(folder.resolve("unanswered"));
    assertThat(addToFrozenAgent("pump").text("next"))
        .isEqualTo("check before you add it again: echofield task list");
  }

  private ApiAnswer addToFrozenAgent(String text) {
    if (thaw.getCount() == 0) {
      thaw = new CountDownLatch(1);
    }
    int before = arrived.get();
    ApiAnswer answer = add(text, folder, HASTY_MILLIS);
    await("the call arrives").until(() -> arrived.get() > before);
    return answer;
  }

  private ApiAnswer add(String text) {
    return add(text, folder, PATIENT_MILLIS);
  }

  private ApiAnswer add(String text, Path dataDir, int timeoutMillis) {
    AgentCalls http = new HttpAgentCalls(HOST, server.port(), TOKEN, timeoutMillis, any -> false);
    UnansweredTasks unanswered = new UnansweredTasks(folder.resolve("unanswered"));
    try (AgentCalls calls = new TasksAddedOnce(http, dataDir, unanswered)) {
      return calls.call("task.add", Map.of("action", "notify", "params", Map.of("text", text)));
    }
  }

  private List<String> tasks() {
    return node.api().call("task.list", Map.of()).rows("tasks").stream()
        .map(task -> task.get("id").toString())
        .toList();
  }
}
