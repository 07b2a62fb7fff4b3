package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.LocalClient;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.setting.BrokerAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Provides the agent's logins to its embedded broker and to other brokers on the machine. */
public final class NodeBrokers implements MachineBrokers {
  private final Settings settings;
  private final BrokerSlot slot;
  private final CompletableFuture<HostPort> embedded = new CompletableFuture<>();

  public NodeBrokers(Settings settings, BrokerSlot slot) {
    this.settings = settings;
    this.slot = slot;
  }

  /**
   * Returns the agent's account on its embedded broker. The rights are fixed, because the broker
   * deletes an account's sessions when they change.
   */
  public LocalClient embeddedClient() {
    byte[] hash =
        SwarmHash.sha256().digest(slot.agentPassword().getBytes(StandardCharsets.US_ASCII));
    return new LocalClient(
        new BrokerAccess.ToolAccount(
            BrokerAccess.AGENT_ACCOUNT,
            Bytes.copyOf(hash),
            List.of("#"),
            List.of(COLLECTED_ROOT + "/#")),
        (host, port) -> embedded.complete(new HostPort(host, port)));
  }

  @Override
  public boolean hasEmbedded() {
    return settings.broker().enabled();
  }

  @Override
  public CompletableFuture<MqttLinkSettings> clientSettings(
      Optional<BrokerAddress> broker, LinkName name) {
    if (broker.isPresent()) {
      return CompletableFuture.completedFuture(external(broker.get(), name));
    }
    String password = slot.agentPassword();
    return embedded.thenApply(address ->
        MqttLinkSettings.of(name, address.host(), address.port(), settings.topicRoot())
            .withUser(BrokerAccess.AGENT_ACCOUNT, password::toCharArray));
  }

  @Override
  public Optional<MissedMessages> takeMissed(String clientId) {
    return slot.takeMissed(clientId);
  }

  @Override
  public long beginLeave(String clientId) {
    return slot.beginLeave(clientId);
  }

  @Override
  public List<String> ownTopicPrefixes() {
    return Stream.concat(
            Stream.of(""),
            mqttLinks().map(link -> link.topicPrefix().isEmpty() ? "" : link.topicPrefix() + "/"))
        .distinct()
        .flatMap(
            prefix -> Stream.of(prefix + settings.topicRoot() + "/", prefix + COLLECTED_ROOT + "/"))
        .toList();
  }

  @Override
  public Optional<MqttLinkSettings> linkSettings(LinkName name) {
    return mqttLinks()
        .filter(link -> link.name().equals(name) && !link.swarm() && link.radio().isEmpty())
        .findFirst()
        .map(link -> LinkModule.externalClientSettings(link, settings));
  }

  private Stream<MqttLinkSetting> mqttLinks() {
    return settings.links().stream()
        .filter(MqttLinkSetting.class::isInstance)
        .map(MqttLinkSetting.class::cast);
  }

  private MqttLinkSettings external(BrokerAddress broker, LinkName name) {
    MqttLinkSettings plain =
        MqttLinkSettings.of(name, broker.host(), broker.port(), settings.topicRoot());
    Optional<Tls> tls =
        broker.tls()
            ? Optional.of(broker.caFile().map(Tls::authorities).orElseGet(Tls::system))
            : Optional.empty();
    MqttLinkSettings anonymous =
        plain.with(new MqttLinkSettings.Broker(plain.broker().addresses(), Optional.empty(), tls));
    return broker
        .userName()
        .map(user -> anonymous.withUser(user, () -> LinkModule.password(broker.passwordFile())))
        .orElse(anonymous);
  }
}
