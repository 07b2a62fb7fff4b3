package io.echofield.swarmkit.app.jobs;

import io.echofield.swarmkit.app.root.RootStop;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.process.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs an agent's scripts. Scripts survive a restart of the node, which then resumes their jobs, so
 * a settings change need not wait for them. Thread-safe.
 */
public final class RunningScripts {
  /** Time that scripts get to finish at shutdown before they are interrupted. */
  private static final long GRACE_MILLIS = 1_000;

  /**
   * The latest script of each lane. Finished scripts stay listed, since the node may have missed
   * their result.
   */
  private final List<Script> scripts = new ArrayList<>();

  /** One run of a script. Its thread is interrupted only if the agent stops the script. */
  private static final class Script {
    private final Job.RunAction job;
    private final boolean runsAsRoot;
    private final CompletableFuture<Function<Now, Event>> completion = new CompletableFuture<>();
    private Thread thread;
    private boolean stopped;
    private volatile boolean abandoned;

    private Script(Job.RunAction job, boolean runsAsRoot) {
      this.job = job;
      this.runsAsRoot = runsAsRoot;
    }
  }

  /**
   * Starts a script, or attaches to it if the job resumes a script that this agent already started.
   *
   * @param runsAsRoot whether the script runs in the root process, so that {@code run} only waits
   *     for it
   * @param run runs the script; must return within the script's timeout or after an interrupt
   */
  synchronized void start(
      Job.RunAction job,
      boolean runsAsRoot,
      Supplier<HostJobs.Result> run,
      Consumer<Function<Now, Event>> onFinished) {
    Script script =
        job.resumed()
            ? find(job).orElseGet(() -> launch(job, runsAsRoot, run))
            : launch(job, runsAsRoot, run);
    var _ = script.completion.thenAccept(onFinished);
  }

  private Script launch(Job.RunAction job, boolean runsAsRoot, Supplier<HostJobs.Result> run) {
    scripts.removeIf(
        old -> !job.resumed() && old.completion.isDone() && old.job.lane().equals(job.lane()));
    Script script = new Script(job, runsAsRoot);
    scripts.add(script);
    script.thread =
        Daemons.start(
            "script",
            () -> {
              HostJobs.Result result = run.get();
              // The next agent reports an abandoned script, as interrupted or with the root
              // process's result.
              if (result.done() || !script.abandoned) {
                script.completion.complete(result::event);
              }
            });

    return script;
  }

  private Optional<Script> find(Job.RunAction job) {
    return scripts.stream().filter(script -> script.job.isSameAttempt(job)).findFirst();
  }

  /** Ends a cancelled script; returns immediately. */
  synchronized void stop(Job.RunAction job) {
    find(job)
        .filter(script -> !script.stopped)
        .ifPresent(script -> {
          script.stopped = true;
          if (script.runsAsRoot) {
            Daemons.start("stop-script", () -> RootStop.requestStop(job, script.thread));
          } else {
            script.thread.interrupt();
          }
        });
  }

  /**
   * Returns the jobs with which a restarted node resumes waiting for the scripts that were started
   * before the restart.
   */
  public synchronized List<Job.RunAction> resumable() {
    return scripts.stream().map(script -> script.job.asResumed()).toList();
  }

  /**
   * Stops all scripts except those run by root, giving them time to clean up. The node must not
   * start further scripts.
   */
  public void stopAll() {
    List<Script> all;
    synchronized (this) {
      all = List.copyOf(scripts);
      scripts.clear();
    }
    await(all, GRACE_MILLIS);
    for (Script script : all) {
      script.abandoned = true;
      script.thread.interrupt();
    }
    await(all, Program.OVERTIME_MILLIS_MAX);
  }

  private static void await(List<Script> all, long millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    try {
      for (Script script : all) {
        TimeUnit.NANOSECONDS.timedJoin(script.thread, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
