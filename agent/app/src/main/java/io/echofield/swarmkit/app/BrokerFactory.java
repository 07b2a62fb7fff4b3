package io.echofield.swarmkit.app;

import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.LocalBroker;

/**
 * Creates the node's embedded broker. The {@code agent} module has no implementation; a program
 * that includes a broker supplies one.
 */
public interface BrokerFactory {
  LocalBroker create(BrokerSettings settings);
}
