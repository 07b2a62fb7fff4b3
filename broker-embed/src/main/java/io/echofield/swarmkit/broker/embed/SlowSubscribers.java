package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import com.hivemq.mqtt.message.QoS;
import com.hivemq.mqtt.message.puback.PUBACK;
import com.hivemq.mqtt.message.publish.PUBLISH;
import com.hivemq.mqtt.message.pubrec.PUBREC;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Disconnects slow subscribers if there are too many. Each holds a batch of messages in RAM, and a
 * part of the room that all queues of QoS 0 share. Thread-safe.
 */
final class SlowSubscribers {
  /** Maximum number of slow subscribers. Those that became slow later are disconnected. */
  static final int COUNT_MAX = 4;

  /** Time for which a subscriber must be behind to count as slow. */
  static final long GRACE_MILLIS = 3_000;

  /**
   * Maximum size of the payloads in all send buffers. A subscriber that needs more is disconnected.
   */
  private static final int UNSENT_BYTES_MAX = 24 << 20;

  private final Semaphore places = new Semaphore(COUNT_MAX);
  private final Semaphore unsentBytes = new Semaphore(UNSENT_BYTES_MAX);

  /**
   * @param disconnect closes the connection for the given reason
   */
  void watch(Channel channel, Consumer<String> disconnect) {
    channel
        .pipeline()
        .addAfter(ChannelHandlerNames.MQTT_MESSAGE_ENCODER, null, new Backlog(disconnect));
  }

  /** The undelivered messages of one connection. Runs on its thread. */
  private final class Backlog extends ChannelDuplexHandler {
    private final Consumer<String> disconnect;
    private int unacknowledgedCount;
    private long batchBytes;
    private long batchCount;
    private boolean checkScheduled;
    private boolean holdsPlace;

    Backlog(Consumer<String> disconnect) {
      this.disconnect = disconnect;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
        throws Exception {
      if (message instanceof PUBLISH publish) {
        int bytes = publish.getPayload().length;
        if (bytes > DeliveryWindow.UNCOUNTED_BYTES_MAX) {
          if (!unsentBytes.tryAcquire(bytes)) {
            disconnect.accept("The send buffers of all subscribers are full");
            promise.tryFailure(new ClosedChannelException());
            return;
          }
          var unused = promise.addListener(sent -> unsentBytes.release(bytes));
        }
        if (publish.getQoS() != QoS.AT_MOST_ONCE) {
          unacknowledgedCount++;
          batchBytes += bytes;
        }
      }
      super.write(context, message, promise);
      scheduleCheck(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if ((message instanceof PUBACK || message instanceof PUBREC) && --unacknowledgedCount <= 0) {
        unacknowledgedCount = 0;
        batchBytes = 0;
        batchCount++;
      }
      context.fireChannelRead(message);
    }

    private boolean isBehind(Channel channel) {
      return channel.isActive()
          && (!channel.isWritable() || batchBytes > BrokerLimits.SMALL_BYTES_MAX);
    }

    private void scheduleCheck(ChannelHandlerContext context) {
      if (!checkScheduled && isBehind(context.channel())) {
        checkScheduled = true;
        long batch = batchCount;
        var unused =
            context
                .executor()
                .schedule(() -> check(context, batch), GRACE_MILLIS, TimeUnit.MILLISECONDS);
      }
    }

    private void check(ChannelHandlerContext context, long batch) {
      checkScheduled = false;
      boolean slow = batch == batchCount && isBehind(context.channel());
      if (slow && !holdsPlace && !places.tryAcquire()) {
        disconnect.accept("Reads too slowly, as do " + COUNT_MAX + " other subscribers");
        return;
      }
      if (!slow && holdsPlace) {
        places.release();
      }
      holdsPlace = slow;
      scheduleCheck(context);
    }
  }
}
