package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.FixedLengthFrameDecoder;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReadThrottleTest {
  private static final int THIRD_BYTES = 70_000;

  private final Semaphore permits = new Semaphore(1);
  private boolean heapLow;

  @Test
  void aClientThatStopsWithinALargePacketMakesRoomForTheNext() {
    EmbeddedChannel stalled = sendThirds(2);
    EmbeddedChannel next = sendThirds(3);
    advance(next, ReadThrottle.RETRY_MILLIS);
    assertThat(next.inboundMessages()).isEmpty();

    advance(stalled, ReadThrottle.SILENCE_MILLIS_MAX);
    advance(next, 100);

    assertThat(stalled.isOpen()).isFalse();
    assertThat(next.inboundMessages()).hasSize(1);
    assertThat(next.config().isAutoRead()).isTrue();
    assertThat(permits.availablePermits()).isOne();
  }

  @Test
  void aLowHeapSlowsAClientButDoesNotStopIt() {
    heapLow = true;
    EmbeddedChannel client = sendThirds(3);
    client.config().setAutoRead(true);
    assertThat(client.config().isAutoRead()).isFalse();

    advance(client, 2 * ReadThrottle.HEAP_WAIT_MILLIS_MAX);
    assertThat(client.inboundMessages()).isEmpty();
    advance(client, 60 * ReadThrottle.HEAP_WAIT_MILLIS_MAX);
    assertThat(client.inboundMessages()).hasSize(1);
  }

  private EmbeddedChannel sendThirds(int count) {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    channel
        .pipeline()
        .addLast(
            ChannelHandlerNames.MQTT_MESSAGE_DECODER, new FixedLengthFrameDecoder(3 * THIRD_BYTES));
    new ReadThrottle(
            permits,
            Optional.of(() -> heapLow),
            reason -> DisconnectLog.close(channel, "id", reason))
        .install(channel);
    for (int i = 0; i < count; i++) {
      channel.writeInbound(Unpooled.wrappedBuffer(new byte[THIRD_BYTES]));
    }
    return channel;
  }

  private static void advance(EmbeddedChannel channel, long millis) {
    for (long passed = 0; passed < millis; passed += ReadThrottle.RETRY_MILLIS) {
      channel.advanceTimeBy(ReadThrottle.RETRY_MILLIS, TimeUnit.MILLISECONDS);
      channel.runPendingTasks();
    }
  }
}
