package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.auth.SimpleAuthenticator;
import com.hivemq.extension.sdk.api.auth.parameter.SimpleAuthInput;
import com.hivemq.extension.sdk.api.auth.parameter.SimpleAuthOutput;
import com.hivemq.extension.sdk.api.auth.parameter.TopicPermission;
import com.hivemq.extension.sdk.api.client.parameter.ConnectionAttributeStore;
import com.hivemq.extension.sdk.api.client.parameter.ConnectionInformation;
import com.hivemq.extension.sdk.api.client.parameter.ListenerType;
import com.hivemq.extension.sdk.api.packets.auth.DefaultAuthorizationBehaviour;
import com.hivemq.extension.sdk.api.packets.connect.ConnackReasonCode;
import com.hivemq.extension.sdk.api.packets.connect.ConnectPacket;
import com.hivemq.extension.sdk.api.packets.general.MqttVersion;
import com.hivemq.extension.sdk.api.services.builder.Builders;
import io.echofield.swarmkit.broker.GatewayRight;
import io.echofield.swarmkit.broker.embed.Account.Kind;
import io.echofield.swarmkit.broker.embed.Admission.Admitted;
import io.echofield.swarmkit.broker.embed.Admission.Refusal;
import io.echofield.swarmkit.broker.embed.Admission.Refused;
import io.echofield.swarmkit.broker.embed.ConnectingClient.Origin;
import io.echofield.swarmkit.core.id.Bytes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Passes each CONNECT to {@link AccessPolicy} and stores the admitted account in the connection.
 */
final class AccessAuthenticator implements SimpleAuthenticator {
  private static final String ACCOUNT_ATTRIBUTE = "swarmkit.account";

  private final AccessPolicy policy;
  private final Logins logins;
  private final StoreSyncPeriod syncPeriod;
  private final Devices devices;
  private final BiConsumer<String, Boolean> unknownListener;

  AccessAuthenticator(
      AccessPolicy policy,
      Logins logins,
      StoreSyncPeriod syncPeriod,
      Devices devices,
      BiConsumer<String, Boolean> unknownListener) {
    this.unknownListener = unknownListener;
    this.devices = devices;
    this.policy = policy;
    this.logins = logins;
    this.syncPeriod = syncPeriod;
  }

  /** Returns the account of a connection; empty if none was admitted. */
  static Optional<Account> accountOf(ConnectionInformation connection) {
    return connection
        .getConnectionAttributeStore()
        .getAsString(ACCOUNT_ATTRIBUTE)
        .map(Account::parse);
  }

  @Override
  public void onConnect(SimpleAuthInput input, SimpleAuthOutput output) {
    ConnectionInformation connection = input.getConnectionInformation();
    ConnectingClient client = toConnectingClient(input.getConnectPacket(), connection);
    Admission admission = policy.admit(client);
    if (policy.isUnknownMachine(client, admission)) {
      unknownListener.accept(client.userName().orElseThrow(), admission instanceof Admitted);
    }
    switch (admission) {
      case Admitted(var account) when devices.refuses(account) ->
          output.failAuthentication(ConnackReasonCode.SERVER_UNAVAILABLE, "the broker is stopping");
      case Admitted admitted -> accept(admitted, input, output);
      case Refused(var refusal, var text) -> output.failAuthentication(reasonCode(refusal), text);
    }
  }

  private void accept(Admitted admitted, SimpleAuthInput input, SimpleAuthOutput output) {
    ConnectionAttributeStore attributes =
        input.getConnectionInformation().getConnectionAttributeStore();
    attributes.putAsString(ACCOUNT_ATTRIBUTE, admitted.account().text());
    logins.put(input.getConnectPacket().getClientId(), admitted.account());
    syncPeriod.onLogin(admitted.account(), input.getConnectPacket().getCleanStart());
    // Deny by default, in case the broker does not call the authorizer.
    output.getDefaultPermissions().setDefaultBehaviour(DefaultAuthorizationBehaviour.DENY);
    // The broker checks the will against these default permissions only. The access policy has
    // already approved its topic.
    input
        .getConnectPacket()
        .getWillPublish()
        .ifPresent(will -> output.getDefaultPermissions().add(publishPermission(will.getTopic())));
    if (admitted.account().kind() == Kind.NODE) {
      output.getOutboundUserProperties().addUserProperty(GatewayRight.PROPERTY, "1");
    }
    output.authenticateSuccessfully();
  }

  private static ConnectingClient toConnectingClient(
      ConnectPacket connect, ConnectionInformation connection) {
    return new ConnectingClient(
        connect.getClientId(),
        connect.getUserName(),
        connect.getPassword().map(AccessAuthenticator::toBytes),
        connect.getWillPublish().map(will -> will.getTopic()),
        origin(connection),
        keepAliveSeconds(connect));
  }

  private static Origin origin(ConnectionInformation connection) {
    boolean plain =
        connection
            .getListener()
            .filter(listener -> listener.getListenerType() == ListenerType.TCP_LISTENER)
            .isPresent();
    if (!plain) {
      return Origin.TLS;
    }
    boolean loopback =
        connection.getInetAddress().filter(InetAddress::isLoopbackAddress).isPresent();
    return loopback ? Origin.PLAIN_LOOPBACK : Origin.PLAIN_NETWORK;
  }

  /**
   * Returns the keep-alive interval to validate. The broker caps it for MQTT 5 clients, but not for
   * older clients.
   */
  private static int keepAliveSeconds(ConnectPacket connect) {
    return connect.getMqttVersion() == MqttVersion.V_5
        ? BrokerLimits.KEEP_ALIVE_SECONDS_MAX
        : connect.getKeepAlive();
  }

  static Bytes toBytes(ByteBuffer buffer) {
    byte[] array = new byte[buffer.remaining()];
    buffer.duplicate().get(array);
    return Bytes.adopt(array);
  }

  private static ConnackReasonCode reasonCode(Refusal refusal) {
    return switch (refusal) {
      case CLIENT_ID -> ConnackReasonCode.CLIENT_IDENTIFIER_NOT_VALID;
      case CREDENTIALS -> ConnackReasonCode.BAD_USER_NAME_OR_PASSWORD;
      case RIGHTS -> ConnackReasonCode.NOT_AUTHORIZED;
    };
  }

  private static TopicPermission publishPermission(String topic) {
    return Builders.topicPermission()
        .topicFilter(topic)
        .activity(TopicPermission.MqttActivity.PUBLISH)
        .build();
  }
}
