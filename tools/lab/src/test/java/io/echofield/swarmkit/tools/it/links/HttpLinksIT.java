package io.echofield.swarmkit.tools.it.links;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three agents, of which one answers the two others over HTTP, one of them through a proxy. */
@Needs.Time
class HttpLinksIT {
  private static final Duration EQUAL_MAX = Duration.ofSeconds(10);
  private static final int TASKS = 10;

  private final List<String> ids = new ArrayList<>();

  @Test
  void nodesConvergeAfterPartitionsAndARestartWithoutDuplicates(@TempDir Path folder)
      throws Exception {
    try (Lab lab = new Lab(folder);
        ForwardProxy proxy = new ForwardProxy()) {
      int port = FreePort.find();
      String link = "http://127.0.0.1:" + port;
      Lab.Node hub = lab.agent("hub", "--http-links", "127.0.0.1:" + port);
      Lab.Node near = lab.agent("near", "--link", link);
      Lab.Node far = behind(proxy, lab, link);
      say(near, far, hub);
      awaitEqual(hub, near, far);
      assertThat(proxy.connections()).isPositive();

      say(far);
      proxy.cut(); // while the last calls are under way
      say(near, far);
      proxy.heal();
      awaitEqual(hub, near, far);

      hub.kill9();
      say(near, far);
      Lab.Node again = lab.agent("hub", "--http-links", "127.0.0.1:" + port);
      awaitEqual(again, near, far);

      for (String id : ids) {
        List<String> history = history(again, id);
        assertThat(history).hasSize(4).doesNotHaveDuplicates();
        // Entries arrive in another order on each node.
        assertThat(history(far, id)).containsExactlyInAnyOrderElementsOf(history);
      }
    }
  }

  private static Lab.Node behind(ForwardProxy proxy, Lab lab, String link) throws IOException {
    List<String> command =
        List.of(
            "env",
            "http_proxy=" + proxy.address(),
            lab.home().resolve("bin/echofield").toString(),
            "agent",
            "run",
            "--node-id",
            "far",
            "--data-dir",
            lab.data("far").toString(),
            "--link",
            link);
    Path log = lab.folder().resolve("far.log");
    return lab.answering("far", lab.data("far"), lab.start(command, log, log), log);
  }

  private void say(Lab.Node... nodes) {
    for (int i = 0; i < TASKS; i++) {
      for (Lab.Node node : nodes) {
        ids.add(node.addNotify(node.name() + " " + i));
      }
    }
  }

  /** With all tasks done, wherever they were added. */
  private void awaitEqual(Lab.Node... nodes) {
    await("equal ledgers with all tasks", EQUAL_MAX)
        .pollInterval(Duration.ofMillis(100))
        .untilAsserted(() -> {
          for (Lab.Node node : nodes) {
            assertThat(node.ledger()).isEqualTo(nodes[0].ledger());
            assertThat(node.ask("task.list", Map.of()).docs("tasks"))
                .hasSize(ids.size())
                .allMatch(task -> task.text("status").equals("done"));
          }
        });
  }

  private static List<String> history(Lab.Node node, String id) {
    List<AnswerFields> entries = node.ask("task.history", Map.of("id", id)).docs("entries");
    return entries.stream().map(entry -> entry.text("kind") + " " + entry.text("entry")).toList();
  }
}
