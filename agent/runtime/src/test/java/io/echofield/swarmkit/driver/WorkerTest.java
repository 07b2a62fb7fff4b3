package io.echofield.swarmkit.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class WorkerTest {
  private final Queue<String> events = new ConcurrentLinkedQueue<>();

  @Test
  void anEarlierScheduleReplacesALaterOne() {
    try (Worker worker = new Worker("test", () -> events.add("step"))) {
      worker.schedule(3_600_000);
      worker.schedule(1);
      worker.schedule(Long.MAX_VALUE);

      Waits.await().until(() -> events.contains("step"));
    }
  }

  @Test
  void aStepThatIsAlwaysDueTakesTurnsWithTasks() {
    Semaphore queued = new Semaphore(0);
    try (Worker worker = Worker.periodic("test", 0, () -> events.add("step"))) {
      worker.execute(queued::acquireUninterruptibly);
      worker.execute(() -> events.add("task"));
      worker.execute(worker::close);
      queued.release();

      Waits.await().until(worker::isClosed);
      assertThat(events).containsExactly("step", "task", "step");
    }
  }

  @Test
  void closingCancelsQueuedTasksAndCleansUpWithoutAnInterrupt() {
    Semaphore disk = new Semaphore(0);
    Worker worker =
        new Worker(
            "test",
            disk::acquireUninterruptibly,
            () -> events.add("interrupted: " + Thread.currentThread().isInterrupted()));
    FutureTask<Boolean> task = new FutureTask<>(() -> events.add("task"));
    worker.schedule(0);
    Waits.await().until(disk::hasQueuedThreads);
    worker.execute(task);

    worker.close();
    assertThat(task.isCancelled()).isTrue();
    assertThat(events).isEmpty();

    disk.release();
    Waits.await().until(worker::stop);
    assertThat(events).containsExactly("interrupted: false");
  }

  @Test
  void aWorkerWithoutAThreadCleansUpOnce() {
    Worker worker = new Worker("test", () -> events.add("step"), () -> events.add("clean-up"));

    Waits.await().until(worker::stop);
    worker.schedule(0);

    assertThat(worker.stop()).isTrue();
    assertThat(events).containsExactly("clean-up");
  }

  @Test
  void aCallToAHungWorkerFailsAndNeverRunsLater() {
    Semaphore disk = new Semaphore(0);
    try (Worker worker = new Worker("test", () -> {})) {
      worker.execute(disk::acquireUninterruptibly);

      assertThatThrownBy(() -> worker.call(() -> events.add("first"), 1, "busy"))
          .hasMessage("busy");
      assertThatThrownBy(() -> worker.call(() -> events.add("second"), 3_600_000, "busy"))
          .hasMessage("busy");

      disk.release();
      Waits.await()
          .ignoreException(IOException.class)
          .until(() -> worker.call(() -> events.add("third"), 3_600_000, "busy"));
      assertThat(events).containsExactly("third");
    }
  }

  @Test
  void aCallToAClosedWorkerFailsImmediately() {
    Worker worker = new Worker("test", () -> {});
    worker.close();

    assertThatThrownBy(() -> worker.call(() -> true, 3_600_000, "busy"))
        .hasMessage("test is stopping");
  }
}
