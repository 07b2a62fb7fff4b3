package io.echofield.swarmkit.app.features;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.Jobs;
import io.echofield.swarmkit.feature.ExecutionHook;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs jobs, and adds the {@linkplain ExecutionHook#findings findings of features} to each health
 * cycle.
 */
public final class JobsWithFindings implements Jobs {
  private final Jobs jobs;
  private final List<ExecutionHook> hooks;

  public JobsWithFindings(Jobs jobs, Collection<ExecutionHook> hooks) {
    this.jobs = jobs;
    this.hooks = List.copyOf(hooks);
  }

  @Override
  public void start(Job job, Consumer<Function<Now, Event>> onEnd) {
    jobs.start(job, result -> onEnd.accept(result.andThen(this::addFindings)));
  }

  private Event addFindings(Event event) {
    if (!(event instanceof Event.CheckFinished checked)) {
      return event;
    }
    Optional<Findings> added =
        hooks.stream().flatMap(hook -> hook.findings().stream()).reduce(Findings::and);
    Findings noted =
        added.map(Findings::problems).map(checked.findings()::and).orElse(checked.findings());
    hooks.forEach(hook -> hook.onHealthCycle(checked.now(), noted));
    return added.map(more -> with(checked, more)).orElse(checked);
  }

  private static Event with(Event.CheckFinished checked, Findings added) {
    // Rules count cycles, so a late check must not bring these findings to them again.
    Findings newFindings =
        checked.late() ? checked.newFindings() : checked.newFindings().and(added);
    return new Event.CheckFinished(
        checked.now(),
        checked.findings().and(added),
        newFindings,
        checked.checkErrors(),
        checked.late(),
        checked.startMono(),
        checked.complete());
  }

  @Override
  public void stop(long graceMillis) {
    jobs.stop(graceMillis);
  }
}
