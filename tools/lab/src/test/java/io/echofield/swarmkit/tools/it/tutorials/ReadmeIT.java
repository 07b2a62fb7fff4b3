package io.echofield.swarmkit.tools.it.tutorials;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs every {@code shell} block of a page, in order, as a new user would; each page in a folder of
 * its own.
 */
@Needs.Time
class ReadmeIT {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```shell\\n(.*?)^```$");

  /** The comment behind a script's command is a line that it prints. */
  private static final Pattern PRINTS = Pattern.compile("(?m)^python3 .*? # (.*)$");

  private static final Pattern AGENT = Pattern.compile("(?m)^tools/echofield agent run .*&$");
  private static final Pattern STOP = Pattern.compile("(?m)^tools/echofield agent stop .*$");
  private static final Pattern MAY_BE_DEGRADED =
      Pattern.compile("(0 .*)|([02] (status|node list|health show|demo).*)");

  /** Writes down how each command ended; a busy machine is degraded, which is no fault of ours. */
  private static final String BOOK =
      """
      tools/echofield() {
        local status=0
        command "$PWD/tools/echofield" "$@" || status=$?
        echo "$status $*" >>"$PWD/book"
        [[ $status == 2 ]] || return "$status"
      }
      set -euo pipefail
      """;

  @Test
  @Gate
  void everyCommandOfTheReadmeWorks(@TempDir Path folder) throws Exception {
    run("README.md", folder);
  }

  @Needs.Mosquitto
  @Needs.Python
  @Needs.Tools
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/quickstart.md",
        "docs/configuration.md",
        "docs/operations.md",
        "docs/scripts.md",
        "tools/TESTING.md"
      })
  void everyCommandOfTheManualWorks(String page, @TempDir Path folder) throws Exception {
    run(page, folder);
  }

  private static void run(String page, Path folder) throws Exception {
    try (Lab lab = new Lab(folder)) {
      Path project = lab.home().resolve("../../..").toRealPath();
      Path tools = Files.createSymbolicLink(folder.resolve("tools"), project.resolve("tools"));
      Path docs = Files.createSymbolicLink(folder.resolve("docs"), project.resolve("docs"));
      String text = Files.readString(project.resolve(page));
      List<String> blocks = blocks(text, folder);
      assertThat(blocks).isNotEmpty();
      int running = 0;
      for (String block : blocks) {
        Path script = Files.writeString(folder.resolve("block.sh"), BOOK + block);
        Lab.Result result = lab.runProgram(List.of("bash", script.toString()));
        assertThat(result.exit()).as("%s%n%s", block, result).isZero();
        PRINTS
            .matcher(block)
            .results()
            .forEach(line -> assertThat(result.out().lines()).contains(line.group(1)));
        running += count(AGENT, block) - count(STOP, block);
        awaitAgents(lab, running);
      }
      Files.delete(tools);
      Files.delete(docs);
      assertThat(running).as("agents that the page leaves running").isZero();
      assertThat(Files.readAllLines(folder.resolve("book")))
          .isNotEmpty()
          .allMatch(line -> MAY_BE_DEGRADED.matcher(line).matches());
    }
  }

  private static List<String> blocks(String page, Path folder) throws IOException {
    String port = Integer.toString(FreePort.find());
    List<String> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(page);
    while (matcher.find()) {
      blocks.add(matcher.group(1).replace("/tmp/", folder + "/").replace("18830", port));
    }
    return blocks;
  }

  /** People type slower than an agent starts. */
  private static void awaitAgents(Lab lab, int count) {
    await(count + " agents run, with their brokers", Lab.START_MAX)
        .untilAsserted(() -> {
          List<Lab.Node> nodes = lab.registered();
          assertThat(nodes).hasSize(count);
          assertThat(nodes)
              .allMatch(node -> {
                String broker = node.ask("status", Map.of()).text("broker");
                return broker.isEmpty() || broker.endsWith(" running");
              });
        });
  }

  private static int count(Pattern pattern, String text) {
    return (int) pattern.matcher(text).results().count();
  }
}
