package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectOptions;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Account;
import java.util.Optional;

/** The client ID and account of an auxiliary MQTT connection, which has no last will. */
final class ClientIdentity implements ConnectNegotiator.Client {
  private final MqttLinkSettings settings;
  private final String clientId;
  private final BrokerConnection.SessionMode session;

  ClientIdentity(MqttLinkSettings settings, String clientId) {
    this(settings, clientId, BrokerConnection.SessionMode.CLEAN);
  }

  ClientIdentity(MqttLinkSettings settings, String clientId, BrokerConnection.SessionMode session) {
    this.session = session;
    this.settings = settings;
    this.clientId = clientId;
  }

  @Override
  public ConnectOptions connectOptions(DisabledFeatures disabledFeatures, boolean slowLine) {
    return new ConnectOptions(
        clientId,
        settings.account().map(Account::userName),
        settings.account().map(account -> account.password().get()),
        (int) (settings.times().keepAliveMillis() / 1_000),
        false,
        Optional.empty(),
        session);
  }

  @Override
  public MqttFault.Parties parties(String address) {
    Optional<String> user = settings.account().map(Account::userName);
    return new MqttFault.Parties(
        address,
        clientId,
        user.orElse("a client without a user name"),
        user.isPresent() ? MqttFault.Login.USER : MqttFault.Login.ANONYMOUS,
        settings.broker().tls().map(tls -> tls::lastClientState));
  }
}
