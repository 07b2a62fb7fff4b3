package io.echofield.swarmkit.app.links;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.SensorState;
import io.echofield.swarmkit.check.host.SensorStates;
import io.echofield.swarmkit.check.host.SensorTopic;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.link.mqtt.SideConnection;
import io.echofield.swarmkit.setting.BrokerAddress;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Subscribes to the topics of the {@code mqtt} checks, with one connection for each broker.
 * Thread-safe.
 */
public final class SensorSubscriptions implements AutoCloseable {
  private static final LinkName LOG_NAME = new LinkName("sensors");

  private final MachineBrokers brokers;
  private final SensorStates states;

  @GuardedBy("this")
  private final Map<Optional<BrokerAddress>, BrokerSubscription> subscriptionByBroker =
      new HashMap<>();

  @GuardedBy("this")
  private boolean closed;

  public SensorSubscriptions(MachineBrokers brokers, SensorStates states) {
    this.brokers = brokers;
    this.states = states;
  }

  /** Follows new settings. A connection stays if its topics are the same. */
  public synchronized void update(List<NamedCheck> checks) {
    if (closed) {
      return;
    }
    List<SensorTopic> sources = MqttSensor.sources(checks);
    Map<Optional<BrokerAddress>, Set<SensorTopic>> wanted =
        sources.stream().collect(Collectors.groupingBy(SensorTopic::broker, Collectors.toSet()));
    for (Optional<BrokerAddress> broker : List.copyOf(subscriptionByBroker.keySet())) {
      if (!subscriptionByBroker.get(broker).stateBySource.keySet().equals(wanted.get(broker))) {
        subscriptionByBroker.remove(broker).close();
      }
    }
    states.retain(sources);
    for (Optional<BrokerAddress> broker : wanted.keySet()) {
      if (!subscriptionByBroker.containsKey(broker)) {
        subscriptionByBroker.put(broker, subscribe(broker, wanted.get(broker)));
      }
    }
  }

  private BrokerSubscription subscribe(Optional<BrokerAddress> broker, Set<SensorTopic> sources) {
    BrokerSubscription subscription =
        new BrokerSubscription(
            sources.stream().collect(Collectors.toMap(source -> source, states::of)));
    if (broker.isEmpty() && !brokers.hasEmbedded()) {
      subscription.stateBySource.values().forEach(SensorState::onBrokerMissing);
    } else {
      subscription.onDisconnected(SensorState.NOT_CONNECTED);
      var _ = brokers.clientSettings(broker, LOG_NAME).thenAccept(subscription::connect);
    }
    return subscription;
  }

  @Override
  public synchronized void close() {
    closed = true;
    subscriptionByBroker.values().forEach(BrokerSubscription::close);
    // The node of a command has not subscribed, and must not write.
    if (!subscriptionByBroker.isEmpty()) {
      states.save();
    }
    subscriptionByBroker.clear();
  }

  /** Passes the messages of one broker to its sensors. */
  private static final class BrokerSubscription implements SideConnection.Handler {
    private final Map<SensorTopic, SensorState> stateBySource;

    @GuardedBy("this")
    private Optional<SideConnection> connection = Optional.empty();

    @GuardedBy("this")
    private boolean closed;

    BrokerSubscription(Map<SensorTopic, SensorState> stateBySource) {
      this.stateBySource = stateBySource;
    }

    synchronized void connect(MqttLinkSettings settings) {
      if (!closed) {
        // The ID is random, because two addresses may lead to the same broker.
        SecureRandom random = new SecureRandom();
        String clientId = "echofield-" + HexFormat.of().toHexDigits(random.nextInt());
        connection = Optional.of(SideConnection.start(settings, clientId, this, random));
      }
    }

    synchronized void close() {
      closed = true;
      connection.ifPresent(SideConnection::close);
    }

    @Override
    public List<String> filters() {
      return stateBySource.keySet().stream().map(SensorTopic::topic).distinct().toList();
    }

    @Override
    public void onConnected() {
      stateBySource.values().forEach(SensorState::onConnected);
    }

    @Override
    public void onDisconnected(String reason) {
      stateBySource.values().forEach(state -> state.onDisconnected(reason));
    }

    @Override
    public void onMessage(String topic, Bytes payload) {
      deliver(topic, payload, false);
    }

    @Override
    public void onRetainedMessage(String topic, Bytes payload) {
      deliver(topic, payload, true);
    }

    private void deliver(String topic, Bytes payload, boolean retained) {
      stateBySource.forEach((source, state) -> {
        if (source.topic().equals(topic)) {
          state.onMessage(payload, retained);
        }
      });
    }

    @Override
    public List<SideConnection.Retained> pollOutgoing() {
      return List.of();
    }
  }
}
