package io.echofield.swarmkit.broker.embed;

import com.hivemq.configuration.service.entity.Tls;
import com.hivemq.embedded.EmbeddedHiveMQ;
import com.hivemq.security.exception.SslException;
import com.hivemq.security.ssl.SslContextFactory;
import com.hivemq.security.ssl.SslContextStore;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.link.tls.ServerKey;
import io.echofield.swarmkit.link.tls.ServerKeys;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;

/**
 * Creates TLS contexts that choose among {@link ServerKeys}; those of HiveMQ serve only one key.
 */
final class InheritedKeyContexts extends SslContextFactory {
  private final ChannelGroup channels;

  private InheritedKeyContexts(ChannelGroup channels) {
    this.channels = channels;
  }

  /**
   * Replaces the TLS context of a running broker, including future contexts for renewed
   * certificates.
   */
  static void install(EmbeddedHiveMQ broker, ChannelGroup channels) throws BrokerException {
    InheritedKeyContexts factory = new InheritedKeyContexts(channels);
    try {
      SslContextStore store = BrokerInternals.injector(broker).getInstance(SslContextStore.class);
      FinalFields.trySet(
          field("sslContextFactory"),
          store,
          factory,
          "it needs a restart after each renewal of its certificate");
      @SuppressWarnings("unchecked")
      Map<Tls, SslContext> contexts = (Map<Tls, SslContext>) field("sslContextMap").get(store);
      contexts.replaceAll((tls, earlier) -> factory.createSslContext(tls));
    } catch (ReflectiveOperationException | SslException e) {
      throw new BrokerException(
          BrokerException.Reason.FAILED, "cannot serve the lost broker's key: " + e, e);
    }
  }

  private static Field field(String name) throws NoSuchFieldException {
    Field field = SslContextStore.class.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Override
  public SslContext createSslContext(Tls tls) {
    try {
      List<ServerKey> keys =
          ServerKeys.read(Path.of(tls.getKeystorePath()), tls.getKeystorePassword());
      return SslContextBuilder.forServer(new ServerKeys(keys, this::handshake))
          .sslProvider(SslProvider.JDK)
          .ciphers(tls.getCipherSuites(), SupportedCipherSuiteFilter.INSTANCE)
          .build();
    } catch (IOException | GeneralSecurityException e) {
      throw new SslException("cannot read the broker's keys", e);
    }
  }

  private ServerKeys.Handshake handshake(SSLEngine engine) {
    for (Channel channel : channels) {
      SslHandler handler = channel.pipeline().get(SslHandler.class);
      if (handler != null
          && handler.engine().equals(engine)
          && channel.remoteAddress() instanceof InetSocketAddress remote
          && channel.localAddress() instanceof InetSocketAddress local) {
        AtomicBoolean failed = new AtomicBoolean();
        var _ = handler.handshakeFuture().addListener(end -> failed.set(!end.isSuccess()));
        return new ServerKeys.Handshake(
            remote.getAddress().getHostAddress(), local.getAddress().getHostAddress(), failed::get);
      }
    }
    return new ServerKeys.Handshake("", "", () -> false); // The connection has already closed.
  }
}
