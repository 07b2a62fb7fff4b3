package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import com.hivemq.mqtt.message.connack.CONNACK;
import com.hivemq.mqtt.message.connect.CONNECT;
import com.hivemq.mqtt.message.disconnect.DISCONNECT;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;

/**
 * Holds back what a client sends behind its CONNECT, until it has logged in. Runs on the
 * connection's thread.
 *
 * <p>A client need not wait for the CONNACK (MQTT 5 section 3.1.4), and devices with a modem often
 * send their whole connection at once. HiveMQ holds their messages back, but lets the DISCONNECT
 * pass them, which discards them.
 */
final class LoginBarrier extends ChannelDuplexHandler {
  private Optional<DISCONNECT> held = Optional.empty();

  private LoginBarrier() {}

  /** Gives a barrier to each further connection that the listeners on these threads accept. */
  static void installForListeners(EventLoopGroup threads) {
    for (EventExecutor thread : threads) {
      Runnable install =
          () ->
              ((SingleThreadEventLoop) thread)
                  .registeredChannelsIterator()
                  .forEachRemaining(listener -> listener.pipeline().addFirst(new OnAccept()));
      thread.submit(install).syncUninterruptibly();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (message instanceof DISCONNECT disconnect) {
      held = Optional.of(disconnect);
      return;
    }
    if (message instanceof CONNECT) {
      // A large message must wait for ToolPackets. HiveMQ resumes reading after the CONNACK.
      context.channel().config().setAutoRead(false);
    }
    super.channelRead(context, message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    if (message instanceof CONNACK) {
      // HiveMQ's barrier has added its listener first, so its messages go first.
      promise.addListener(written -> {
        context.pipeline().remove(this);
        held.ifPresent(context::fireChannelRead);
      });
    }
    super.write(context, message, promise);
  }

  /** Sees each connection of a listener before HiveMQ does. */
  private static final class OnAccept extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object connection) throws Exception {
      ((Channel) connection).pipeline().addFirst(new OnActive());
      super.channelRead(context, connection);
    }
  }

  /** Adds the barrier when HiveMQ has added its handlers, and before anything is read. */
  private static final class OnActive extends ChannelInboundHandlerAdapter {
    @Override
    public void channelActive(ChannelHandlerContext context) throws Exception {
      context
          .pipeline()
          .addBefore(ChannelHandlerNames.MQTT_MESSAGE_BARRIER, null, new LoginBarrier())
          .remove(this);
      super.channelActive(context);
    }
  }
}
