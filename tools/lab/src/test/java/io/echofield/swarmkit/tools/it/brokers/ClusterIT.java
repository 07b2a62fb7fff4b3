package io.echofield.swarmkit.tools.it.brokers;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.field.NatsCluster;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A closed swarm on the manual's cluster of three NATS servers. */
@Needs.Servers
@Needs.Tools
class ClusterIT extends InLab {
  private static final Duration FAILOVER_MAX = Duration.ofMinutes(3);

  @Test
  void theManualHasTheConfigurationThatIsTested() throws Exception {
    assertThat(lab.home().resolve("../../../docs/cluster.md"))
        .content()
        .contains(NatsCluster.configTemplate());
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

      Path config =
          Files.writeString(
              folder.resolve("base.yaml"),
              "notices: {to: [{program: %s}], silent_after: 1m}\n".formatted(sender));
      Lab.Node base = lab.agent("base", "--config", config.toString(), "--link", cluster.link(1));
      base.ask("swarm.create", Map.of("title", "North Sea", "no_broker", true));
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
      // A real loss shows that alerts work, and takes as long as a false one would. Its server
      // goes first, so no last will is published.
      cluster.kill(1);
      nodes.get(2).kill9();
      await("the alert", FAILOVER_MAX).until(() -> Files.exists(alerts) && Files.size(alerts) > 0);
      assertThat(alerts).content().hasLineCount(1).contains("van-3").doesNotContain("van-2");
    }
  }

  @Test
  void machinesJoinAGroupBehindAGatewayByCodeOrByFile() throws Exception {
    try (NatsCluster cluster = NatsCluster.prepare(Files.createDirectory(folder.resolve("nats")))) {
      cluster.startAll();
      String hubs = cluster.link(1) + "&name=hubs";
      String north = cluster.link(1) + "&name=north&topic_prefix=north";
      Lab.Node base = lab.agent("base", "--link", hubs);
      type("base", "swarm", "create", "North Sea", "--no-broker");
      assertThat(links(base)).as("it has no broker of its own").containsExactly("hubs");
      String code = base.ask("swarm.invite", Map.of("uses", 2)).text("code");

      Lab.Node gateway = lab.agent("gateway");
      Files.writeString(folder.resolve("nats/wrong.password"), "wrong");
      Lab.Result refused =
          lab.run("join", code, "-n", "gateway", "--link", hubs.replace("hub.pass", "wrong.pass"));
      assertThat(refused.exit()).as("%s", refused).isEqualTo(Exit.UNAVAILABLE);
      assertThat(refused.err()).contains("password").doesNotContain("code");
      type("gateway", "join", code, "--link", hubs, "--link", north);
      assertThat(links(gateway)).containsExactlyInAnyOrder("hubs", "north");

      Lab.Node byCode = lab.agent("van-1");
      type("van-1", "join", code, "--link", hubs, "--link", north);
      type("van-1", "link", "remove", "hubs");

      Lab.Node byFile = lab.agent("van-2");
      String file = folder.resolve("van-2.key").toString();
      type("base", "swarm", "invite", "van-2", "--file", file, "--offline");
      type("van-2", "join", file, "--link", north);

      assertThat(links(byCode)).containsExactly("north");
      assertThat(links(byFile)).containsExactly("north");
      List<String> tasks = new ArrayList<>();
      for (String van : List.of("van-1", "van-2")) {
        tasks.add(addTask(base, van));
      }
      await("the results cross the gateway", FAILOVER_MAX)
          .until(() -> done(base).containsAll(tasks));
    }
  }

  private void type(String node, String... words) throws Exception {
    List<String> line = new ArrayList<>(List.of(words));
    line.addAll(List.of("-n", node));
    Lab.Result result = lab.run(line.toArray(String[]::new));
    assertThat(result.exit()).as("%s", result).isZero();
  }

  private static List<String> links(Lab.Node node) {
    return node.ask("link.list", Map.of()).docs("links").stream()
        .map(link -> link.text("name"))
        .toList();
  }

  /** Lets each node add a task for the next one. */
  private static List<String> addTasks(List<Lab.Node> nodes) {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      ids.add(addTask(nodes.get(i), nodes.get((i + 1) % nodes.size()).name()));
    }
    return ids;
  }

  private static String addTask(Lab.Node author, String target) {
    Map<String, Object> task =
        Map.of("action", "notify", "on", target, "params", Map.of("text", "hello"));
    return author.ask("task.add", task).text("id");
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
