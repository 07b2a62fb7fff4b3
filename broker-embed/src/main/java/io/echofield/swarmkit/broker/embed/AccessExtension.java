package io.echofield.swarmkit.broker.embed;

import com.google.common.util.concurrent.Futures;
import com.hivemq.bootstrap.ClientConnection;
import com.hivemq.extension.sdk.api.ExtensionMain;
import com.hivemq.extension.sdk.api.client.ClientContext;
import com.hivemq.extension.sdk.api.client.parameter.ConnectionInformation;
import com.hivemq.extension.sdk.api.packets.general.MqttVersion;
import com.hivemq.extension.sdk.api.packets.general.Qos;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartOutput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopOutput;
import com.hivemq.extension.sdk.api.services.Services;
import com.hivemq.extension.sdk.api.services.admin.AdminService;
import com.hivemq.extension.sdk.api.services.publish.RetainedMessageStore;
import com.hivemq.extension.sdk.api.services.session.ClientService;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.embed.HeldPayloads.Held;
import io.echofield.swarmkit.link.LinkThread;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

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
  private final ExpectedSubscribers expected;
  private final Qos0Deliveries deliveries;
  private final Devices devices;
  private final BiConsumer<String, MissedMessages> misses;
  private final BiConsumer<String, Boolean> unknownListener;
  private final UnstoredAcknowledgements acknowledgements;
  private final CompletableFuture<BrokerInternals> internals = new CompletableFuture<>();
  private final Logins logins = new Logins();
  private final AgentBacklogs backlogs = new AgentBacklogs();
  private final ListenerProbe probe = new ListenerProbe();
  private final StoreSyncPeriod syncPeriod = new StoreSyncPeriod();

  // These fields are set in extensionStart, with admin last. They are cached because Services is a
  // process-wide static that a second broker overwrites.
  private volatile Eviction eviction;
  private volatile ClientService clients;
  private volatile LargeRetainedMessages retained;
  private volatile AdminService admin;

  AccessExtension(
      AccessPolicy policy,
      UnstoredAcknowledgements acknowledgements,
      DropLog drops,
      ExpectedSubscribers expected,
      Qos0Deliveries deliveries,
      BiConsumer<String, MissedMessages> misses,
      BiConsumer<String, Boolean> unknownListener) {
    this.unknownListener = unknownListener;
    this.misses = misses;
    this.drops = drops;
    this.expected = expected;
    this.deliveries = deliveries;
    this.devices = new Devices(policy);
    this.acknowledgements = acknowledgements;
    this.policy = policy;
    this.relay = new PacketRelay(policy);
  }

  /** Supplies the broker's internal components. Must be called once the broker has started. */
  void attach(BrokerInternals started) {
    expected.onStart(LinkThread.monoMillis());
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

  StoreSyncPeriod syncPeriod() {
    return syncPeriod;
  }

  /** Removes everything that belongs to removed accounts. Call it only while the broker runs. */
  void evict() {
    retained.forgetEvicted();
    eviction.run(this::retainedTopics);
  }

  long beginLeave(String clientId) {
    expected.onLeave(clientId, LinkThread.monoMillis());
    return deliveries.beginLeave(clientId);
  }

  void disconnectDevices() {
    if (expected.hasAny()) {
      expected.onStop(this::isConnected);
      devices.disconnect(clients);
    }
  }

  private boolean isConnected(String clientId) {
    return internals.join().loggedIn(clientId).isPresent();
  }

  private Future<Set<String>> retainedTopics() {
    return internals.join().retainedMessages().getWithWildcards("#");
  }

  @Override
  public void extensionStart(ExtensionStartInput input, ExtensionStartOutput output) {
    AccessAuthenticator authenticator =
        new AccessAuthenticator(policy, logins, syncPeriod, devices, unknownListener);
    RetainedMessageStore store = Services.retainedMessageStore();
    retained =
        new LargeRetainedMessages(
            policy,
            store,
            () -> Futures.getUnchecked(retainedTopics()),
            acknowledgements.isInMemory());
    AccessAuthorizer authorizer =
        new AccessAuthorizer(
            policy,
            new ToolMessagePacer(
                backlogs, expected, deliveries, devices, internals::join, store, misses));
    ToolMessageFilter filter =
        new ToolMessageFilter(policy, internals::join, retained, drops, misses);

    ClientIdMarker clientIds = new ClientIdMarker(policy, probe);
    Services.interceptorRegistry()
        .setConnectInboundInterceptorProvider(provider ->
            (connect, changed) -> {
              clientIds.onConnect(connect, changed);
              filter.filterWill(changed.getConnectPacket());
            });
    Services.securityRegistry().setAuthorizerProvider(provider -> authorizer);
    Services.securityRegistry().setAuthenticatorProvider(provider -> authenticator);
    Services.initializerRegistry()
        .setClientInitializer((client, context) -> {
          String clientId = client.getClientInformation().getClientId();
          if (ClientIds.isTool(clientId)) {
            initialiseTool(clientId, client.getConnectionInformation(), context, filter);
          } else {
            context.addPublishInboundInterceptor(relay);
          }
          if (acknowledgements.isInMemory()) {
            // HiveMQ limits only the queues of QoS 0 in bytes, and this store is discarded
            // anyway.
            context.addPublishInboundInterceptor(
                (message, changed) -> changed.getPublishPacket().setQos(Qos.AT_MOST_ONCE));
          }
        });
    clients = Services.clientService();
    long startNanos = System.nanoTime();
    eviction =
        new Eviction(
            policy,
            logins,
            clients,
            store,
            () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
    admin = Services.adminService();
  }

  /**
   * Installs the handlers of a tool's connection. During startup, this waits for {@link #attach}.
   */
  private void initialiseTool(
      String clientId,
      ConnectionInformation login,
      ClientContext context,
      ToolMessageFilter filter) {
    ClientConnection connection =
        internals
            .copy()
            .orTimeout(InProcessBroker.START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .join()
            .connections()
            .get(clientId);
    if (connection == null) {
      return;
    }
    Channel channel = connection.getChannel();
    HeldPayloads payloads = new HeldPayloads();
    PublishBackpressure backpressure = new PublishBackpressure(channel, payloads);
    context.addPublishInboundInterceptor((input, output) -> {
      PublishPacket packet = input.getPublishPacket();
      Optional<Held> held = packet.getPayload().flatMap(payloads::redeem);
      held.flatMap(Held::content).ifPresent(output.getPublishPacket()::setPayload);
      if (packet.getQos() == Qos.AT_MOST_ONCE) {
        backpressure.onIntercepted(
            held.map(Held::bytes).orElse(AccessAuthorizer.payloadBytes(packet)));
      }
      filter.filter(input, output, held.isPresent() && held.get().content().isEmpty());
    });
    AccessAuthenticator.accountOf(login)
        .ifPresent(tool -> devices.onLogin(tool, clientId, channel, backpressure));
    if (ClientIds.isAgent(clientId)) {
      initialiseAgent(clientId, context);
    }
    // This runs before HiveMQ sends the CONNACK.
    channel
        .eventLoop()
        .execute(() -> {
          if (!channel.isActive()) {
            return;
          }
          backpressure.install();
          new ToolPackets(payloads, login.getMqttVersion() == MqttVersion.V_5)
              .install(channel.pipeline());
          // The node's other own account shows the full disk in Home Assistant, so it must not
          // stall.
          if (ClientIds.isAgent(clientId) || !ClientIds.ownerOf(clientId).startsWith("-")) {
            acknowledgements.install(channel);
          }
        });
  }

  private void initialiseAgent(String clientId, ClientContext context) {
    backlogs.onLogin(clientId);
    deliveries.onLogin(clientId);
    expected.onLogin(clientId);
    context.addSubackOutboundInterceptor((input, output) ->
        expected.onSubscribed(clientId, this::isConnected, LinkThread.monoMillis()));
    context.addPublishOutboundInterceptor((input, output) -> {
      PublishPacket packet = input.getPublishPacket();
      backlogs.onSent(clientId, AccessAuthorizer.payloadBytes(packet), LinkThread.monoMillis());
      if (packet.getQos() == Qos.AT_MOST_ONCE && !policy.isSwarmTopic(packet.getTopic())) {
        deliveries.onSent(clientId);
      }
    });
  }

  @Override
  public void extensionStop(ExtensionStopInput input, ExtensionStopOutput output) {
    // Nothing to release: the broker discards the extension's registrations.
  }
}
