package io.echofield.swarmkit.app;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.call.HttpAgentCalls;
import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.app.agents.RepeatableCalls;
import io.echofield.swarmkit.app.agents.TimedFileReads;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.Optional;

/**
 * An agent that is running on this machine.
 *
 * @param process the agent's PID and start time, which distinguishes it from a later process with
 *     the same PID
 * @param dataDir the absolute path of the data folder
 * @param http the address of its local API
 * @param tokenFile the absolute path of the API token file
 * @param started the registration time for display, truncated to milliseconds
 * @param stranger the user who runs the agent; empty if that is the current user
 */
public record RunningAgent(
    NodeId node,
    ProcessMark process,
    Path dataDir,
    HostPort http,
    Path tokenFile,
    Instant started,
    Optional<UserPrincipal> stranger) {
  /** Describes an agent that the current user runs. */
  public RunningAgent(
      NodeId node,
      ProcessMark process,
      Path dataDir,
      HostPort http,
      Path tokenFile,
      Instant started) {
    this(node, process, dataDir, http, tokenFile, started, Optional.empty());
  }

  public long pid() {
    return process.pid();
  }

  /**
   * Returns a client for the agent's API, with this timeout for each call.
   *
   * @throws IOException if its token cannot be read: the agent is gone, or this user may not call
   *     it
   */
  public AgentCalls calls(int timeoutMillis) throws IOException {
    ApiToken token =
        TimedFileReads.await(() ->
            stranger.isPresent()
                ? ApiToken.read(tokenFile, stranger.get())
                : ApiToken.read(tokenFile));
    return new HttpAgentCalls(
        http.host(),
        http.port(),
        token.hex(),
        timeoutMillis,
        call -> RepeatableCalls.contains(tokenFile, call));
  }
}
