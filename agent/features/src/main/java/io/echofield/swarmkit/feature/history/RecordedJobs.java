package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.Jobs;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs jobs, and also adds each finished health cycle to the history. */
public final class RecordedJobs implements Jobs {
  private final Jobs jobs;
  private final HealthHistory history;

  public RecordedJobs(Jobs jobs, HealthHistory history) {
    this.jobs = jobs;
    this.history = history;
  }

  @Override
  public void start(Job job, Consumer<Function<Now, Event>> onEnd) {
    jobs.start(job, event -> onEnd.accept(now -> recordIfHealthCycle(event.apply(now))));
  }

  private Event recordIfHealthCycle(Event event) {
    if (event instanceof Event.CheckFinished checked) {
      history.add(
          checked.now().wallMillis(), checked.now().monoMillis(), checked.findings().measured());
    }
    return event;
  }

  @Override
  public void stop(long graceMillis) {
    jobs.stop(graceMillis);
  }
}
