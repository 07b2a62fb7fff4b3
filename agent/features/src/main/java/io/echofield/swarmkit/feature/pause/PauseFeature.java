package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the calls that pause and resume, and ends a pause of the swarm when its time is over. */
final class PauseFeature implements Feature {
  private static final Logger LOG = LoggerFactory.getLogger(PauseFeature.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final FeatureContext node;
  private final PauseTargets targets;
  private final Pauses pauses;
  private final PauseCalls calls;
  private final PauseReceiver receiver;

  PauseFeature(FeatureContext node, PauseTargets targets, Pauses pauses) {
    this.node = node;
    this.targets = targets;
    this.pauses = pauses;
    this.calls = new PauseCalls(node, targets, pauses);
    this.receiver = new PauseReceiver(node, calls);
  }

  @Override
  public void start() {
    if (node.swarmTitle().isPresent()) {
      node.schedulePeriodic("swarm-pause", POLL_INTERVAL, POLL_INTERVAL, this::endSwarmPause);
    }
    if (node.isLive() && node.swarmTitle().isPresent()) {
      receiver.start();
    }
  }

  @Override
  public List<Call> calls() {
    Argument service = Argument.text("service");
    Argument until = Argument.time("until");
    Argument reason = Argument.text("reason");
    return List.of(
        Call.of(
            CallSignature.of("agent.pause", service, until, reason)
                .forMachines()
                .mutating("pause the node or check")
                .forLogins(),
            given -> calls.setNodePaused("agent.pause", true, given)),
        Call.of(
            CallSignature.of("agent.resume", service)
                .forMachines()
                .mutating("resume the node or check")
                .forLogins(),
            given -> calls.setNodePaused("agent.resume", false, given)),
        Call.ofRecord(
            CallSignature.of("swarm.pause", until, reason).mutating("pause the swarm"),
            given -> calls.setSwarmPaused(true, given)),
        Call.ofRecord(
            CallSignature.of("swarm.resume").mutating("resume the swarm").forLogins(),
            given -> calls.setSwarmPaused(false, given)));
  }

  @Override
  public List<Reason> problems() {
    return pauses.problems();
  }

  @Override
  public List<RecordType<?>> records() {
    return List.of(PauseRequest.TYPE);
  }

  @Override
  public void stop() {
    receiver.close();
  }

  /**
   * Ends an expired swarm pause. Only the node with the authority key can do so; while it is away,
   * the pause continues.
   */
  private void endSwarmPause() {
    if (pauses.swarmPause().filter(pause -> pause.isExpired(pauses.now())).isEmpty()) {
      return;
    }
    try {
      if (node.driver().query(core -> core.roster().isPaused()).join()) {
        targets.pauseSwarm(false);
      }
      pauses.clearSwarmPause();
      LOG.info("swarm=resumed reason=\"the pause has expired\"");
    } catch (CallRefusal | IOException | CompletionException e) {
      LOG.warn("swarm=paused reason=\"cannot end the pause: {}\"", e.getMessage());
    }
  }
}
