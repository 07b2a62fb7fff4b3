package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A swarm on a shared folder loses its base. */
@Needs.Time
class RecoveryIT {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  @TempDir Path folder;

  private final Map<String, Agent> agents = new TreeMap<>();

  @AfterEach
  void stop() {
    agents.values().forEach(Agent::close);
  }

  @Test
  void aSecondOperatorOrdersAndSharesWithoutTheBase() throws Exception {
    Agent base = create(false);
    Agent van = join("van", base);
    Agent laptop = join("laptop", base);
    share(base, "one");
    assertThat(van.api().call("swarm.operator", Map.of("node", "van")).exit())
        .isEqualTo(Exit.DENIED);
    assertThat(ok(base, "swarm.operator", Map.of("node", "laptop")).document())
        .containsEntry("operator_already", false);
    assertThat(ok(base, "swarm.operator", Map.of("node", "base")).document())
        .containsEntry("operator_already", true);
    assertThat(base.api().call("swarm.leave", Map.of()).exit())
        .as("the authority's key would be lost")
        .isEqualTo(Exit.DENIED);
    until(
        () -> roles(laptop).equals("base operator true, laptop operator false, van member false"));
    until(
        () -> laptop.api().call("task.actions", Map.of("node", "van")).toString().contains("job"));
    off("base");

    ok(laptop, "task.add", Map.of("action", "job", "all", true));
    until(() -> runs(laptop).equals(List.of("one")));
    share(laptop, "two");
    order(laptop);
    until(() -> runs(laptop).equals(List.of("one", "two")));
    assertThat(laptop.api().call("swarm.invite", Map.of()).exit()).isEqualTo(Exit.DENIED);
  }

  private static void until(Callable<Boolean> condition) {
    await(PATIENCE).until(condition);
  }

  private static String roles(Agent agent) {
    return ok(agent, "swarm.members", Map.of()).rows("members").stream()
        .map(row -> row.get("node") + " " + row.get("role") + " " + row.get("authority"))
        .collect(Collectors.joining(", "));
  }

  private void share(Agent operator, String version) {
    String script = "echo " + version;
    Map<String, Object> settings =
        Map.of("text", "scripts: [job]", "scripts", Map.of("job", script));
    assertThat(ok(operator, "config.share", settings).rows("faults")).isEmpty();
  }

  private static String order(Agent operator) {
    return ok(operator, "task.add", Map.of("action", "job", "on", "van", "unchecked", true))
        .text("id");
  }

  /** Returns the sorted outputs of the script's runs. */
  private static List<String> runs(Agent agent) {
    return ok(agent, "task.list", Map.of("action", "job", "status", "done")).rows("tasks").stream()
        .map(row -> ok(agent, "task.show", Map.of("id", row.get("id"))).document().get("task"))
        .flatMap(task -> ((List<?>) ((Map<?, ?>) task).get("remarks")).stream())
        .map(remark -> ((Map<?, ?>) remark).get("text").toString())
        .sorted()
        .toList();
  }

  private Agent create(boolean encrypt) throws Exception {
    Files.createDirectory(folder.resolve("files"));
    Agent base = on("base");
    ok(base, "swarm.create", Map.of("title", "North Sea", "encrypt", encrypt));
    return base;
  }

  private Agent join(String name, Agent inviter) throws Exception {
    Agent member = on(name);
    ok(member, "join", Map.of("code", ok(inviter, "swarm.invite", Map.of()).text("code")));
    return member;
  }

  /** Only the van accepts anything. */
  private Agent on(String name) throws Exception {
    String accepts = "accept: {scripts: true, files: [" + folder.resolve("files") + "]}";
    Path config =
        Files.writeString(folder.resolve(name + ".yaml"), name.equals("van") ? accepts : "{}");
    AgentFlags flags = AgentFlags.none().with(Flag.CONFIG, config.toString());
    agents.put(name, TestAgents.start(folder, name, flags, "file:" + folder.resolve("shared")));
    return agents.get(name);
  }

  private void off(String name) {
    agents.remove(name).close();
  }
}
