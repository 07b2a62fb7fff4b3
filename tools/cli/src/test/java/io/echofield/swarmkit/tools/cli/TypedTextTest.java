package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A text reaches the agent as it was typed, and no library comments on it. */
class TypedTextTest {
  private final ScriptedAgent agent = new ScriptedAgent();

  @ParameterizedTest
  @ValueSource(
      strings = {"a 5\" disk", "\"a\" and \"", "100%d ${HOME}", "c:\\dir\\", "@/", "@pom.xml"})
  void aTextIsPassedOnWithoutAWarning(String text) throws IOException {
    agent.answers("task.add", "{\"id\": \"0123\"}").answers("task.cancel", "{\"id\": \"0123\"}");

    assertThat(agent.run("task", "add", "notify", "--param", "text=" + text)).isZero();
    assertThat(agent.run("task", "cancel", "0123", "--reason", text)).isZero();

    assertThat(agent.asked.get(0)).contains("params={text=" + text + "}");
    assertThat(agent.asked.get(1)).contains("reason=" + text + "}");
    // picocli writes to the process's standard error, not to the command's.
    assertThat(CommandLine.tracer().isWarn()).isFalse();
  }
}
