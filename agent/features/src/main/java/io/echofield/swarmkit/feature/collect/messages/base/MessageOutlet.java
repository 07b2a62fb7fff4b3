package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.link.mqtt.OrderedPublisher;
import java.io.IOException;
import java.util.List;

/** The broker on which the base publishes collected messages. */
public interface MessageOutlet {
  /** Whether the base has such a broker, reachable or not. */
  boolean isConfigured();

  /** Whether the broker is expected soon, so that its absence is no problem yet. */
  boolean isStarting();

  /** Throws with the reason unless the broker is connected. */
  void requireConnection() throws IOException;

  /** Publishes messages in order, and waits for the broker's answers. */
  OrderedPublisher.Progress publish(List<BrokerMessage> messages) throws IOException;

  /** Ends the connection. */
  void close();
}
