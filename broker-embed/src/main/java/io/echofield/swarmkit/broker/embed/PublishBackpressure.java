package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import com.hivemq.mqtt.message.QoS;
import com.hivemq.mqtt.message.puback.PUBACK;
import com.hivemq.mqtt.message.publish.PUBLISH;
import com.hivemq.mqtt.message.pubrec.PUBREC;
import com.hivemq.mqtt.message.pubrel.PUBREL;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/**
 * Stops reading from a client that has reached the Receive Maximum, until the broker has caught up.
 *
 * <p>HiveMQ would disconnect such a client (MQTT 5 section 3.3.4). A bridge of mosquitto 2.0.11
 * exceeds the limit with any large backlog, and sends the same messages after each reconnect. Runs
 * on the connection's thread.
 */
final class PublishBackpressure extends ChannelDuplexHandler {
  private int unacknowledgedCount;
  private boolean paused;
  private boolean releasing;

  /** Replaces HiveMQ's flow control handler, which only MQTT 5 connections have. Thread-safe. */
  static void install(Channel channel) {
    String name = ChannelHandlerNames.MQTT_5_FLOW_CONTROL_HANDLER;
    channel
        .eventLoop()
        .execute(
            () -> {
              if (channel.pipeline().get(name) != null) {
                channel.pipeline().replace(name, name, new PublishBackpressure());
              }
            });
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (message instanceof PUBLISH publish && publish.getQoS() != QoS.AT_MOST_ONCE) {
      unacknowledgedCount++;
      if (unacknowledgedCount >= BrokerLimits.RECEIVE_MAXIMUM) {
        paused = true;
        context.channel().config().setAutoRead(false);
      }
    }
    super.channelRead(context, message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    if (releasing) {
      promise.trySuccess(); // The answer to the PUBREL below.
      return;
    }
    if (message instanceof PUBREC refusal && refusal.getReasonCode().isError()) {
      // No PUBREL follows a refusal (MQTT 5 section 4.3.3). HiveMQ would keep the message in RAM,
      // and discard the next one with this packet ID as a duplicate.
      releasing = true;
      context.fireChannelRead(new PUBREL(refusal.getPacketIdentifier()));
      releasing = false;
    }
    // Count PUBREC rather than PUBCOMP, which answers a PUBREL that a paused connection would never
    // read.
    if (message instanceof PUBACK || message instanceof PUBREC) {
      unacknowledgedCount = Math.max(0, unacknowledgedCount - 1);
      if (paused && unacknowledgedCount < BrokerLimits.RECEIVE_MAXIMUM) {
        paused = false;
        context.channel().config().setAutoRead(true);
      }
    }
    super.write(context, message, promise);
  }
}
