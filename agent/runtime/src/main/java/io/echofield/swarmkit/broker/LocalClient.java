package io.echofield.swarmkit.broker;

import java.util.function.ObjIntConsumer;

/**
 * A part of the agent that has an MQTT connection of its own to the embedded broker.
 *
 * @param connect called with the host and the port once the broker is listening
 */
public record LocalClient(BrokerAccess.ToolAccount account, ObjIntConsumer<String> connect) {}
