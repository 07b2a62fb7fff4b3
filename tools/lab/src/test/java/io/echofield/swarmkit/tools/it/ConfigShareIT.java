package io.echofield.swarmkit.tools.it;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Shared settings as an operator types them, on a real agent that is killed while it tries some.
 */
@Needs.Time
class ConfigShareIT extends InLab {
  private Path own;

  @Test
  void anAgentThatDiesWithNewSettingsStartsWithTheOldOnes() throws Exception {
    own = write("own.yaml", "node_id: base\ndata_dir: " + lab.data("base"));
    assertThat(type("swarm", "create", "Sea", "--yes").exit()).isZero();
    // Nobody joins, so its broker stays closed.
    Path kept = lab.data("base").resolve("fleet.yaml");
    Files.writeString(kept, Files.readString(kept).replaceAll("(?m)^broker:.*", ""));
    Lab.Node node = start();

    Lab.Result mistake = type("config", "share", write("bad.yaml", "\nlinks: []").toString());
    assertThat(mistake.exit()).isEqualTo(Exit.CONFIG);
    assertThat(mistake.out()).contains("bad.yaml:2:1: links");
    Path good = write("good.yaml", "remediation: {rules: [{when: mem > 99%, do: {notify: full}}]}");
    assertThat(type("config", "share", good.toString()).exit()).isZero();
    awaitState(node, "applied");

    // A check that gets no answer holds the trial open.
    try (ServerSocket mute = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      mute.setSoTimeout((int) Waits.ample().toMillis());
      String check = "{any: 'http://127.0.0.1:" + mute.getLocalPort() + "/', timeout: 15s}";
      node.ask("config.share", Map.of("text", "health: {checks: {reach: {cam: " + check + "}}}"));
      for (int trial = 0; trial < 2; trial++) {
        Socket asked = mute.accept();
        node.kill9();
        asked.close();
        node = start();
      }
    }

    awaitState(node, "refused");
    assertThat(type("config", "shared").exit()).isEqualTo(Exit.DEGRADED);
    assertThat(type("config", "check", "-o", "json").json().docs("rules"))
        .extracting(rule -> rule.text("rule"))
        .contains("notify-full");
  }

  private static void awaitState(Lab.Node node, String state) {
    await(Lab.START_MAX)
        .until(
            () ->
                node.ask("config.shared", Map.of())
                    .docs("settings")
                    .get(0)
                    .docs("nodes")
                    .get(0)
                    .text("state")
                    .equals(state));
  }

  private Lab.Node start() throws IOException {
    Path log = folder.resolve("base.log");
    Process process = lab.startCommand(log, log, "agent", "run", "-c", own.toString());
    return lab.answering("base", lab.data("base"), process, log);
  }

  private Lab.Result type(String... words) throws Exception {
    return lab.run(
        Stream.concat(Stream.of(words), Stream.of("-c", own.toString())).toArray(String[]::new));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text + "\n");
  }
}
