package io.echofield.swarmkit.app.features;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Implements {@link FeatureContext#schedulePeriodic}. Thread-safe. */
public final class Timers implements AutoCloseable {

  /** One worker per timer, so that a timer blocked on a slow disk does not delay the others. */
  @GuardedBy("this")
  private final List<Worker> workers = new ArrayList<>();

  @GuardedBy("this")
  private boolean closed;

  /** Starts a timer, unless this is closed. */
  public synchronized void schedulePeriodic(
      String name, Duration firstDelay, Duration pause, Worker.Work work) {
    if (!closed) {
      Worker worker = Worker.periodic(name, pause.toMillis(), work);
      workers.add(worker);
      worker.schedule(firstDelay.toMillis());
    }
  }

  /** Interrupts work in progress, and does not wait for it. */
  @Override
  public synchronized void close() {
    closed = true;
    workers.forEach(Worker::close);
  }
}
