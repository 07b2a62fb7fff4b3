package io.echofield.swarmkit.machine.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The interpreter and the environment of a script. */
class ScriptStartTest {
  @TempDir Path folder;

  /** With cat as the interpreter, the output is the text that the interpreter got. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "#!/bin/cat\nKüste\n",
        "#! /usr/bin/env cat\nKüste\n",
        "\uFEFF#!/bin/cat\nKüste\n",
        "#!/bin/cat\r\nKüste\r\n",
        "\uFEFF#!/usr/bin/env cat\r\nKüste\r\n",
        "\n #!/bin/cat\nKüste\n",
        "# Fetches maps\r\n#!/bin/cat\r\nKüste\r\n"
      })
  void theNamedInterpreterGetsPlainText(String text) throws Exception {
    assertThat(run(text)).isEqualTo(text.replaceAll("[\uFEFF\r]", ""));
  }

  @Test
  void aLineThatIsTooLongForTheKernelWorks() throws Exception {
    String text = "#!" + "/".repeat(300) + "bin/cat\n";
    assertThat(run(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo $1\n", "\uFEFF# /usr/bin/mine\r\necho $1\r\n", "#/bin/sh\necho $1"})
  void aScriptThatNamesNoInterpreterIsForTheShell(String text) throws Exception {
    assertThat(run(text, "argument")).isEqualTo("argument\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "#! | absolute path",
        "#!bash | absolute path",
        "#!/no/such/python | there is no interpreter /no/such/python",
        "#!/bin | there is no interpreter",
        "# !/bin/bash | begin the line with #!",
        "!#/bin/bash | begin the line with #!",
        "#/usr/bin/env python3 | begin the line with #!"
      })
  void aScriptWhoseInterpreterCannotRunIsRefused(String line, String advice) {
    assertThatThrownBy(() -> run(line + "\necho ran\n")).hasMessageContainingAll("line 1", advice);
  }

  @Test
  void utf16IsConvertedAndAnUnknownEncodingIsNot() throws Exception {
    String text = "#!/bin/cat\r\nKüste\r\n";
    List<String> script = List.of(script(text.getBytes(StandardCharsets.UTF_16)).toString());
    assertThat(Program.runScript(script, Waits.ampleDeadlineNanos()).output())
        .isEqualTo("#!/bin/cat\nKüste\n");
    script(text.getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> Program.runScript(script, Waits.ampleDeadlineNanos()))
        .hasMessageContaining("save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-16LE, #!/bin/cat, 1",
    "UTF-16BE, #!/bin/cat, 1",
    "UTF-16LE, echo, 1",
    "ISO-8859-1, '# Maps\n# Küste\n#!/bin/cat', 2"
  })
  void aScriptWhoseInterpreterCannotBeReadIsRefused(String charset, String text, int line)
      throws IOException {
    String script = script(text.getBytes(Charset.forName(charset))).toString();
    assertThatThrownBy(() -> Program.runScript(List.of(script), Waits.ampleDeadlineNanos()))
        .hasMessageContainingAll(script + ":" + line + ": ", "save it as UTF-8");
  }

  @Test
  void whatFollowsThePlainFirstLineIsLeftToTheInterpreter() throws Exception {
    String text = "#!/bin/sh\n# Küste\necho ran; exit\n\0\377";
    String script = script(text.getBytes(StandardCharsets.ISO_8859_1)).toString();
    assertThat(Program.runScript(List.of(script), Waits.ampleDeadlineNanos()).output())
        .isEqualTo("ran\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#", "# "})
  void aLongCommentMayHaveAnyCharacters(String start) throws Exception {
    assertThat(run(start + "🚐".repeat(5_000) + "\necho ran\n")).isEqualTo("ran\n");
  }

  @Test
  void aScriptHasAHomeAndNoMarkerInTheVariableOfCommands() throws Exception {
    assertThat(run("#!/bin/sh\necho \"$HOME $USER $LOGNAME ${ECHOFIELD_RUN:-none}\""))
        .matches("/\\S* (\\S+) \\1 (none|/.*)\n");
  }

  @Test
  void aScriptInheritsOnlyWhatLeadsToItsNode() {
    Map<String, String> own =
        Map.of("HOME", folder.toString(), "ECHOFIELD_RUN", "/run/other", "PASSWORD", "secret");
    assertThat(ScriptEnvironment.of(own))
        .containsEntry("HOME", folder.toString())
        .containsEntry("ECHOFIELD_RUN", "/run/other")
        .doesNotContainKey("PASSWORD");
    assertThat(ScriptEnvironment.of(Map.of("HOME", folder + "/gone")).get("HOME"))
        .startsWith("/")
        .doesNotEndWith("gone");
  }

  @Test
  void aScriptHasTheTimeZoneOfItsNode() {
    assertThat(ScriptEnvironment.of(Map.of("TZ", "Asia/Tokyo"))).containsEntry("TZ", "Asia/Tokyo");
    assertThat(ScriptEnvironment.of(Map.of())).doesNotContainKey("TZ");
  }

  private String run(String text, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, script(text.getBytes(StandardCharsets.UTF_8)).toString());
    return Program.runScript(command, Waits.ampleDeadlineNanos()).output();
  }

  private Path script(byte[] text) throws IOException {
    Path file = Files.write(folder.resolve("script"), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
