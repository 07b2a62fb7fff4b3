package io.echofield.swarmkit.tools.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.tools.cli.AgentOptions;
import io.echofield.swarmkit.tools.cli.Globals;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command parsed without picocli has the same meaning as with it. */
class AgentRunParserTest {
  @Command
  private static final class ByLibrary {
    @Mixin private final AgentOptions options = new AgentOptions();
  }

  private static AgentFlags byLibrary(String... words) {
    Globals globals = Globals.ofProcess();
    CommandLine root = new CommandLine(globals);
    ByLibrary run = new ByLibrary();
    root.addSubcommand("run", run);
    String[] all = new String[words.length + 1];
    all[0] = "run";
    System.arraycopy(words, 0, all, 1, words.length);
    root.parseArgs(all);
    return run.options.flags(globals);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-c echo_config.yaml",
        "-n base --broker",
        "--broker --node-id base",
        "--node-id node-b --broker 127.0.0.1:1883 --insecure",
        "-n a --link mqtt://127.0.0.1:1883?swarm=true --link file:/srv/x --sync-interval 2s",
        "-n a --data-dir /tmp/x --unprotected-data --http 127.0.0.1:0 --http-page 0.0.0.0:8443"
      })
  void plainCommandsGiveTheSameOptions(String command) {
    String[] words = command.isEmpty() ? new String[0] : command.split(" ");
    assertThat(flags(words)).contains(byLibrary(words));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "--run-once",
        "-nbase",
        "--node-id=base",
        "--peers a b",
        "--sync-path",
        "--sync-path --insecure",
        "-n a -n b",
        "stray",
        "--broker 127.0.0.1:1883 stray",
        "--sinc-path /tmp"
      })
  void otherFormsAreLeftToPicocli(String command) {
    assertThat(flags(command.split(" "))).isEmpty();
  }

  @Test
  void otherCommandsAreNotTouched() throws Exception {
    assertThat(AgentRunParser.tryRun(agent -> {}, "status")).isEqualTo(Optional.empty());
    assertThat(AgentRunParser.tryRun(agent -> {}, "agent", "once")).isEqualTo(Optional.empty());
  }

  /** Returns the flags of a plain command; empty if picocli must parse it. */
  private static Optional<AgentFlags> flags(String... words) {
    AgentRunParser plain = new AgentRunParser();
    return plain.parse(List.of(words)) ? Optional.of(plain.flags) : Optional.empty();
  }
}
