package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The health documents of other nodes leave the line to the node's own messages. */
class PeerHealthQueueTest {
  private static final Bytes JSON = Bytes.ofHex("7b7d");
  private final SendQueue queue = new SendQueue();
  private final PeerHealthQueue documents = new PeerHealthQueue(queue);

  @Test
  void theyTakeAFifthOfTheTime() {
    documents.offer("a", JSON);
    documents.offer("b", JSON);
    assertThat(sent(0)).contains("a");
    assertThat(sent(900)).isEmpty();
    documents.onAccepted("a", 1_000);
    assertThat(documents.waitMillis(1_000)).isEqualTo(4_000);
    assertThat(sent(4_999)).isEmpty();
    assertThat(sent(5_000)).contains("b");
  }

  @Test
  void noneSurvivesALostConnection() {
    documents.offer("a", JSON);
    documents.offer("b", JSON);
    assertThat(sent(0)).contains("a");
    assertThat(queue.connectionLost()).isZero();
    documents.clear();
    assertThat(sent(1)).isEmpty();
  }

  @Test
  void aWithdrawnOneIsNotSent() {
    documents.offer("a", JSON);
    documents.withdraw("a");
    assertThat(sent(0)).isEmpty();
  }

  @Test
  void aRefusedTopicBacksOffWhileOthersContinue() {
    documents.offer("removed", JSON);
    assertThat(sent(0)).contains("removed");
    documents.onRefused("removed", 0);
    documents.clear();
    documents.offer("removed", JSON);
    documents.offer("b", JSON);
    assertThat(sent(1)).contains("b");
    documents.onAccepted("b", 1);
    assertThat(sent(59_999)).isEmpty();
    assertThat(sent(60_000)).contains("removed");
    documents.onRefused("removed", 60_000);
    documents.offer("removed", JSON);
    assertThat(sent(500_000)).isEmpty();
  }

  private Optional<String> sent(long nowMillis) {
    documents.release(nowMillis);
    return queue.take(100).map(SendQueue.Item::topic);
  }
}
