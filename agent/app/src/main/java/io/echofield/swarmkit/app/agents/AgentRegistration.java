package io.echofield.swarmkit.app.agents;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Registers a running agent, so that the commands of its user find it. Thread-safe. */
public final class AgentRegistration implements AutoCloseable {
  private final RunningAgents registry;
  private final Path dataDir;
  private final HostPort apiAddress;

  @GuardedBy("this")
  private Optional<RunningAgent> registeredAgent = Optional.empty();

  public AgentRegistration(RunningAgents registry, Path dataDir, HostPort apiAddress) {
    this.registry = registry;
    this.dataDir = dataDir;
    this.apiAddress = apiAddress;
  }

  /**
   * Registers the agent under its current node name, replacing any earlier registration.
   *
   * @throws AgentException if the user's list of agents cannot be written
   */
  public synchronized void register(NodeId name) throws AgentException {
    if (registeredAgent.map(RunningAgent::node).equals(Optional.of(name))) {
      return;
    }
    RunningAgent self =
        new RunningAgent(
            name,
            ProcessMark.ofThisProcess(),
            dataDir,
            apiAddress,
            ApiToken.file(dataDir),
            Instant.now().truncatedTo(ChronoUnit.MILLIS));
    try {
      close();
      registry.register(self);
      registeredAgent = Optional.of(self);
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot register the agent for this user: " + FileErrors.of(e),
          "free some space in " + dataDir + ", or set XDG_RUNTIME_DIR to a writable folder",
          e);
    }
  }

  /** Whether this user has other agents too. */
  public boolean isOneOfSeveral() {
    return registry.list().size() > 1;
  }

  @Override
  public synchronized void close() throws IOException {
    if (registeredAgent.isPresent()) {
      registry.unregister(registeredAgent.get());
      registeredAgent = Optional.empty();
    }
  }
}
