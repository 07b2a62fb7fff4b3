package io.echofield.swarmkit.app.jobs;

import io.echofield.swarmkit.check.host.SensorStates;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.feature.transfer.live.RunningOutputs;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.SafetyGate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The job state that an agent keeps across restarts of its node. */
public final class AgentJobs {
  private final RunningScripts scripts;
  private final StartHold hold;
  private final RunningOutputs outputs;
  private final SensorStates sensors = new SensorStates();

  public AgentJobs(RunningScripts scripts, StartHold hold, RunningOutputs outputs) {
    this.scripts = scripts;
    this.hold = hold;
    this.outputs = outputs;
  }

  public RunningScripts scripts() {
    return scripts;
  }

  public StartHold hold() {
    return hold;
  }

  public RunningOutputs outputs() {
    return outputs;
  }

  public SensorStates sensors() {
    return sensors;
  }

  public AgentJobs() {
    this(new RunningScripts(), new StartHold(), new RunningOutputs());
  }

  /**
   * Returns a view of the machine's state that also includes the start hold and the resumable
   * scripts.
   */
  public SafetyGate.Machine decorate(SafetyGate.Machine machine) {
    return new SafetyGate.Machine() {
      @Override
      public Optional<String> holdReason(boolean restarts) {
        return machine.holdReason(restarts);
      }

      @Override
      public Optional<String> ownerHoldReason() {
        return machine.ownerHoldReason();
      }

      @Override
      public Optional<String> orderHoldReason(boolean parallel) {
        return machine.orderHoldReason(parallel);
      }

      @Override
      public Optional<String> refusal(Action action, Precautions precautions) {
        return machine.refusal(action, precautions);
      }

      @Override
      public boolean isReloadPending() {
        return hold.isActive();
      }

      @Override
      public List<Job.RunAction> resumable() {
        return Stream.concat(scripts.resumable().stream(), machine.resumable().stream()).toList();
      }
    };
  }
}
