package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/** Jobs that end when the test says so. */
final class HeldJobs implements Jobs {
  final List<Job.RunAction> started = new CopyOnWriteArrayList<>();
  private final List<Consumer<Function<Now, Event>>> ends = new CopyOnWriteArrayList<>();
  private final List<String> order;

  /** Adds each start and the stop to {@code order}. */
  HeldJobs(List<String> order) {
    this.order = order;
  }

  @Override
  public void start(Job job, Consumer<Function<Now, Event>> ended) {
    if (job instanceof Job.RunAction remedy) {
      order.add("job");
      started.add(remedy);
      ends.add(ended);
    }
  }

  void endAll() {
    for (int i = 0; i < ends.size(); i++) {
      Job.RunAction job = started.get(i);
      ends.get(i)
          .accept(now ->
              new Event.ActionFinished(
                  now, job.task().key(), job.gen(), job.term(), true, "did it", false));
    }
  }

  @Override
  public void stop(long graceMillis) {
    order.add("jobs stopped");
  }
}
