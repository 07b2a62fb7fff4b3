package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryWindowTest {
  private int messages;
  private final DeliveryWindow window = new DeliveryWindow(next -> messages = next);

  @Test
  void itIsSmallOnlyWhileSeveralLargeMessagesAreQueued() {
    window.onQueued(1, 1_000_000);
    window.onQueued(1, 1_000_000);
    window.onQueued(2, 1_000_000);
    assertThat(messages).isEqualTo(100);

    window.onQueued(3, 500_000);
    window.onDequeued(1);
    assertThat(messages).isOne();

    window.onDequeued(1);
    assertThat(messages).isEqualTo(100);
    assertThat(window.queuedBytes()).isEqualTo(1_500_000);
  }
}
