package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stops reading from a client while the heap is low, or while too many others are sending large
 * packets. HiveMQ reads as fast as clients send, however far its store is behind. Runs on the
 * connection's thread.
 */
final class ReadThrottle extends ChannelDuplexHandler {
  /** Bytes between two checks of the heap, so that pings and single values rarely wait. */
  private static final int UNCHECKED_BYTES_MAX = 4_096;

  /**
   * Longest wait for the heap, which may be held by messages that this client acknowledges next.
   */
  static final long HEAP_WAIT_MILLIS_MAX = 5_000;

  /** Time after which a client that has stopped within a large packet is disconnected. */
  static final long SILENCE_MILLIS_MAX = 30_000;

  /** Pause after a large packet, so that it leaves the queues of QoS 0 before more arrive. */
  private static final int PAUSE_BYTES_PER_MILLI = 8_000;

  static final long RETRY_MILLIS = 20;

  private final Semaphore largePackets;
  private final Optional<BooleanSupplier> isHeapLow;
  private final Consumer<String> disconnect;
  private final Queue<ByteBuf> waiting = new ArrayDeque<>();

  private boolean paused;
  private long pauseMillis;
  private long waitedMillis;
  private int uncheckedBytes;

  /** Bytes of the incomplete packet, without those that arrived with the previous packet. */
  private int packetBytes;

  /** Null unless this connection holds a permit of {@link #largePackets}. */
  private Future<?> silenceTimeout;

  /**
   * @param isHeapLow empty for a client that never waits for the heap
   * @param disconnect closes the connection for the given reason
   */
  ReadThrottle(
      Semaphore largePackets, Optional<BooleanSupplier> isHeapLow, Consumer<String> disconnect) {
    this.largePackets = largePackets;
    this.isHeapLow = isHeapLow;
    this.disconnect = disconnect;
  }

  void install(Channel channel) {
    ((ByteToMessageDecoder) channel.pipeline().get(ChannelHandlerNames.MQTT_MESSAGE_DECODER))
        .setCumulator(ReadThrottle::append);
    channel
        .pipeline()
        .addFirst(this)
        .addAfter(ChannelHandlerNames.MQTT_MESSAGE_DECODER, null, new PacketEnds());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    while (isHeapLow.isPresent() && bytes.readableBytes() > UNCHECKED_BYTES_MAX) {
      // Tiny messages need 60 times their size, so a whole read could overrun the reserve.
      waiting.add(bytes.readRetainedSlice(UNCHECKED_BYTES_MAX));
    }
    waiting.add(bytes);
    if (!paused) {
      forward(context);
    }
  }

  @Override
  public void read(ChannelHandlerContext context) {
    // Decoders and the bandwidth limit also resume reading.
    if (paused) {
      context.channel().config().setAutoRead(false);
    } else {
      context.read();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    waiting.forEach(ByteBuf::release);
    waiting.clear();
    releasePermit();
  }

  private void forward(ChannelHandlerContext context) {
    while (!waiting.isEmpty()
        && pauseMillis == 0
        && tryAdmit(context, waiting.element().readableBytes())) {
      context.fireChannelRead(waiting.remove());
    }
    paused = !waiting.isEmpty() || pauseMillis > 0;
    if (paused) {
      context.channel().config().setAutoRead(false);
      var unused =
          context
              .executor()
              .schedule(
                  () -> retry(context), Math.max(pauseMillis, RETRY_MILLIS), TimeUnit.MILLISECONDS);
      pauseMillis = 0;
    }
  }

  private void retry(ChannelHandlerContext context) {
    if (packetBytes == 0) {
      releasePermit();
    }
    waitedMillis += RETRY_MILLIS;
    forward(context);
    if (!paused) {
      context.fireChannelReadComplete();
      context.channel().config().setAutoRead(true);
    }
  }

  private boolean tryAdmit(ChannelHandlerContext context, int bytes) {
    boolean checksHeap = uncheckedBytes + bytes > UNCHECKED_BYTES_MAX;
    if (checksHeap
        && waitedMillis < HEAP_WAIT_MILLIS_MAX
        && isHeapLow.filter(BooleanSupplier::getAsBoolean).isPresent()) {
      return false;
    }
    if (packetBytes > BrokerLimits.SMALL_BYTES_MAX) {
      if (silenceTimeout != null) {
        silenceTimeout.cancel(false);
      } else if (!largePackets.tryAcquire()) {
        return false;
      }
      silenceTimeout =
          context
              .executor()
              .schedule(
                  () -> disconnect.accept("Stopped sending within a large packet"),
                  SILENCE_MILLIS_MAX,
                  TimeUnit.MILLISECONDS);
    }
    waitedMillis = 0;
    uncheckedBytes = checksHeap ? 0 : uncheckedBytes + bytes;
    packetBytes += bytes;
    return true;
  }

  /**
   * Appends to the decoder's buffer, which would otherwise stay large for as long as a client
   * sends.
   */
  private static ByteBuf append(ByteBufAllocator allocator, ByteBuf buffer, ByteBuf next) {
    ByteBuf kept = buffer;
    if (buffer.capacity() > 2 * Math.max(buffer.readableBytes(), BrokerLimits.SMALL_BYTES_MAX)) {
      kept = buffer.copy();
      buffer.release();
    }
    return ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, kept, next);
  }

  private void releasePermit() {
    if (silenceTimeout != null) {
      silenceTimeout.cancel(false);
      silenceTimeout = null;
      largePackets.release();
    }
  }

  /** Sees each packet that the decoder has completed. */
  private final class PacketEnds extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object packet) {
      if (silenceTimeout != null) {
        pauseMillis += packetBytes / PAUSE_BYTES_PER_MILLI;
      }
      packetBytes = 0;
      context.fireChannelRead(packet);
    }
  }
}
