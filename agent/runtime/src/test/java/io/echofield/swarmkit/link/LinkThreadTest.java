package io.echofield.swarmkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus.State;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class LinkThreadTest {
  private static final long LONG_MILLIS = 60_000;

  private final LinkStatusRecorder recorder =
      new LinkStatusRecorder(new LinkName("mast"), "mqtt", "mast:1883");
  private final LinkThread thread = new LinkThread(recorder);
  private final BlockingQueue<Boolean> woken = new LinkedBlockingQueue<>();

  @Test
  void aWakeUpBeforeTheSleepCounts() throws InterruptedException {
    thread.wake();
    thread.start(() -> woken.add(thread.sleep(LONG_MILLIS)));
    assertThat(woken.take()).isTrue();
    thread.awaitEnd(LONG_MILLIS);
    assertThat(recorder.status().reason()).isEqualTo("stopped");
  }

  @Test
  void onlyAStopEndsAPause() throws InterruptedException {
    thread.start(() -> {
      thread.pause(LONG_MILLIS);
      woken.add(thread.isStopping());
    });
    thread.wake();
    thread.requestStop(0);
    assertThat(woken.take()).isTrue();
    assertThat(thread.isGraceOver()).isTrue();
  }

  @Test
  void startsOnce() {
    thread.start(() -> {});
    assertThatThrownBy(() -> thread.start(() -> {}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("link mast was started already");
  }

  @Test
  void onlyAChangedReasonIsReported() {
    assertThat(recorder.markDown("no answer", "")).isTrue();
    assertThat(recorder.markDown("no answer", "")).isFalse();
    assertThat(recorder.markDown("refused", "")).isTrue();
    recorder.setState(State.UP, "", "");
    assertThat(recorder.markDown("refused", "")).isTrue();
  }
}
