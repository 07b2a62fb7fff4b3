package io.echofield.swarmkit.broker.embed;

import com.google.common.util.concurrent.Futures;
import com.hivemq.bootstrap.ClientConnection;
import com.hivemq.extension.sdk.api.ExtensionMain;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartOutput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopOutput;
import com.hivemq.extension.sdk.api.services.Services;
import com.hivemq.extension.sdk.api.services.admin.AdminService;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Applies the access policy to the broker's clients.
 *
 * <p>Without an authenticator the broker admits everyone, and it continues to run if an extension
 * fails to start. So the owner must check after the start that {@link #admin()} is present, and
 * otherwise close the broker.
 */
final class AccessExtension implements ExtensionMain {
  private final AccessPolicy policy;
  private final PacketRelay relay;
  private final DropLog drops;
  private final UnstoredAcknowledgements acknowledgements;
  private final CompletableFuture<BrokerInternals> internals = new CompletableFuture<>();
  private final Logins logins = new Logins();
  private final HeapReserve heap = new HeapReserve();
  private final LoginBudget loginBudget = new LoginBudget(heap::isLow);
  private final Semaphore largePackets = new Semaphore(BrokerLimits.LARGE_PACKETS_MAX);
  private final SlowSubscribers slowSubscribers = new SlowSubscribers();
  private final DeliveryWindow window = new DeliveryWindow(BrokerTuning::setDeliveryWindow);
  // A listener can be reached only through one of its connections.
  private final ListenerProbe probe =
      new ListenerProbe(() -> loginBudget.install(internals.join().channels()));
  private final StoreSyncPeriod syncPeriod = new StoreSyncPeriod();

  // These fields are set in extensionStart, with admin last. They are cached because Services is a
  // process-wide static that a second broker overwrites.
  private volatile Eviction eviction;
  private volatile LargeRetainedMessages retained;
  private volatile AdminService admin;

  AccessExtension(AccessPolicy policy, UnstoredAcknowledgements acknowledgements, DropLog drops) {
    this.drops = drops;
    this.acknowledgements = acknowledgements;
    this.policy = policy;
    this.relay = new PacketRelay(policy);
  }

  /** Supplies the broker's internal components. Must be called once the broker has started. */
  void attach(BrokerInternals started) {
    if (admin != null && window.hasInheritedLargePayloads()) {
      retained.restore(Futures.getUnchecked(started.retainedMessages().getWithWildcards("#")));
    }
    internals.complete(started);
    relay.attach(started);
  }

  /** Returns the broker's admin service; empty until this extension has started completely. */
  Optional<AdminService> admin() {
    return Optional.ofNullable(admin);
  }

  /** Returns the probe that checks whether this broker answers on a plain listener. */
  ListenerProbe probe() {
    return probe;
  }

  DeliveryWindow window() {
    return window;
  }

  StoreSyncPeriod syncPeriod() {
    return syncPeriod;
  }

  /** Removes everything that belongs to removed accounts. Call it only while the broker runs. */
  void evict() {
    retained.forgetEvicted();
    eviction.run(() -> internals.join().retainedMessages().getWithWildcards("#"));
  }

  @Override
  public void extensionStart(ExtensionStartInput input, ExtensionStartOutput output) {
    AccessAuthenticator authenticator = new AccessAuthenticator(policy, logins, syncPeriod);
    retained = new LargeRetainedMessages(policy, Services.retainedMessageStore());
    AccessAuthorizer authorizer = new AccessAuthorizer(policy, retained);
    ToolMessageFilter filter = new ToolMessageFilter(policy, window, retained, drops);
    ClientIdMarker clientIds = new ClientIdMarker(policy, probe);
    Services.interceptorRegistry()
        .setConnectInboundInterceptorProvider(
            provider ->
                (connect, changed) -> {
                  clientIds.onConnect(connect, changed);
                  filter.filterWill(changed.getConnectPacket());
                });
    Services.securityRegistry().setAuthorizerProvider(provider -> authorizer);
    Services.securityRegistry().setAuthenticatorProvider(provider -> authenticator);
    Services.initializerRegistry()
        .setClientInitializer(
            (client, context) -> {
              String clientId = client.getClientInformation().getClientId();
              context.addPublishInboundInterceptor(ClientIds.isTool(clientId) ? filter : relay);
              installToolHandlers(clientId);
              var unused =
                  internals.thenAccept(
                      parts -> limitMemory(parts.connections().get(clientId), clientId));
            });
    long startNanos = System.nanoTime();
    eviction =
        new Eviction(
            policy,
            logins,
            Services.clientService(),
            Services.retainedMessageStore(),
            () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
    admin = Services.adminService();
  }

  /**
   * Replaces the limits of a login with those of a client; {@code connection} is null if it has
   * ended.
   */
  private void limitMemory(ClientConnection connection, String clientId) {
    if (connection == null) {
      return;
    }
    Channel channel = connection.getChannel();
    Consumer<String> disconnect = reason -> DisconnectLog.close(channel, clientId, reason);
    // Nodes limit their own rate, and may be on slow links.
    boolean node = !ClientIds.isTool(clientId) && !ClientIds.isAnonymous(clientId);
    channel
        .eventLoop()
        .execute(
            () -> {
              if (!channel.isActive() || channel.pipeline().get(ReadThrottle.class) != null) {
                return;
              }
              LoginBudget.onLogin(channel);
              new ReadThrottle(
                      largePackets, node ? Optional.empty() : Optional.of(heap::isLow), disconnect)
                  .install(channel);
              if (!node && !ClientIds.ownerOf(clientId).equals(BrokerAccess.AGENT_ACCOUNT)) {
                slowSubscribers.watch(channel, disconnect);
              }
            });
  }

  /**
   * Installs the handlers of a tool's connection. During startup, this waits for {@link #attach}.
   */
  private void installToolHandlers(String clientId) {
    if (!ClientIds.isTool(clientId)) {
      return;
    }
    ClientConnection connection =
        internals
            .copy()
            .orTimeout(InProcessBroker.START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .join()
            .connections()
            .get(clientId);
    if (connection != null) {
      PublishBackpressure.install(connection.getChannel());
      // The node's other own account shows the full disk in Home Assistant, so it must not stall.
      String account = ClientIds.ownerOf(clientId);
      if (account.equals(BrokerAccess.AGENT_ACCOUNT) || !account.startsWith("-")) {
        acknowledgements.install(connection.getChannel());
      }
    }
  }

  @Override
  public void extensionStop(ExtensionStopInput input, ExtensionStopOutput output) {
    // Nothing to release: the broker discards the extension's registrations.
  }
}
