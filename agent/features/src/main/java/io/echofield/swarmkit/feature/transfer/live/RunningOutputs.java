package io.echofield.swarmkit.feature.transfer.live;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.machine.process.LiveOutput;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The output of the scripts that run on this machine. Both the scripts and their output survive a
 * reload. Thread-safe.
 */
public final class RunningOutputs {
  private final Map<Attempt, LiveOutput> outputs = new ConcurrentHashMap<>();
  private volatile Runnable openListener = () -> {};

  /**
   * One run of a task. {@code number} is encoded as in messages, with the highest bit set (Y-9).
   */
  record Attempt(TaskId task, int number) {
    static Attempt of(TaskId task, int gen, int term) {
      return new Attempt(task, Integer.MIN_VALUE | (gen << 16) | term);
    }

    static Attempt of(TransferMessage message) {
      return new Attempt(message.task(), message.attempt());
    }
  }

  /** Returns where a job records its output until {@link #close}; empty if it has no task. */
  public Optional<LiveOutput> open(Job.RunAction job) {
    if (job.term() == Job.RunAction.NO_TASK_TERM) {
      return Optional.empty();
    }
    LiveOutput output = new LiveOutput();
    outputs.put(Attempt.of(job.task(), job.gen(), job.term()), output);
    openListener.run();
    return Optional.of(output);
  }

  public void close(Job.RunAction job) {
    outputs.remove(Attempt.of(job.task(), job.gen(), job.term()));
  }

  /** Sets the listener that runs when an output is opened, replacing that of the previous node. */
  public void onOpen(Runnable listener) {
    openListener = listener;
  }

  public boolean hasAny() {
    return !outputs.isEmpty();
  }

  Optional<LiveOutput> of(Attempt attempt) {
    return Optional.ofNullable(outputs.get(attempt));
  }
}
