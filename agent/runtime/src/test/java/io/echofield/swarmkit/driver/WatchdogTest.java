package io.echofield.swarmkit.driver;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Outgoing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchdogTest {
  private final List<String> order = new ArrayList<>();
  private final ExecutorService watched = Executors.newSingleThreadExecutor();
  private final Thread thread =
      CompletableFuture.supplyAsync(Thread::currentThread, watched).join();
  private final Watchdog watchdog =
      new Watchdog(thread, List.of(new RecordingLink()), () -> order.add("introduce"));

  @Test
  void linksAreSuspendedWhileTheNodeThreadHangs() {
    works(true);
    look(Watchdog.STALLED_CHECKS_MAX);
    assertThat(order).isEmpty();
    look(2);
    assertThat(order).containsExactly("suspend");
    works(false);
    look(2);
    assertThat(order).containsExactly("suspend", "resume", "introduce");
  }

  @Test
  void aThreadThatWaitsForWorkDoesNotHang() {
    works(true);
    works(false);
    look(5 * Watchdog.STALLED_CHECKS_MAX);
    assertThat(order).isEmpty();
  }

  @Test
  void aThreadWithMuchToDoDoesNotHang() {
    for (int i = 0; i < 5; i++) {
      works(true);
      look(Watchdog.STALLED_CHECKS_MAX - 1);
      works(false);
    }
    assertThat(order).isEmpty();
  }

  @AfterEach
  void end() {
    watched.shutdown();
  }

  /** Returns when the thread sleeps again: a thread that uses or waits for a CPU does not hang. */
  private void works(boolean now) {
    CompletableFuture.runAsync(() -> watchdog.setBusy(now), watched).join();
    await().until(() -> thread.getState() == Thread.State.WAITING);
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      watchdog.check();
    }
  }

  private final class RecordingLink implements Link {
    @Override
    public LinkName name() {
      return new LinkName("mast");
    }

    @Override
    public LinkLimits limits() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void start(LinkHello hello, LinkEvents events) {}

    @Override
    public boolean offer(Outgoing outgoing) {
      return true;
    }

    @Override
    public void stop(long graceMillis) {}

    @Override
    public void suspend() {
      order.add("suspend");
    }

    @Override
    public void resume() {
      order.add("resume");
    }

    @Override
    public LinkStatus status() {
      throw new UnsupportedOperationException();
    }
  }
}
