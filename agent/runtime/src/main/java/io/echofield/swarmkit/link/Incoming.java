package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import java.util.Optional;

/**
 * A payload that a link received.
 *
 * @param writer the sender according to the topic or file name, if any; not verified
 * @param retained whether the transport stored the payload, so it may be stale
 */
public record Incoming(Channel channel, Optional<NodeId> writer, boolean retained, Bytes payload) {}
