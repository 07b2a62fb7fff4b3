package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.ClientConnectionContext;
import com.hivemq.bootstrap.ClientState;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Collection;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Limits the memory of connections that have not logged in. HiveMQ has one packet limit for all
 * clients, and counts a connection only when it sends CONNECT. Thread-safe.
 */
@ChannelHandler.Sharable
final class LoginBudget extends ChannelInboundHandlerAdapter {
  /** Bytes that any connection may send: enough for a TLS handshake and an ordinary CONNECT. */
  private static final int FREE_BYTES = 4_096;

  /** Further bytes of all such connections together. One that needs more is closed. */
  private static final int SHARED_BYTES_MAX = 2 << 20;

  private final Semaphore sharedBytes = new Semaphore(SHARED_BYTES_MAX);
  private final AtomicInteger loginCount = new AtomicInteger();
  private final BooleanSupplier isHeapLow;

  LoginBudget(BooleanSupplier isHeapLow) {
    this.isHeapLow = isHeapLow;
  }

  /** Applies the limits to these connections, and to all later ones of their listeners. */
  synchronized void install(Collection<Channel> connections) {
    for (Channel connection : connections) {
      if (connection.parent().pipeline().context(this) == null) {
        connection.parent().pipeline().addFirst(this);
      }
      connection
          .eventLoop()
          .execute(
              () -> {
                if (connection.isActive()
                    && connection.pipeline().get(Login.class) == null
                    && !hasLoggedIn(connection)) {
                  connection.pipeline().addFirst(new Login());
                }
              });
    }
  }

  /** Lifts the limits of a connection that has logged in. Call it on the connection's thread. */
  static void onLogin(Channel connection) {
    if (connection.pipeline().get(Login.class) != null) {
      connection.pipeline().remove(Login.class);
    }
  }

  /** Receives each connection that a listener accepts. */
  @Override
  public void channelRead(ChannelHandlerContext listener, Object accepted) {
    Channel connection = (Channel) accepted;
    int count = loginCount.get();
    if (count > BrokerLimits.CONNECTIONS_MAX
        || (count > 2 * BrokerLimits.SLOW_LOGINS_MAX && isHeapLow.getAsBoolean())) {
      // It has no thread yet, which an ordinary close needs.
      connection.unsafe().closeForcibly();
      return;
    }
    connection
        .pipeline()
        .addFirst(
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRegistered(ChannelHandlerContext context) {
                // HiveMQ has added its handlers now, so this one also precedes that of TLS.
                context.pipeline().addFirst(new Login());
                context.fireChannelRegistered().pipeline().remove(this);
              }
            });
    listener.fireChannelRead(connection);
  }

  private static boolean hasLoggedIn(Channel connection) {
    return ClientConnectionContext.of(connection).getClientState() == ClientState.AUTHENTICATED;
  }

  /** Counts the bytes of one connection. Runs on its thread. */
  private final class Login extends ChannelInboundHandlerAdapter {
    private int receivedBytes;
    private int borrowedBytes;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      loginCount.incrementAndGet();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      receivedBytes += bytes.readableBytes();
      int needed = Math.max(0, receivedBytes - FREE_BYTES);
      if (needed <= BrokerLimits.SMALL_BYTES_MAX
          && sharedBytes.tryAcquire(needed - borrowedBytes)) {
        borrowedBytes = needed;
        context.fireChannelRead(bytes);
      } else {
        bytes.release();
        DisconnectLog.close(
            context.channel(), DisconnectLog.NO_CLIENT_ID, "Sent too much before its login");
      }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
      loginCount.decrementAndGet();
      sharedBytes.release(borrowedBytes);
    }
  }
}
