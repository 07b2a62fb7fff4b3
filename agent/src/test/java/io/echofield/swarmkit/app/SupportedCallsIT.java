package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.CallForm;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.SupportedCalls;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls of docs/scripts.md, on a running node. */
@Needs.Nothing
class SupportedCallsIT {
  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "../docs/scripts.md");
  private static final Pattern FIELD = Pattern.compile("`(\\w+)`");

  private static Agent agent;

  @BeforeAll
  static void start(@TempDir Path folder) throws AgentException {
    agent = TestAgents.start(folder, "base");
    await().until(() -> agent.api().call("health.show", Map.of()).document().containsKey("score"));
  }

  @AfterAll
  static void stop() {
    agent.close();
  }

  @Test
  void thePageListsAllCalls() throws IOException {
    StringBuilder made = new StringBuilder("\n| call | answer |\n|---|---|\n");
    SupportedCalls.ALL.forEach(
        call -> made.append("| `" + call.name() + "` | " + call.answer() + " |\n"));
    made.append("\n| call | argument | type | meaning |\n|---|---|---|---|\n");
    for (CallForm call : SupportedCalls.ALL) {
      String name = "`" + call.name() + "` ";
      for (CallForm.Argument one : call.arguments()) {
        made.append(
            "| "
                + name
                + "| `"
                + one.name()
                + "` | "
                + one.type().word()
                + " | "
                + one.help()
                + " |\n");
        name = "";
      }
    }
    String page = Files.readString(PAGE);
    int from = page.indexOf('\n', page.indexOf("<!-- Made from")) + 1;
    String wanted =
        page.substring(0, from) + made + "\n" + page.substring(page.indexOf("<!-- End of"));
    if (Boolean.getBoolean("echofield.golden.write")) {
      Files.writeString(PAGE, wanted);
    }

    assertThat(PAGE).hasContent(wanted);
  }

  @Test
  void answersHaveTheFieldsThatThePageNames() {
    for (CallForm call : SupportedCalls.ALL) {
      ApiAnswer answer = ok(agent, call.name(), arguments(call));

      assertThat(answer.document().keySet())
          .as(call.name())
          .containsAll(FIELD.matcher(call.answer()).results().map(name -> name.group(1)).toList());
    }
  }

  /** Returns arguments with which a call succeeds, after adding the task that it needs. */
  private static Map<String, Object> arguments(CallForm call) {
    return switch (call.name()) {
      case "task.add" -> Map.of("action", "collect-diagnostics");
      case "health.fetch" -> Map.of("node", "base");
      case "task.retry" ->
          Map.of("id", ended(Map.of("action", "unknown", "unchecked", true), "failed"));
      case "task.reopen" ->
          Map.of("id", ended(Map.of("action", "notify", "params", Map.of("text", "x")), "done"));
      default -> {
        Map<String, Object> waiting =
            Map.of("action", "clean-own-temp", "labels", Map.of("site", "far"));
        boolean ofTask = call.arguments().stream().anyMatch(one -> one.name().equals("id"));
        yield ofTask ? Map.of("id", ok(agent, "task.add", waiting).text("id")) : Map.of();
      }
    };
  }

  private static String ended(Map<String, Object> task, String status) {
    String id = ok(agent, "task.add", task).text("id");
    await()
        .until(
            () -> ok(agent, "task.show", Map.of("id", id)).text("task", "status").equals(status));
    return id;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"target": "van"}                | task.add has no argument `target`; did you mean `on`?
          {"parameters": {"text": "x"}}    | did you mean `params`?
          {"expires": 60}                  | did you mean `expires_s`?
          {"labels": ["site=north"]}       | `labels` must be an object of texts
          {"params": "text=x"}             | `params` must be an object of texts
          {"params": {"text": ["a", "b"]}} | `params` must be an object of texts
          {"any": "true"}                  | `any` must be true or false
          {"action": "notfy"}              | did you mean "notify"?
          {"params": {"txet": "x"}}        | did you mean "text"?
          {"params": {}}                   | notify needs the parameter text
          """)
  void aWrongTaskIsRefusedUnlessUnchecked(String change, String said) throws IOException {
    Map<String, Object> task = notifyWith(change);
    String before = ok(agent, "ledger.hash", Map.of()).text("tasks");

    ApiAnswer refused = agent.api().call("task.add", task);

    assertThat(refused.exit()).isEqualTo(Exit.USAGE);
    assertThat(refused.document().toString()).contains(said);
    assertThat(ok(agent, "ledger.hash", Map.of()).text("tasks")).isEqualTo(before);
    task.put("unchecked", true);
    assertThat(ok(agent, "task.add", task).document()).containsKey("id");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"params\": {\"text\": 42}}",
        "{\"on\": null, \"labels\": {}, \"any\": false, \"check\": false}",
        "{\"on\": \"BASE\", \"priority\": 7.0, \"attempts\": 2, \"check\": true}",
        "{\"labels\": {\"floor\": 3}}"
      })
  void callsThatWorkedForReleasedProgramsAreAccepted(String change) throws IOException {
    assertThat(ok(agent, "task.add", notifyWith(change)).document()).containsKey("id");
  }

  private static Map<String, Object> notifyWith(String json) throws IOException {
    Map<String, Object> task =
        new HashMap<>(Map.of("action", "notify", "params", Map.of("text", "x")));
    task.putAll(JSON.std.mapFrom(json));
    return task;
  }
}
