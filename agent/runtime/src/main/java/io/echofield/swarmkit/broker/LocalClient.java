package io.echofield.swarmkit.broker;

import java.util.function.ObjIntConsumer;

/**
 * A part of the agent that has an MQTT connection of its own to the embedded broker.
 *
 * @param connect gets the host and the port once the broker listens
 */
public record LocalClient(BrokerAccess.ToolAccount account, ObjIntConsumer<String> connect) {}
