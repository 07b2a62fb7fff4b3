package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.Authority;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a pause of the swarm when its time is over. Only the node that manages the members can: if
 * it is away then, the pause lasts until it is back.
 */
public final class SwarmPauseEnd implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SwarmPauseEnd.class);
  private static final long LOOK_SECONDS = 5;

  private final Pauses pauses;
  private final Authority authority;
  private final NodeDriver driver;
  private final ScheduledExecutorService thread = Daemons.timer("swarm-pause");

  private SwarmPauseEnd(Pauses pauses, Authority authority, NodeDriver driver) {
    this.pauses = pauses;
    this.authority = authority;
    this.driver = driver;
  }

  /** Starts to look at the time. */
  public static SwarmPauseEnd start(Pauses pauses, Authority authority, NodeDriver driver) {
    SwarmPauseEnd end = new SwarmPauseEnd(pauses, authority, driver);
    ScheduledFuture<?> unused =
        end.thread.scheduleWithFixedDelay(end::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    return end;
  }

  private void look() {
    Optional<Pause> pause = pauses.ofSwarm();
    if (pause.filter(one -> one.isOver(pauses.now())).isEmpty()) {
      return;
    }
    try {
      if (driver.query(node -> node.roster().paused()).join()) {
        long unused = authority.pause(false);
      }
      pauses.endOfSwarm();
      LOG.info("swarm=resumed reason=\"the time of its pause is over\"");
    } catch (AgentException | KeyException | IOException | CompletionException e) {
      LOG.warn("swarm=paused reason=\"cannot end the pause: {}\"", e.getMessage());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
