package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.Optional;

/** The route of packets to a member; {@code link} is empty for this node itself. */
public record PacketRoute(Optional<LinkName> link, boolean metered, boolean slow) {}
