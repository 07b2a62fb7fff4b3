package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.links.BrokerCheck;
import io.echofield.swarmkit.tools.cli.ActiveSettings;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.cli.swarm.JoinCommand;
import io.echofield.swarmkit.tools.show.LinkFormatter;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield broker test HOST[:PORT] | ADDRESS | LINK [-o json]",
    description = {
      "Tests whether nodes can use an MQTT broker, and which features it has.",
      "The running node connects, sends some messages to itself on the swarm's topics and",
      "leaves nothing behind; if no node is running, this command connects itself. ADDRESS"
          + " has the form that",
      "--link takes; LINK is a link of the configuration. Exit code: 0 if nodes can use the",
      "broker, 1 if not, 69 if it refuses this client."
    },
    footer = {
      "  echofield broker test 192.0.2.7",
      "  echofield broker test 'mqtts://me@example.org?password_file=mqtt.pw'"
    })
public final class BrokerTestCommand extends Subcommand {
  /**
   * Minimum timeout for the test, which sends several messages in sequence, possibly over a slow
   * link.
   */
  private static final int TEST_TIMEOUT_MILLIS = 60_000;

  @Parameters(paramLabel = "BROKER", description = "a host, an address or a configured link")
  private String broker;

  @Override
  public Integer call() throws InterruptedException {
    return print(BrokerCheck.withExitCode(test()), "findings", LinkFormatter::broker);
  }

  /**
   * Runs the test, in the running agent if there is one: its network, proxy and permissions may
   * differ from this process's.
   */
  private ApiAnswer test() throws InterruptedException {
    Optional<RunningAgent> running = ActiveSettings.findRunningAgent(globals);
    if (running.isPresent()) {
      int millisMax = Math.max(globals.timeoutMillis(), TEST_TIMEOUT_MILLIS);
      try (AgentCalls agent = AgentChoice.calls(running.get(), millisMax)) {
        return request("broker.test")
            .with("broker", JoinCommand.resolveFileOptions(broker))
            .withProgress("testing the broker")
            .send(agent);
      }
    }
    try {
      Settings settings = AgentChoice.selectedSettings(globals).settings();
      return new ApiAnswer(Exit.OK, BrokerCheck.run(broker, settings));
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }
}
