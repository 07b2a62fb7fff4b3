package io.echofield.swarmkit.tools.cli.agent;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AgentOptions;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.RequiredSettings;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands that start and stop a node. */
public final class AgentCommands {
  private AgentCommands() {}

  @Command(
      customSynopsis = "echofield agent run [-n NODE] [--sync-path DIR] [--link URI] [--broker]",
      description = {
        "Runs a node until SIGTERM, Ctrl-C or \"echofield agent stop\".",
        "No link is required: tasks are stored on disk and reach other nodes when a link",
        "comes up."
      },
      footer = {
        "  echofield agent run --node-id node-a --sync-path /tmp/swarm_sync",
        "  echofield agent run --node-id node-b --broker 127.0.0.1:1883",
        "  echofield agent run --node-id node-c --link \"mqtt://127.0.0.1:1883?swarm=true\"",
        "  echofield agent run -c echo_config.yaml"
      })
  public static final class Run extends Subcommand {
    @Mixin private AgentOptions options = new AgentOptions();

    @Option(names = "--run-once", description = "run one cycle and exit, as \"agent once\" does")
    private boolean once;

    @Option(names = "--until-stdin-closes", hidden = true)
    private boolean untilStdinCloses;

    private final Consumer<Agent> onStart;

    public Run(Consumer<Agent> onStart) {
      this.onStart = onStart;
    }

    @Override
    public Integer call() throws InterruptedException {
      AgentProcess process = new AgentProcess(globals, options.flags(globals));
      return once ? process.runOnce() : process.run(untilStdinCloses, onStart);
    }
  }

  @Command(
      customSynopsis = "echofield agent once [-n NODE] [--sync-path DIR] [--link URI] [-o json]",
      description = {
        "Runs one cycle of a node and exits: for cron, and for machines that sleep.",
        "The node checks its health, runs the tasks that are due, and syncs on every link that",
        "comes up."
      },
      footer = "  echofield agent once --node-id node-a --sync-path /media/usb/swarm_sync")
  public static final class Once extends Subcommand {
    @Mixin private AgentOptions options = new AgentOptions();

    @Override
    public Integer call() throws InterruptedException {
      return new AgentProcess(globals, options.flags(globals)).runOnce();
    }
  }

  @Command(
      customSynopsis = "echofield agent stop [-n NODE]",
      description = "Stops a running node cleanly. It stays a member; peers show it as offline.",
      footer = "  echofield agent stop -n node-a")
  public static final class Stop extends Subcommand {
    private static final long POLL_MILLIS = 20;

    @Override
    public Integer call() throws InterruptedException {
      RunningAgent agent = AgentChoice.findRunning(globals).orElseThrow(this::notRunning);
      String name = agent.node().text();
      if (globals.isDryRun()) {
        return DryRun.print(globals, "stop " + name);
      }
      int timeoutMillis = globals.timeoutMillis(AgentRequirement.RESTART);
      long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      try (AgentCalls calls = AgentChoice.calls(agent, timeoutMillis)) {
        ApiAnswer answer = calls.call("stop", Map.of());
        // An agent that stops may close the connection before its answer arrives.
        boolean refused = answer.isError() && answer.exit() != Exit.UNAVAILABLE;
        if (refused || (!awaitExit(agent, endNanos) && answer.isError())) {
          AnswerPrinter.check(answer);
        }
      }
      if (agent.process().isAlive()) {
        throw new Failure(
            Exit.UNAVAILABLE, name + " is still stopping", "wait longer with --timeout");
      }
      Row document = Documents.of("agent.stop").with("node", name).with("pid", agent.pid());
      return print(document.ok(), (doc, colours, now) -> List.of(name + " has stopped"));
    }

    private Failure notRunning() {
      return RequiredSettings.read(AgentOptions.globalFlags(globals))
          .fold(
              loaded -> AgentChoice.unknownNodeFailure(globals, loaded),
              faulty -> Optional.<Failure>empty())
          .orElseGet(() ->
              AgentChoice.notFound(
                  "no such agent is running", "find it with ps -C java, or select it with -n"));
    }

    private static boolean awaitExit(RunningAgent agent, long endNanos)
        throws InterruptedException {
      while (agent.process().isAlive()) {
        if (System.nanoTime() - endNanos > 0) {
          return false;
        }
        Thread.sleep(POLL_MILLIS);
      }
      return true;
    }
  }
}
