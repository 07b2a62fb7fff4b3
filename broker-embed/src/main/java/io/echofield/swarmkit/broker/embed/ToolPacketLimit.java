package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import com.hivemq.mqtt.message.connack.CONNACK;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.lang.reflect.Field;

/**
 * Raises the packet limit of a tool's connection once it has logged in. HiveMQ has one limit for
 * all clients, with which large CONNECTs would use up its memory. Runs on the connection's thread.
 */
final class ToolPacketLimit extends ChannelOutboundHandlerAdapter {
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    if (message instanceof CONNACK) {
      raise(context.pipeline().get(ChannelHandlerNames.MQTT_MESSAGE_DECODER), "maxPacketSize");
      raise(message, "maximumPacketSize");
      context.pipeline().remove(this);
    }
    super.write(context, message, promise);
  }

  private static void raise(Object owner, String name) throws NoSuchFieldException {
    Field limit = owner.getClass().getDeclaredField(name);
    limit.setAccessible(true);
    FinalFields.trySet(
        limit, owner, BrokerLimits.TOOL_PACKET_BYTES_MAX, "tools may send only 64 KiB");
  }
}
