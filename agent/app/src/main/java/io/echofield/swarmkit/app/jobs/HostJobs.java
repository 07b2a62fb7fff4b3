package io.echofield.swarmkit.app.jobs;

import io.echofield.swarmkit.app.root.RootResults;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.Jobs;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.host.ScriptHandler;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this machine's health checks, all of a cycle in parallel, and its actions: one order and one
 * other action at a time.
 *
 * <p>A call that does not return in time counts as failed, and is not repeated before it has
 * returned: a disk or a network share may block a thread for ever.
 */
public final class HostJobs implements Jobs {
  /** Time limit for all checks of a cycle. */
  static final long CHECKS_SECONDS_MAX = 20;

  static final long REMEDY_SECONDS_MAX = 60;

  /** Longest wait of a cycle for a check that hangs; less if the next cycle is due earlier. */
  private static final long PATIENCE_MILLIS_MAX = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(HostJobs.class);

  private final ActionCatalog catalog;
  private final ActionCatalog configured;
  private final Handlers handlers;
  private final HealthCycles cycles;
  private final TimedCalls remedies = new TimedCalls("remedy");
  private final long remedyNanos;

  /** Finds what runs an action. */
  public interface Handlers {
    Optional<RemediationHandler> of(Action action, Job.RunRemedy job);

    /** Returns what waits for an action that an earlier session gave to root's process. */
    default RemediationHandler ofResumed(Job.RunRemedy job) {
      return (parameters, dryRun, deadlineNanos) -> new RootResults(Path.of("/")).await(job);
    }
  }

  /** With the limits of a real node. */
  public HostJobs(
      Map<String, HealthCheck> checks,
      ActionCatalog catalog,
      Handlers handlers,
      long healthIntervalMillis) {
    this(
        checks,
        catalog,
        handlers,
        TimeUnit.MILLISECONDS.toNanos(Math.min(PATIENCE_MILLIS_MAX, healthIntervalMillis)),
        TimeUnit.SECONDS.toNanos(CHECKS_SECONDS_MAX),
        TimeUnit.SECONDS.toNanos(REMEDY_SECONDS_MAX));
  }

  /** With other limits than those of a real node. */
  public HostJobs(
      Map<String, HealthCheck> checks,
      ActionCatalog catalog,
      Handlers handlers,
      long patienceNanos,
      long checksNanos,
      long remedyNanos) {
    this.cycles = new HealthCycles(checks, patienceNanos, checksNanos);
    this.catalog = catalog;
    this.configured = catalog.withoutOrders();
    this.handlers = handlers;
    this.remedyNanos = remedyNanos;
  }

  @Override
  public void start(Job job, Consumer<Function<Now, Event>> ended) {
    if (job instanceof Job.RunRemedy remedy) {
      remedies.execute(() -> ended.accept(remedy(remedy)));
    } else {
      cycles.start(ended);
    }
  }

  @Override
  public void stop(long graceMillis) {
    remedies.stop(graceMillis);
    cycles.stop();
  }

  private Function<Now, Event> remedy(Job.RunRemedy job) {
    String text;
    boolean done = false;
    boolean untried = false;
    try {
      String said = job.resumed() ? resume(job) : run(job);
      done = said != null;
      text = done ? said : "its handler returned null instead of a result";
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      untried = cause instanceof RemedyException refused && refused.isUntried();
      text = TimedCalls.describe(cause);
    }
    LOG.info(
        "{} action={} done={} dry_run={} text=\"{}\"",
        job.term() == Job.RunRemedy.NO_TASK ? "run=scheduled" : "task=" + job.task(),
        job.action(),
        done,
        job.dryRun(),
        text.replace('\n', ' '));
    String result = (job.dryRun() && done ? RepairNote.DRY_RUN : "") + text;
    boolean ok = done;
    boolean nothing = untried;
    return now ->
        new Event.RemedyFinished(now, job.task().key(), job.gen(), job.term(), ok, result, nothing);
  }

  /** Needs no action: an upgrade may have removed the script that ran it. */
  private String resume(Job.RunRemedy job) throws ExecutionException {
    long extraNanos = job.order() ? ScriptHandler.EXTRA_NANOS_MAX : 0;
    long deadline = System.nanoTime() + remedyNanos + extraNanos;
    return TimedCalls.await(
        remedies.start(
            job.order() ? "resumed order" : "resumed action",
            () -> handlers.ofResumed(job).run(job.parameters(), false, deadline)),
        deadline);
  }

  private String run(Job.RunRemedy job) throws ExecutionException {
    Optional<Action> action =
        job.order() ? catalog.orders().action(job.action()) : configured.action(job.action());
    Optional<RemediationHandler> handler = action.flatMap(known -> handlers.of(known, job));
    if (handler.isEmpty()) {
      throw new ExecutionException(new RemedyException(ActionCatalog.UNSUPPORTED));
    }
    long deadline = System.nanoTime() + remedyNanos + ScriptHandler.extraNanos(action.get());
    return TimedCalls.await(
        remedies.start(
            (job.order() ? "order " : "") + action.get().handler(),
            () -> handler.get().run(job.parameters(), job.dryRun(), deadline)),
        deadline);
  }
}
