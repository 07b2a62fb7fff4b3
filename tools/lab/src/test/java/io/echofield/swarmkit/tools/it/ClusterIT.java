package io.echofield.swarmkit.tools.it;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.field.NatsCluster;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A closed swarm on the manual's cluster of three NATS servers, each of which is killed in turn.
 */
@Needs.Servers
@Needs.Tools
class ClusterIT extends InLab {
  private static final Duration FAILOVER_MAX = Duration.ofMinutes(3);

  @Test
  void theManualHasTheConfigurationThatIsTested() throws Exception {
    assertThat(lab.home().resolve("../../../docs/cluster.md"))
        .content()
        .contains(NatsCluster.recipe());
  }

  @Test
  void losingAnyServerLosesNoTaskAndRaisesNoAlert() throws Exception {
    try (NatsCluster cluster = NatsCluster.prepare(Files.createDirectory(folder.resolve("nats")))) {
      cluster.startAll();
      Path alerts = folder.resolve("alerts");
      Path sender =
          Files.writeString(
              folder.resolve("send"), "#!/bin/sh\necho \"$(cat)\" >>" + alerts + "\n");
      Files.setPosixFilePermissions(sender, PosixFilePermissions.fromString("rwx------"));
      String settings =
          "broker: {enabled: false}\nnotices: {to: [{program: %s}], silent_after: 1m}\n";
      Path config = Files.writeString(folder.resolve("base.yaml"), settings.formatted(sender));
      Lab.Node base = lab.agent("base", "--config", config.toString(), "--link", cluster.link(1));
      base.ask("swarm.create", Map.of("title", "North Sea"));
      List<Lab.Node> nodes = new ArrayList<>(List.of(base));
      for (int server = 2; server <= NatsCluster.SERVERS; server++) {
        Lab.Node van = lab.agent("van-" + server);
        String code = base.ask("swarm.invite", Map.of("node", van.name())).text("code");
        AnswerFields joined =
            van.ask("join", Map.of("code", code, "links", List.of(cluster.link(server))));
        assertThat(joined.texts("links")).as("the cluster is its only link").hasSize(1);
        nodes.add(van);
      }

      for (int server = 1; server <= NatsCluster.SERVERS; server++) {
        await("all are connected", FAILOVER_MAX)
            .until(() -> nodes.stream().allMatch(node -> seesAll(node, nodes)));
        List<String> tasks = new ArrayList<>(addTasks(nodes));
        cluster.kill(server);
        tasks.addAll(addTasks(nodes));
        for (Lab.Node node : nodes) {
          await(node.name() + " has all results", FAILOVER_MAX)
              .until(() -> done(node).containsAll(tasks));
        }
        cluster.start(server);
      }

      for (Lab.Node node : nodes) {
        assertThat(lab.data(node.name()).resolve("notifications.log"))
            .content()
            .hasLineCount(2 * NatsCluster.SERVERS);
      }
      // A real loss shows that alerts work, and takes as long as a false one would.
      nodes.get(2).kill9();
      await("the alert", FAILOVER_MAX).until(() -> Files.exists(alerts) && Files.size(alerts) > 0);
      assertThat(alerts).content().hasLineCount(1).contains("van-3").doesNotContain("van-2");
    }
  }

  /** Lets each node add a task for the next one. */
  private static List<String> addTasks(List<Lab.Node> nodes) {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      String next = nodes.get((i + 1) % nodes.size()).name();
      ids.add(
          nodes
              .get(i)
              .ask(
                  "task.add",
                  Map.of("action", "notify", "on", next, "params", Map.of("text", "hello")))
              .text("id"));
    }
    return ids;
  }

  private static List<String> done(Lab.Node node) {
    return node.ask("task.list", Map.of("status", "done")).docs("tasks").stream()
        .map(task -> task.text("id"))
        .toList();
  }

  private static boolean seesAll(Lab.Node node, List<Lab.Node> all) {
    return all.stream().allMatch(peer -> node.sees(peer.name()).matches("ok|degraded"));
  }
}
