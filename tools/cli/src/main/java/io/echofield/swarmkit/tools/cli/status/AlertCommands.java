package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AlertFormatter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.time.Duration;
import picocli.CommandLine.Command;

/** Commands that list and test alert destinations. */
public final class AlertCommands {
  /**
   * Timeout for {@code notices test}. The agent waits 2 minutes for the destinations, and 1 for the
   * dead man's switch.
   */
  private static final AgentRequirement TEST_REQUIREMENT =
      new AgentRequirement(Duration.ofSeconds(200), false, true);

  private AlertCommands() {}

  /** Lists the alert destinations. Also runs if {@code notices} has no subcommand. */
  @Command(
      customSynopsis = "echofield notices list [-o json]",
      description = {
        "Shows where alerts go, how many are queued, and why.",
        "\"echofield notices\" does the same."
      },
      footer = "  echofield notices")
  public static class Listing extends Subcommand {
    @Override
    public Integer call() {
      return request("notices.list")
          .print("destinations", (doc, colours, now) -> AlertFormatter.list(doc, colours));
    }
  }

  @Command(
      customSynopsis = "echofield notices [list|test]",
      description = {
        "Shows where alerts go, how many are queued, and why.",
        "An alert is sent when a machine goes silent, needs attention or recovers."
      },
      footer = {"  echofield notices", "  echofield notices test"})
  public static final class Notices extends Listing {}

  @Command(
      customSynopsis = "echofield notices test [-o json]",
      description = {
        "Sends a test alert to each destination and shows the responses.",
        "Also calls notices.alive. Waits up to 2 minutes for a slow destination.",
        "The running agent sends it, so the test uses the agent's own network access."
      },
      footerHeading = "%nExit code 0 if all destinations accepted the alert, else 1.%n%nExamples%n",
      footer = "  echofield notices test")
  public static final class Test extends Subcommand {
    @Override
    public Integer call() {
      return request("notices.test")
          .require(TEST_REQUIREMENT)
          .withDryRunText("send a test alert to each destination")
          .withProgress("sending")
          .mapAnswer(Test::withExitCode)
          .print(
              "destinations",
              (doc, colours, now) -> AlertFormatter.formatTestResults(doc, colours));
    }

    private static ApiAnswer withExitCode(ApiAnswer answer) {
      return answer.exit() == Exit.OK && !AnswerFields.of(answer).flag("accepted")
          ? new ApiAnswer(Exit.FAILED, answer.document())
          : answer;
    }
  }
}
