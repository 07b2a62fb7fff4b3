package io.echofield.swarmkit.tools.it.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code echofield run} as a process, with real pipes, devices and a terminal. */
@Needs.Time
class RunPipesIT extends InLab {
  private Lab.Result shell(String line) throws Exception {
    return lab.runProgram(
        List.of(
            "bash",
            "-o",
            "pipefail",
            "-c",
            "exec </dev/null; run=\"$0 run -n base --on base --\"; " + line,
            lab.home() + "/bin/echofield"));
  }

  @Test
  void anEarlyReaderIsNoErrorButAFullDiskIsAndATerminalGetsNoCodes() throws Exception {
    Path config = Files.writeString(folder.resolve("config.yaml"), "accept: {scripts: true}\n");
    Lab.Node base = lab.agent("base", "-c", config.toString());

    assertThat(shell("$run seq 300000 | head -1")).isEqualTo(new Lab.Result(0, "1\n", ""));
    Lab.Result endless = shell("$run sh -c 'while echo tick; do sleep 0.2; done' | head -1");
    assertThat(endless.exit()).isZero();
    assertThat(endless.err()).contains("The command continues");
    assertThat(shell("$run echo lost >/dev/full").exit()).isEqualTo(Exit.FAILED);
    assertThat(shell("script -qec \"$run printf 'a\\033]0;title\\007\\033[2Jb'\" /dev/null").out())
        .isEqualTo("ab");
    assertThat(
            shell(
                    "{ until [ -e \"%s\" ]; do sleep 0.1; done; } | { $run true; touch \"%1$s\"; }"
                        .formatted(folder.resolve("ran")))
                .err())
        .as("a program that has not written yet")
        .contains("add --stdin");
    base.stop();
  }
}
