package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.ledger.LedgerMaintenance;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Logging;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.ProgressLine;
import java.nio.file.Files;
import java.util.Optional;

/** Opens the ledger of the selected node, whether or not its agent is running. */
final class LedgerOpener {
  private static final String LOCK_HOLDER = "echofield ledger";

  private LedgerOpener() {}

  /** An operation on a ledger that reports its progress. */
  interface Operation<T> {
    T run(LedgerMaintenance maintenance, ProgressLine line) throws AgentException;
  }

  /** Reads a ledger, also while its agent is running. */
  static <T> T read(Globals globals, Operation<T> operation) {
    try (ProgressLine line = ProgressDisplay.line(globals)) {
      Optional<RunningAgent> running = AgentChoice.findRunning(globals);
      LedgerMaintenance maintenance =
          running.isPresent()
              ? openRunning(globals, running.get())
              : openStopped(AgentChoice.settingsOfStopped(globals));
      return operation.run(maintenance, line);
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }

  /** Works on the ledger of a stopped node. */
  static <T> T runOffline(Globals globals, Settings settings, Operation<T> operation) {
    Logging.setUp("error", globals.isVerbose());
    try (ProgressLine line = ProgressDisplay.line(globals)) {
      return operation.run(openStopped(settings), line);
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }

  private static LedgerMaintenance openStopped(Settings settings) throws AgentException {
    return LedgerMaintenance.of(settings.dataDir(), settings.topicRoot(), LOCK_HOLDER);
  }

  /**
   * Returns the settings of a stopped node.
   *
   * @throws Failure if it is running
   */
  static Settings requireStopped(Globals globals) {
    Optional<RunningAgent> running = AgentChoice.findRunning(globals);
    if (running.isPresent()) {
      String node = running.get().node().text();
      throw new Failure(
          Exit.CANNOT_CREATE,
          node + " is running, so its ledger is in use",
          "stop it first: echofield agent stop -n " + node);
    }
    return AgentChoice.settingsToWrite(globals);
  }

  /**
   * Opens the ledger of a running agent. Asks the agent for the swarm's name, because the entry IDs
   * of an open swarm depend on it.
   */
  private static LedgerMaintenance openRunning(Globals globals, RunningAgent agent)
      throws AgentException {
    if (!Files.isReadable(agent.dataDir())) {
      throw new Failure(
          Exit.UNAVAILABLE,
          "the ledger of %s is in %s, which this user cannot read"
              .formatted(agent.node().text(), agent.dataDir()),
          "run the command as root, with sudo");
    }
    try (AgentCalls calls = AgentChoice.calls(agent, globals.timeoutMillis())) {
      AnswerFields status = AnswerFields.of(calls, "status");
      String swarm = status.as(NodeStatus.class).swarm().name();
      if (swarm.isEmpty()) {
        throw new Failure(
            Exit.UNAVAILABLE, agent.node().text() + " does not answer", status.text("error"));
      }
      return LedgerMaintenance.of(agent.dataDir(), swarm, LOCK_HOLDER);
    }
  }
}
