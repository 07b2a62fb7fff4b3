package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.ClientConnection;
import com.hivemq.extension.sdk.api.ExtensionMain;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartOutput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopOutput;
import com.hivemq.extension.sdk.api.services.Services;
import com.hivemq.extension.sdk.api.services.admin.AdminService;
import io.echofield.swarmkit.broker.BrokerAccess;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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
  private final UnstoredAcknowledgements acknowledgements;
  private final CompletableFuture<BrokerInternals> internals = new CompletableFuture<>();
  private final Logins logins = new Logins();
  private final ListenerProbe probe = new ListenerProbe();
  private final StoreSyncPeriod syncPeriod = new StoreSyncPeriod();

  // These fields are set in extensionStart, with admin last. They are cached because Services is a
  // process-wide static that a second broker overwrites.
  private volatile Eviction eviction;
  private volatile AdminService admin;

  AccessExtension(AccessPolicy policy, UnstoredAcknowledgements acknowledgements) {
    this.acknowledgements = acknowledgements;
    this.policy = policy;
    this.relay = new PacketRelay(policy);
  }

  /** Supplies the broker's internal components. Must be called once the broker has started. */
  void attach(BrokerInternals started) {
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
    eviction.run(() -> internals.join().retainedMessages().getWithWildcards("#"));
  }

  @Override
  public void extensionStart(ExtensionStartInput input, ExtensionStartOutput output) {
    AccessAuthenticator authenticator = new AccessAuthenticator(policy, logins, syncPeriod);
    AccessAuthorizer authorizer = new AccessAuthorizer(policy);
    ClientIdMarker clientIds = new ClientIdMarker(policy, probe);
    Services.interceptorRegistry().setConnectInboundInterceptorProvider(provider -> clientIds);
    Services.securityRegistry().setAuthorizerProvider(provider -> authorizer);
    Services.securityRegistry().setAuthenticatorProvider(provider -> authenticator);
    Services.initializerRegistry()
        .setClientInitializer(
            (client, context) -> {
              context.addPublishInboundInterceptor(relay);
              installToolHandlers(client.getClientInformation().getClientId());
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
