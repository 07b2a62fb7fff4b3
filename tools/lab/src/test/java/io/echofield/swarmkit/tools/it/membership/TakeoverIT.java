package io.echofield.swarmkit.tools.it.membership;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.broker.embed.ChildBroker;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new machine takes the place of a base whose embedded broker was the only link. */
@Needs.Time
class TakeoverIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir Path folder;

  private final Map<String, Agent> agents = new TreeMap<>();

  @AfterEach
  void stop() {
    agents.values().parallelStream().forEach(Agent::close);
  }

  @Test
  @Shows("K-22")
  void theFileOfTheFirstDayIsEnoughAfterTheKeyHasChanged() throws Exception {
    int port = FreePort.find();
    Path map =
        Files.writeString(Files.createDirectory(folder.resolve("maps")).resolve("a"), "north");
    start("old", "base", "");
    ask("old", "swarm.create", Map.of("title", "North Sea", "encrypt", true, "port", port));
    String recovery = ask("old", "swarm.backup", Map.of()).text("text");
    start("van", "van", "accept: {scripts: true, files: [" + map.getParent() + "]}");
    String code = ask("old", "swarm.invite", Map.of()).text("code");
    ask("van", "join", Map.of("code", code, "links", List.of("mqtts://localhost:" + port)));
    ask("old", "swarm.invite", Map.of("node", "gone", "offline", true));
    ask("old", "swarm.remove", Map.of("node", "gone"));
    ask("old", "config.share", Map.of("text", "scripts: [job]", "scripts", Map.of("job", "true")));
    run("old", Map.of("action", "job"));
    assertThat(ask("old", "status", Map.of()).texts("only_here"))
        .containsExactly("orders", "meeting");
    agents.remove("old").close();

    start("new", "base", "");
    AnswerFields recovered = ask("new", "swarm.recover", Map.of("text", recovery));
    assertThat(recovered.text("node")).isEqualTo("base-2");
    await("the van is back, without a command there", TIMEOUT)
        .until(
            () ->
                ask("new", "node.list", Map.of()).docs("nodes").stream()
                    .anyMatch(
                        node ->
                            node.text("node").equals("van")
                                && node.text("state").matches("ok|degraded|critical")));
    ask("new", "swarm.remove", Map.of("node", "base"));
    run("new", Map.of("action", "job"));
    run("new", Map.of("action", "file-get", "params", Map.of("path", map.toString())));
    assertThat(ask("new", "swarm.members", Map.of()).docs("members"))
        .extracting(member -> member.text("node"))
        .containsExactly("base-2", "van");
  }

  private void run(String operator, Map<String, Object> task) {
    Map<String, Object> order = new TreeMap<>(task);
    order.putAll(Map.of("on", "van", "unchecked", true));
    Map<String, Object> id = Map.of("id", ask(operator, "task.add", order).text("id"));
    await(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(ask(operator, "task.show", id).doc("task").text("status"))
                    .isEqualTo("done"));
  }

  @CanIgnoreReturnValue
  private AnswerFields ask(String machine, String call, Map<String, Object> arguments) {
    return AnswerPrinter.check(agents.get(machine).api().call(call, arguments));
  }

  private void start(String machine, String name, String more) throws Exception {
    Path home = Files.createDirectory(folder.resolve(machine));
    String text = "node_id: %s\ndata_dir: %s\nsync: {interval: 1s}\n%s\n";
    Path config =
        Files.writeString(
            home.resolve("config.yaml"), text.formatted(name, home.resolve("data"), more));
    Surroundings here = new Surroundings(Map.of(), folder, home, name, config);
    Settings settings =
        new SettingsLoader(here)
            .load(AgentFlags.none().with(AgentFlags.Flag.CONFIG, config.toString()))
            .orElseThrow();
    agents.put(
        machine, Agent.start(settings, RunningAgents.of(here), Optional.of(ChildBroker::new)));
  }
}
