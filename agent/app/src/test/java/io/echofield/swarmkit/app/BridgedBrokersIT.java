package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brokers in a ring: two sides of it are bridges of mosquitto, and on each side is an agent. */
@Needs.Mosquitto
class BridgedBrokersIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int TASKS = 20;

  /** Messages to all brokers together, beacons too: 75 were measured. A loop makes thousands. */
  private static final long MESSAGES_A_TASK_MAX = 400;

  @TempDir Path folder;

  @Test
  @Shows("X-1")
  void noMessageLoopsForEverInARingOfBridgedBrokers() throws Exception {
    try (Mosquitto one = broker("one");
        Mosquitto two = broker("two", bridgeTo(one));
        Mosquitto three = broker("three", bridgeTo(two));
        Agent a = agent("a", one, two);
        Agent b = agent("b", two, three);
        Agent c = agent("c", three, one)) {
      List<Agent> agents = List.of(a, b, c);
      await("all hear all", TIMEOUT).until(() -> agents.stream().allMatch(this::hearsAll));
      long before = messages(one, two, three);
      for (int i = 0; i < TASKS; i++) {
        Agent owner = agents.get(i % agents.size());
        ok(owner, "task.add", Map.of("action", "notify", "params", Map.of("text", "task " + i)));
      }
      await("all know that all are done", TIMEOUT)
          .until(() -> agents.stream().allMatch(agent -> done(agent) == TASKS) && equal(agents));
      assertThat(messages(one, two, three) - before).isLessThan(TASKS * MESSAGES_A_TASK_MAX);
    }
  }

  private Mosquitto broker(String name, String... bridge) throws Exception {
    Path own = Files.createDirectory(folder.resolve(name));
    return Mosquitto.start(
        own,
        Stream.concat(Stream.of("allow_anonymous true"), Stream.of(bridge)).toArray(String[]::new));
  }

  private static String[] bridgeTo(Mosquitto other) {
    return new String[] {
      "connection to-" + other.port(),
      "address 127.0.0.1:" + other.port(),
      "topic swarm/# both 1",
      "bridge_protocol_version mqttv50",
      "restart_timeout 1"
    };
  }

  private Agent agent(String name, Mosquitto... brokers) throws AgentException {
    List<String> links = new ArrayList<>();
    for (Mosquitto broker : brokers) {
      links.add("mqtt://127.0.0.1:" + broker.port());
    }
    return TestAgents.start(folder, name, links.toArray(String[]::new));
  }

  private boolean hearsAll(Agent agent) {
    // A busy machine is not well, which is no matter here.
    return agent.api().call("node.list", Map.of()).rows("nodes").stream()
            .filter(node -> !node.get("state").equals("offline"))
            .count()
        == 3;
  }

  private static long done(Agent agent) {
    return ok(agent, "task.list", Map.of()).rows("tasks").stream()
        .filter(task -> task.get("status").equals("done"))
        .count();
  }

  private static boolean equal(List<Agent> agents) {
    return agents.stream()
            .map(agent -> ok(agent, "ledger.hash", Map.of()).text("ledger"))
            .distinct()
            .count()
        == 1;
  }

  private static long messages(Mosquitto... brokers) {
    return Stream.of(brokers)
        .mapToLong(
            broker -> broker.log().lines().filter(l -> l.contains("Received PUBLISH from")).count())
        .sum();
  }
}
