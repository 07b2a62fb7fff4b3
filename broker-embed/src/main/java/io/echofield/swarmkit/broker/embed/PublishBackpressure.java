package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import com.hivemq.mqtt.message.QoS;
import com.hivemq.mqtt.message.puback.PUBACK;
import com.hivemq.mqtt.message.publish.PUBLISH;
import com.hivemq.mqtt.message.pubrec.PUBREC;
import io.echofield.swarmkit.link.LinkThread;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stops reading from a tool until the broker has caught up with its messages.
 *
 * <p>HiveMQ would read however far its store is behind, and disconnect an MQTT 5 client that
 * exceeds the Receive Maximum (MQTT 5 section 3.3.4). A bridge of mosquitto 2.0.11 does that with
 * any large backlog, and sends the same messages after each reconnect. Runs on the connection's
 * thread.
 */
final class PublishBackpressure extends ChannelDuplexHandler {
  /** Size of the unfinished messages at which reading stops. */
  private static final int PENDING_BYTES_MAX = 256 * 1_024;

  /** A smaller payload counts as this much, so that the Receive Maximum applies too. */
  private static final int MESSAGE_BYTES_MIN = PENDING_BYTES_MAX / BrokerLimits.RECEIVE_MAXIMUM;

  private final Channel channel;
  private final HeldPayloads payloads;

  /** The sizes of the tool's unacknowledged messages. */
  private final Map<Integer, Integer> bytesById = new HashMap<>();

  private final AtomicInteger unconfirmedDeliveries = new AtomicInteger();
  private volatile long resumedMillis = Long.MIN_VALUE;
  private volatile boolean idle = true;
  private int pendingBytes;
  private boolean paused;

  PublishBackpressure(Channel channel, HeldPayloads payloads) {
    this.channel = channel;
    this.payloads = payloads;
  }

  /** Whether HiveMQ keeps messages in RAM that the tool has not acknowledged. Thread-safe. */
  boolean awaitsAcknowledgements() {
    return unconfirmedDeliveries.get() > 0;
  }

  /** Whether no message is unfinished, and reading has not stopped since then. Thread-safe. */
  boolean isIdleSince(long monoMillis) {
    return idle && resumedMillis < monoMillis;
  }

  /** Takes the place of HiveMQ's flow control handler, which only MQTT 5 connections have. */
  void install() {
    String name = ChannelHandlerNames.MQTT_5_FLOW_CONTROL_HANDLER;
    if (channel.pipeline().get(name) != null) {
      channel.pipeline().remove(name);
    }
    channel.pipeline().addBefore(ChannelHandlerNames.MQTT_MESSAGE_BARRIER, name, this);
  }

  /**
   * Reports that a message at QoS 0, which gets no acknowledgement, has reached the interceptor.
   * Thread-safe.
   */
  void onIntercepted(int payloadBytes) {
    channel.eventLoop().execute(() -> finish(payloadBytes));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    switch (message) {
      case PUBLISH publish -> {
        int bytes = payloads.sizeOf(publish.getPayload());
        if (publish.getQoS() == QoS.AT_MOST_ONCE
            || bytesById.putIfAbsent(publish.getPacketIdentifier(), bytes) == null) {
          begin(bytes);
        }
      }
      case PUBACK _, PUBREC _ ->
          unconfirmedDeliveries.updateAndGet(count -> Math.max(0, count - 1));
      default -> {}
    }
    super.channelRead(context, message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    // Count PUBREC rather than PUBCOMP, which answers a PUBREL that a paused connection would never
    // read.
    switch (message) {
      case PUBACK answer -> onAnswered(answer.getPacketIdentifier());
      case PUBREC answer -> onAnswered(answer.getPacketIdentifier());
      case PUBLISH delivery when delivery.getQoS() != QoS.AT_MOST_ONCE ->
          unconfirmedDeliveries.incrementAndGet();
      default -> {}
    }
    super.write(context, message, promise);
  }

  private void onAnswered(int packetId) {
    Optional.ofNullable(bytesById.remove(packetId)).ifPresent(this::finish);
  }

  private void begin(int payloadBytes) {
    idle = false;
    pendingBytes += Math.max(MESSAGE_BYTES_MIN, payloadBytes);
    if (pendingBytes >= PENDING_BYTES_MAX) {
      paused = true;
      channel.config().setAutoRead(false);
    }
  }

  private void finish(int payloadBytes) {
    // Messages that arrived together with the CONNECT were not counted.
    pendingBytes = Math.max(0, pendingBytes - Math.max(MESSAGE_BYTES_MIN, payloadBytes));
    if (paused && pendingBytes < PENDING_BYTES_MAX) {
      paused = false;
      resumedMillis = LinkThread.monoMillis();
      channel.config().setAutoRead(true);
    }
    idle = pendingBytes == 0;
  }
}
