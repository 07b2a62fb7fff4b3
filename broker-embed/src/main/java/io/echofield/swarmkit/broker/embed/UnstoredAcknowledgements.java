package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import com.hivemq.mqtt.message.puback.PUBACK;
import com.hivemq.mqtt.message.pubrec.PUBREC;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Withholds acknowledgements while the broker cannot store messages. Their sender keeps them, and
 * sends them again when the broker restarts with its disk. Thread-safe.
 */
@ChannelHandler.Sharable
final class UnstoredAcknowledgements extends ChannelOutboundHandlerAdapter {
  private final BrokerFolders folders;
  private final boolean inMemory;

  UnstoredAcknowledgements(BrokerFolders folders, boolean inMemory) {
    this.folders = folders;
    this.inMemory = inMemory;
  }

  boolean isInMemory() {
    return inMemory;
  }

  void install(Channel channel) {
    channel
        .pipeline()
        .addAfter(ChannelHandlerNames.MQTT_MESSAGE_ENCODER, "unstored-acknowledgements", this);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    boolean acknowledges = message instanceof PUBACK || message instanceof PUBREC;
    if (acknowledges && inMemory) {
      promise.trySuccess();
    } else if (acknowledges && folders.lacksBytes(BrokerFolders.FREE_BYTES_MIN)) {
      // Space may return before the supervisor notices, and a client resends only after a
      // reconnect.
      super.close(context, promise);
    } else {
      super.write(context, message, promise);
    }
  }
}
