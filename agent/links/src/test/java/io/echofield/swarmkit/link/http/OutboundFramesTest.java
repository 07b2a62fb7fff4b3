package io.echofield.swarmkit.link.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.http.OutboundFrames.Batch;
import io.echofield.swarmkit.testing.Shows;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutboundFramesTest {
  private final OutboundFrames outbound = new OutboundFrames();

  private boolean offer(Channel channel, String text) {
    return outbound.offer(
        new HttpFrame(
            channel,
            0,
            false,
            Optional.empty(),
            Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8))));
  }

  private static List<String> texts(Batch batch) {
    return batch.frames().stream()
        .map(frame -> new String(frame.payload().toArray(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  @Shows("L-3")
  void unacknowledgedFramesAreResentUnderTheSameNumbers() {
    for (String text : List.of("1", "2", "3")) {
      offer(Channel.DELTA, text);
    }
    assertThat(texts(outbound.next(10))).containsExactly("1");
    assertThat(texts(outbound.next(100))).containsExactly("2", "3");
    assertThat(outbound.hasMore()).isFalse();
    outbound.acknowledge(1);
    offer(Channel.DELTA, "4");
    outbound.rewind();
    Batch again = outbound.next(100);
    assertThat(again.first()).isEqualTo(2);
    assertThat(texts(again)).containsExactly("2", "3", "4");
    outbound.acknowledge(4);
    assertThat(outbound.isEmpty()).isTrue();
  }

  @Test
  void aRetainedPayloadReplacesTheOneThatWaitsAndOutlivesTheConnection() {
    offer(Channel.BEACON, "old");
    offer(Channel.BEACON, "new");
    offer(Channel.DELTA, "entry");
    assertThat(outbound.next(1_000).frames()).hasSize(2);
    assertThat(outbound.connectionLost(3)).isEqualTo(1);
    Batch next = outbound.next(1_000);
    assertThat(next.first()).isEqualTo(1);
    assertThat(texts(next)).containsExactly("new");
  }

  @Test
  void aFrameThatDoesNotFitIsRefused() {
    String large = "x".repeat(40_000);
    int taken = 0;
    while (offer(Channel.DELTA, large)) {
      taken++;
    }
    assertThat(taken).isEqualTo(OutboundFrames.BYTES_MAX / 40_008);
  }
}
