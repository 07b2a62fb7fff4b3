package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces a reboot, or a power-off triggered by a rule, to the swarm. Without the announcement,
 * peers would treat the shutdown notice as a planned shutdown.
 */
final class PowerAnnouncer implements ExecutionHook {
  private static final Logger LOG = LoggerFactory.getLogger(PowerAnnouncer.class);

  /** Timeout of each request to the node. An unwritable ledger must not prevent the shutdown. */
  private static final long ANSWER_MILLIS_MAX = 5_000;

  private final FeatureContext context;

  PowerAnnouncer(FeatureContext context) {
    this.context = context;
  }

  /**
   * Wraps the handler of a reboot or power-off action so that it announces itself. Returns other
   * handlers unchanged.
   */
  @Override
  public RemediationHandler handler(Action action, RemediationHandler handler) {
    boolean restarts = action.handler().equals(PowerHandler.REBOOT);
    if (!restarts && !action.handler().equals(PowerHandler.POWEROFF)) {
      return handler;
    }
    return (parameters, dryRun, deadlineNanos) -> {
      if (dryRun) {
        return handler.run(parameters, true, deadlineNanos);
      }
      announce(
          restarts ? Announcement.State.RESTART : Announcement.State.OFF, action.name(), restarts);
      try {
        return handler.run(parameters, false, deadlineNanos);
      } catch (RemedyException e) {
        announce(Announcement.State.STAYS, action.name(), restarts);
        throw e;
      }
    };
  }

  private void announce(Announcement.State state, ActionName action, boolean restarts) {
    NodeDriver driver = context.driver();
    try {
      Optional<Long> session =
          NodeAnswers.await(
              driver.query(node -> session(node, action, restarts)), ANSWER_MILLIS_MAX);
      if (session.isPresent()) {
        Command record =
            AlertTasks.presence(driver.query(SwarmNode::self).join(), state, 0, session.get());
        NodeAnswers.await(driver.command(record), ANSWER_MILLIS_MAX);
      }
    } catch (RuntimeException e) {
      LOG.info("power=not-announced reason=\"{}\"", e.toString());
    }
  }

  /**
   * Returns the session number to announce; empty if a user, not a rule, switches this machine off.
   */
  private static Optional<Long> session(SwarmNode node, ActionName action, boolean restarts) {
    boolean byRule =
        node.healer().episodes().stream()
            .anyMatch(each -> each.phase() == Phase.ACTS && each.action().equals(action));
    return restarts || byRule ? Optional.of(node.session()) : Optional.empty();
  }
}
