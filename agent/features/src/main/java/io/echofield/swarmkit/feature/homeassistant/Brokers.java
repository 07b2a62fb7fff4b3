package io.echofield.swarmkit.feature.homeassistant;

import io.echofield.swarmkit.broker.LocalClient;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import java.util.List;
import java.util.Optional;

/** Port: the brokers at which Home Assistant may listen. */
public interface Brokers {
  /**
   * A configured broker that is not the swarm's.
   *
   * @param clientId of the node's link to it, if the configuration gives one
   * @param topicRoot of the swarm there, with the link's prefix
   */
  record External(MqttLinkSettings settings, Optional<String> clientId, String topicRoot) {}

  /** Returns those that are neither metered nor a way to a radio. */
  List<External> external();

  /** Lets a client into the node's own broker, if it has one. Only while features start. */
  void admit(LocalClient client);
}
