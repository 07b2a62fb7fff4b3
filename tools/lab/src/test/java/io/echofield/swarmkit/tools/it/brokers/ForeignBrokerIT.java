package io.echofield.swarmkit.tools.it.brokers;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same agents with a broker that is not ours: Debian's mosquitto. */
@Needs.Mosquitto
class ForeignBrokerIT {
  @Test
  void twoAgentsMeetThroughMosquitto(@TempDir Path folder) throws Exception {
    try (Lab lab = new Lab(folder)) {
      int port = new LabMosquitto(lab, "mosquitto").port();
      String[] flags = {
        "--link",
        "mqtt://127.0.0.1:" + port,
        "--health-interval",
        "1",
        "--sync-interval",
        "1",
        "--swarm",
        "ours"
      };
      Lab.Node a = lab.agent("a", flags);
      String early = a.addNotify("before the other is there");
      Lab.Node b = lab.agent("b", flags);
      String late = b.addNotify("from the other side");
      await("both have both tasks, done", Lab.START_MAX)
          .until(() -> a.ledger().equals(b.ledger()) && a.taskIds().size() == 2);
      assertThat(b.taskIds()).containsExactlyInAnyOrder(early, late);
      Lab.Result health =
          lab.runProgram(
              List.of("mosquitto_sub", "-p", "" + port, "-t", "ours/health/a", "-C", "1"));
      assertThat(health.json().text("node")).isEqualTo("a");
      b.stop();
      await("a clean stop is a goodbye", Duration.ofSeconds(5))
          .until(() -> a.sees("b").equals("offline"));
    }
  }
}
