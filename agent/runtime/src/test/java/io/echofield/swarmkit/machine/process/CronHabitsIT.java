package io.echofield.swarmkit.machine.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Habits of cron scripts, shared and local. If root runs this, {@code nobody} runs shared ones. */
@Needs.Time
class CronHabitsIT {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ -n \"$HELD\" ] || exec env HELD=1 flock -n \"$0\" \"$0\"; echo one; echo two",
        "echo one >/dev/stdout; cat /dev/stdin; echo two >/dev/stderr",
        "exec > >(sleep 0.3; tee log) 2>&1; echo one; echo two",
        "(sleep 0.2; echo one; sleep 0.2; touch here && test -x \"$0\" && echo two) &",
        "trap 'echo one' QUIT; trap 'echo two' EXIT; kill -QUIT $$"
      })
  void aScriptWorksAsUnderCron(String line) throws Exception {
    Program.Result expected = new Program.Result(0, "one\ntwo\n", false, false, List.of(), "");
    String text = "#!/bin/bash\n" + line + "\n";
    assertThat(ScriptText.run("job", text, false, Waits.ampleDeadlineNanos())).isEqualTo(expected);
    for (String local : List.of(text, text.replace("\n", "\r\n"))) {
      List<String> command = List.of(new WorkFolder(folder, false).write("job", local).toString());
      assertThat(Program.runVerboseScript(command, Waits.ampleDeadlineNanos())).isEqualTo(expected);
    }
  }

  @Test
  void aChildThatStaysIsAskedToEndAndNothingIsLeft() throws Exception {
    String text = "(trap 'echo $0; exit' TERM; sleep 600 & wait) &";
    Program.Result ended = ScriptText.run("job", text, false, Waits.ampleDeadlineNanos());
    assertThat(ended.strays()).hasSize(2);
    assertThat(ended.lastLine()).endsWith("/job");
    assertThat(Path.of(ended.lastLine()).getParent()).doesNotExist();
  }
}
