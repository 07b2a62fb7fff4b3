package io.echofield.swarmkit.tools.it.commands;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The live screen on a real terminal, and what a pipe gets instead. */
@Needs.Time
class WatchIT extends InLab {
  /** The terminal's settings, the screen until somebody types q, the settings again. */
  private static final String SESSION =
      "stty cols 80 rows 24; echo; stty -g; \"$WATCH\" watch -n a; echo \" exit $?\"; stty -g";

  @Test
  void theTerminalIsRestoredOnQuit() throws Exception {
    lab.agent("a");
    String watch = lab.home().resolve("bin/echofield").toString();
    String typing =
        "export WATCH=\"$0\" TERM=xterm; printf q | script -qec '" + SESSION + "' \"$1\"";
    Path typescript = folder.resolve("typescript");
    Lab.Result result = lab.runProgram(List.of("bash", "-c", typing, watch, typescript.toString()));
    assertThat(result.exit()).as("%s", result).isZero();
    // The terminal echoes the q wherever the output is when it arrives.
    List<String> lines = result.out().replace("q", "").lines().map(String::strip).toList();
    List<String> settings = lines.stream().filter(line -> line.matches("[0-9a-f:]{40,}")).toList();
    assertThat(settings).as("before and after").hasSize(2);
    assertThat(settings.get(1)).isEqualTo(settings.get(0));
    assertThat(result.out())
        .contains("h health  t tasks  l links  q quit", "alone")
        .containsSubsequence(
            "\u001b[?1049h", "\u001b[?25l", "\u001b[?25h", "\u001b[?1049l", "exit 0");
  }

  @Test
  void aPipeGetsALineForEachChange() throws Exception {
    lab.agent("a", "--sync-path", folder.resolve("drop").toString(), "--sync-interval", "1");
    Path out = folder.resolve("changes");
    Path err = folder.resolve("complaints");
    Process watch = lab.startCommand(out, err, "watch", "-n", "a");
    await("it has begun", Lab.START_MAX).until(() -> Files.size(out) > 0);
    lab.agent("b", "--sync-path", folder.resolve("drop").toString(), "--sync-interval", "1");
    await("it tells of b", Lab.START_MAX)
        .untilAsserted(() -> assertThat(Files.readString(out)).contains(" b "));
    watch.destroy();
    assertThat(Files.readString(out)).doesNotContain("\u001b");
    assertThat(err).isEmptyFile();
  }
}
