package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;

/**
 * The mDNS advertisement of this node's broker.
 *
 * @param claim proves to members that the broker belongs to the swarm; empty for an anonymous
 *     advertisement
 */
public record MdnsAdvertisement(NodeId node, int port, Optional<TxtRecord> claim) {}
