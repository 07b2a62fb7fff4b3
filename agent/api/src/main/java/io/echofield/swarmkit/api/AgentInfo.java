package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Reason;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Information about the agent that the API needs and the core does not have.
 *
 * @param node this node's name
 * @param swarm the swarm's name
 * @param live true if an agent runs with links, checks and tasks; false for a store that a command
 *     opened
 * @param incidents the settings that decide when a missing machine needs attention
 * @param broker describes the embedded broker: {@code "127.0.0.1:1883 running"}; empty if there is
 *     none
 * @param problems supplies this node's problems outside the core, each with a {@code ProblemKind}.
 *     Not called on the driver thread
 */
public record AgentInfo(
    NodeId node,
    String swarm,
    Path dataDir,
    boolean live,
    IncidentSettings incidents,
    Supplier<String> broker,
    Supplier<List<Reason>> problems,
    DataUseSource dataUse) {}
