package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.ReleasedAgent;
import io.echofield.swarmkit.tools.it.harness.ReleasedClasses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node of the first release and one of today in one swarm. */
@Needs.Releases
class ReleasedNodeIT extends InLab {
  @Test
  void bothVersionsKeepOneLedger() throws Exception {
    Path shared = folder.resolve("shared");
    Lab.Node now =
        lab.agent(
            "now",
            "--sync-path",
            shared.toString(),
            "--sync-interval",
            "1",
            "--health-interval",
            "1");
    ReleasedClasses classes = ReleasedClasses.unpack(lab);
    assertThat(lab.runProgram(classes.command(ReleasedList.class, List.of())).out().lines())
        .containsExactly("now");
    Lab.Node then = released(classes, "then", shared);
    String fromNow = now.addNotify("from now");
    String fromThen = then.addNotify("from then");
    for (Lab.Node node : List.of(now, then)) {
      await(node.name() + " has both tasks done", Lab.START_MAX)
          .until(() -> done(node, fromNow) && done(node, fromThen));
    }
    // The first release has no such command, and forwards what it writes.
    now.ask("node.away", Map.of("node", "then", "until", "2099-01-01T00:00:00Z"));
    await("an absence on both", Lab.START_MAX).until(() -> hasAbsence(then));
    await("equal ledgers", Lab.START_MAX).until(() -> now.ledger().equals(then.ledger()));
    assertThat(now.sees("then")).isIn("ok", "degraded", "critical");
    assertThat(then.sees("now")).isIn("ok", "degraded", "critical");

    then.stop();
    // Its data folder goes on under the version of today.
    Lab.Node upgraded = lab.agent("then", "--sync-path", shared.toString());
    assertThat(upgraded.taskIds()).contains(fromNow, fromThen);
    assertThat(upgraded.ledger()).isEqualTo(now.ledger());
  }

  private static boolean hasAbsence(Lab.Node node) {
    return node.ask("task.list", Map.of()).docs("tasks").stream()
        .anyMatch(task ->
            task.text("action").equals("swarm-presence") && task.text("status").equals("done"));
  }

  private static boolean done(Lab.Node node, String id) {
    return node.ask("task.list", Map.of()).docs("tasks").stream()
        .anyMatch(task -> task.text("id").equals(id) && task.text("status").equals("done"));
  }

  private Lab.Node released(ReleasedClasses classes, String name, Path shared) throws Exception {
    List<String> arguments = List.of(name, lab.data(name).toString(), shared.toString());
    List<String> command = classes.command(ReleasedAgent.class, arguments);
    Path log = folder.resolve("released.log");
    return lab.answering(name, lab.data(name), lab.start(command, log, log), log);
  }
}
