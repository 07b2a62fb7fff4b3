package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.call.LauncherCommands;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.folder.ProgramVersion;
import io.echofield.swarmkit.machine.MachineZone;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Lets a running agent answer {@code status}, {@code check}, {@code node list} and {@code task
 * list}, so that the caller need not start Java. The agent loads {@link QuickCommand} and the
 * commands only for the first request. Thread-safe.
 */
public final class QuickCommands implements LauncherCommands {
  /** Maximum number of commands at once. Further callers start Java. */
  private static final int RUNNING_MAX = 8;

  /** An agent with a lower heap limit has no RAM to spare for the classes of commands. */
  private static final long HEAP_BYTES_MIN = 100L << 20;

  private final AgentCalls agent;
  private final String build;
  private final Semaphore running = new Semaphore(RUNNING_MAX);

  QuickCommands(AgentCalls agent, String build) {
    this.agent = agent;
    this.build = build;
  }

  /** Makes the agent of this process answer such commands, if it can and may. */
  public static void enable(Agent agent) {
    if (!"off".equals(System.getenv("ECHOFIELD_QUICK_COMMANDS"))
        && Runtime.getRuntime().maxMemory() >= HEAP_BYTES_MIN
        && MachineZone.followsSystemZone()) {
      agent.serveCommands(new QuickCommands(agent.api(), ProgramVersion.build()));
    }
  }

  @Override
  public Optional<String> run(String text) {
    if (!running.tryAcquire()) {
      return Optional.empty();
    }
    try {
      return QuickRequest.parse(text)
          .filter(request -> request.build().equals(build))
          .filter(request -> request.zone().equals(System.getenv().getOrDefault("TZ", "")))
          .filter(QuickRequest::onlyReads)
          .flatMap(request -> new QuickCommand(request, agent).run());
    } finally {
      running.release();
    }
  }
}
