package io.echofield.swarmkit.tools.it.healing;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Joining and a repair, with real agents and without root. {@code MachinesIT} and {@link HealingIT}
 * have the long forms, on machines of their own.
 */
@Needs.Nothing
class JoinAndRepairIT extends InLab {
  @Test
  void aNodeJoinsByOneLineAndRunsATaskForTheBase() throws Exception {
    String port = Integer.toString(FreePort.find());
    lab.agent("base");
    Lab.Node van = lab.agent("van");
    type("swarm", "create", "North Sea", "--port", port, "-n", "base");
    String line = type("swarm", "invite", "van", "-n", "base").strip();
    assertThat(line).startsWith("echofield join ");

    String code = line.substring("echofield join ".length());
    type("join", code, "--link", "mqtts://localhost:" + port + "?metered=50MB", "-n", "van");
    assertThat(van.ask("link.list", Map.of()).docs("links"))
        .as("the code's link to the same broker would not be metered")
        .singleElement()
        .matches(link -> link.doc("traffic").flag("metered"));
    assertThat(type("swarm", "members", "-o", "jsonl", "-n", "base")).contains("\"node\":\"van\"");
    type("task", "add", "notify", "--param", "text=hello", "--on", "van", "--wait", "-n", "base");
    assertThat(van.log()).content().contains("hello");
  }

  @Test
  void aRuleRepairsAFaultAndRecordsIt() throws Exception {
    Path pump = Files.createFile(folder.resolve("pump-runs"));
    Path check = Files.writeString(folder.resolve("check"), "test -e \"$1\" || exit 2");
    Lab.Node barn =
        agent(
            "barn",
            """
            health:
              interval: 1s
              checks:
                plugin: {pump: "/bin/sh '%1$s' '%2$s'"}
            remediation:
              mode: auto
              rules:
                - when: pump down for 2 cycles
                  do: {command: "/bin/touch '%2$s'", disruptive: false}
            """
                .formatted(check, pump));

    Files.delete(pump);
    await("the repair is done", Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(barn.ask("task.list", Map.of()).docs("tasks"))
                .extracting((AnswerFields task) -> task.text("status"))
                .containsExactly("done"));
    assertThat(pump).exists();
  }

  private Lab.Node agent(String name, String configuration) throws IOException {
    Path file = Files.writeString(folder.resolve(name + ".yaml"), configuration);
    return lab.agent(name, "-c", file.toString());
  }

  /** Runs a command that must succeed, and returns its output. */
  private String type(String... arguments) throws Exception {
    Lab.Result result = lab.run(arguments);
    assertThat(result.exit()).as("%s", result).isZero();
    return result.out();
  }
}
