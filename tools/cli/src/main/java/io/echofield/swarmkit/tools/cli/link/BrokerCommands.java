package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.LocalBroker;
import io.echofield.swarmkit.broker.embed.ChildBroker;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.tools.cli.AgentOptions;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Logging;
import io.echofield.swarmkit.tools.cli.OwnerProcess;
import io.echofield.swarmkit.tools.cli.RequiredSettings;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands that run and test MQTT brokers. */
public final class BrokerCommands {
  private BrokerCommands() {}

  /** Returns a broker's failure with its exit code and next step. */
  public static Failure failure(BrokerException e) {
    return switch (e.reason()) {
      case NOT_INSTALLED ->
          new Failure(Exit.UNAVAILABLE, e.getMessage(), "install the package echofield-broker", e);
      case PORT_IN_USE -> new Failure(Exit.UNAVAILABLE, e.getMessage(), "choose another port", e);
      case FOLDER_NOT_WRITABLE ->
          new Failure(Exit.CANNOT_CREATE, e.getMessage(), "choose another --data-dir", e);
      case FAILED -> new Failure(Exit.FAILED, e.getMessage(), "", e);
    };
  }

  @Command(
      customSynopsis = "echofield broker run [--broker HOST:PORT] [--swarm NAME] [-o json]",
      description = {
        "Runs the MQTT broker without a node, until Ctrl-C.",
        "Nodes of its swarm can connect. An anonymous client can read the health topics and",
        "nothing else."
      },
      footer = {
        "  echofield broker run --broker 127.0.0.1:1883",
        "  mosquitto_sub -p 1883 -t 'swarm/health/#' -v"
      })
  public static final class Run extends Subcommand {

    @Option(
        names = "--broker",
        paramLabel = "HOST:PORT",
        description = "address to listen on (default: loopback and a free port)")
    private String address;

    @Option(
        names = "--insecure",
        description = {
          "accept other machines without TLS:",
          "anyone on that network can read passwords and messages"
        })
    private boolean insecure;

    @Option(names = "--swarm", paramLabel = "NAME", description = "the swarm's name")
    private String swarm;

    @Override
    public Integer call() throws InterruptedException {
      AgentFlags flags =
          AgentOptions.globalFlags(globals)
              .with(Flag.BROKER, address)
              .with(Flag.INSECURE, insecure ? "" : null)
              .with(Flag.SWARM, swarm);
      Settings settings = RequiredSettings.load(flags).settings();
      OwnerProcess.requireOwner(settings.dataDir());
      Logging.setUp(
          globals.isVerbose() ? "debug" : settings.logLevel().word(), globals.isVerbose());
      LocalBroker broker = new ChildBroker(brokerSettings(settings));
      StopHook hook = StopHook.of(() -> stop(broker));
      try {
        BrokerEndpoints endpoints =
            broker.start(state ->
                globals
                    .terminal()
                    .err()
                    .println("echofield: broker " + state.name().toLowerCase(Locale.ROOT)));
        printAddress(endpoints, settings.topicRoot());
      } catch (BrokerException e) {
        hook.close();
        throw failure(e);
      }
      new CountDownLatch(1).await();
      return Exit.OK;
    }

    /** Ends the process with exit code 0, since a signal is the regular way to stop the broker. */
    private static void stop(LocalBroker broker) {
      broker.stop();
      Runtime.getRuntime().halt(Exit.OK);
    }

    private static BrokerSettings brokerSettings(Settings settings) {
      NodeFolders folders = new NodeFolders(settings.dataDir());
      try {
        SwarmCredentials swarm =
            SwarmKeyFile.load(folders.keys())
                .orElseGet(() -> SwarmCredentials.open(settings.topicRoot()));
        return new BrokerSettings(
            settings.broker().bind(),
            settings.broker().plain().port(),
            folders.broker(),
            settings.topicRoot(),
            settings.broker().anonymous(),
            Optional.empty(),
            settings.broker().insecure(),
            BrokerAccess.open(swarm.accountKey()));
      } catch (KeyException e) {
        throw new Failure(Exit.CANNOT_CREATE, e.getMessage(), "", e);
      }
    }

    private void printAddress(BrokerEndpoints endpoints, String root) {
      Row document =
          Documents.of("broker.run")
              .with("host", endpoints.host())
              .with("port", endpoints.port())
              .with("pid", endpoints.pid());
      List<String> lines =
          List.of(
              "the broker listens on " + endpoints.host() + ":" + endpoints.port(),
              Texts.format(
                  "watch: mosquitto_sub -h %s -p %d -t '%s/health/#' -v",
                  endpoints.host(), endpoints.port(), root));
      print(document.ok(), (doc, colours, now) -> lines);
    }
  }
}
