package io.echofield.swarmkit.tools.it.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the program writes about itself, read by the programs that it is for. */
@Needs.Time
class ManualIT extends InLab {
  /** Does what bash does at a tab: the script, then the words so far. */
  private static final String TAB =
      """
      source "$1"; shift
      [[ $(complete -p echofield) == 'complete -F _echofield echofield' ]] || exit 1
      COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
      _echofield; printf '%s\\n' "${COMPREPLY[@]}"
      """;

  private Path script;

  @Test
  void bashCompletesCommandsOptionsAndValues() throws Exception {
    script = Files.writeString(folder.resolve("script"), lab.run("completion", "bash").out());
    Files.createFile(folder.resolve("my config.yaml"));
    Files.createDirectory(folder.resolve("my folder"));
    assertThat(tab("tools/echofield", "")).contains("agent", "task", "completion");
    assertThat(tab("echofield", "task", "re")).containsExactly("retry", "reopen");
    assertThat(tab("echofield", "-n", "task", "health", ""))
        .containsExactly("run", "show", "history");
    assertThat(tab("echofield", "help", "why", "")).contains("task", "health", "outbox");
    assertThat(tab("echofield", "task", "add", "--ex")).containsExactly("--expires", "--exclusive");
    assertThat(tab("echofield", "status", "--no")).containsExactly("--node-id", "--no-color");
    assertThat(tab("echofield", "-o", "js")).containsExactly("json", "jsonl");
    assertThat(tab("echofield", "--output", "=", "t")).containsExactly("table");
    assertThat(tab("echofield", "task", "list", "--status", "c")).contains("claimed", "cancelled");
    assertThat(tab("echofield", "config", "check", "my")).contains("my config.yaml");
    assertThat(tab("echofield", "agent", "run", "--broker", "--sync-path", "my"))
        .containsExactly("my folder");
    assertThat(tab("echofield", "task", "add", "--on", "")).containsExactly("");
  }

  private List<String> tab(String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", "-c", TAB, "tab", script.toString()));
    command.addAll(List.of(words));
    Lab.Result result = lab.runProgram(command);
    assertThat(result.err()).isEmpty();
    assertThat(result.exit()).isZero();
    return result.out().lines().toList();
  }

  @Test
  @Needs.Tools
  void theManualPageFitsATerminal() throws Exception {
    Lab.Result written = lab.run("man-page");
    assertThat(lab.run("man-page")).isEqualTo(written);
    Path page = Files.writeString(folder.resolve("echofield.1"), written.out());
    Lab.Result read =
        lab.runProgram(
            List.of("env", "LC_ALL=C.UTF-8", "MANWIDTH=80", "man", "--warnings", "-l", "" + page));
    assertThat(read.err()).isEmpty();
    assertThat(read.exit()).isZero();
    assertThat(read.out())
        .contains("EXIT STATUS", "FILES", "ENVIRONMENT", "EXAMPLES")
        .contains("echofield task add ACTION [--on NODE | --all | --any] [--batch N]\n")
        .contains("-o, --output table|json|jsonl\n");
    assertThat(read.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(81));
  }
}
