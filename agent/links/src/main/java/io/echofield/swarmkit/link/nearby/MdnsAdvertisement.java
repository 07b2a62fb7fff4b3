package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;

/**
 * This node's own broker, as others find it on the local network.
 *
 * @param claim shows other members that it belongs to the swarm; if it is empty, the advertisement
 *     does not say whose broker it is
 */
public record MdnsAdvertisement(NodeId node, int port, Optional<TxtRecord> claim) {}
