package io.echofield.swarmkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
  private static final long HOUR_MILLIS = 3_600_000;

  private final Inbox inbox = new Inbox();
  private final List<String> done = new ArrayList<>();

  @Test
  void itemsLeaveInTheOrderInWhichTheyCame() {
    inbox.putAfterFrames(item("up"));
    inbox.put(item("call"));
    assertThat(inbox.offerFrame(item("frame"), 200)).isTrue();
    inbox.put(item("another call"));

    assertThat(all()).containsExactly("up", "call", "frame", "another call");
  }

  @Test
  void aCallPassesManyBytesOfFramesButTheStateOfALinkDoesNot() {
    assertThat(inbox.offerFrame(item("frame"), Inbox.BACKLOG_THRESHOLD_BYTES + 1)).isTrue();
    inbox.putAfterFrames(item("down"));
    inbox.put(item("call"));

    assertThat(all()).containsExactly("call", "frame", "down");
  }

  @Test
  void framesBeyondTheLimitAreRefusedUntilOneIsTaken() {
    for (int i = 0; i < Inbox.FRAMES_MAX; i++) {
      assertThat(inbox.offerFrame(item("frame"), 1)).isTrue();
    }
    assertThat(inbox.offerFrame(item("refused"), 1)).isFalse();

    assertThat(inbox.takeNonLinkItem()).isEmpty();
    assertThat(inbox.take()).isPresent();
    assertThat(inbox.offerFrame(item("frame"), 1)).isTrue();
  }

  @Test
  void largeFramesTakeOnlyAPartOfTheHeap() {
    int bytes = (int) (Inbox.FRAME_BYTES_MAX / 100);
    for (int i = 0; i < 100; i++) {
      assertThat(inbox.offerFrame(item("frame"), bytes)).isTrue();
    }

    assertThat(inbox.offerFrame(item("refused"), bytes)).isFalse();
    assertThat(inbox.take()).isPresent();
    assertThat(inbox.offerFrame(item("frame"), bytes)).isTrue();
  }

  @Test
  void framesGatherUntilACallComes() throws InterruptedException {
    Thread node = new Thread(() -> inbox.await(HOUR_MILLIS, HOUR_MILLIS));
    node.start();
    Waits.await().until(() -> node.getState() == Thread.State.TIMED_WAITING);

    assertThat(inbox.offerFrame(item("frame"), 200)).isTrue();
    Waits.await().during(Duration.ofMillis(200)).until(node::isAlive);
    inbox.put(item("call"));

    node.join();
    assertThat(all()).containsExactly("frame", "call");
  }

  @Test
  void aFrameEndsTheWaitAfterTheTimeForGathering() throws InterruptedException {
    Thread node = new Thread(() -> inbox.await(HOUR_MILLIS, 1));
    node.start();

    assertThat(inbox.offerFrame(item("frame"), 200)).isTrue();

    node.join();
    assertThat(all()).containsExactly("frame");
  }

  private Inbox.Item item(String name) {
    return loop -> done.add(name);
  }

  private List<String> all() {
    while (!inbox.isEmpty()) {
      inbox.take().orElseThrow().run(null);
    }
    return done;
  }
}
