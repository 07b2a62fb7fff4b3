package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.RadioAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * What a link needs to know of its radio.
 *
 * @param channel a channel of the radio; empty: the link adds its own
 * @param airtimePercent this node's share of the channel; empty: by the radio's region
 * @param openSwarm whether everyone who knows the swarm's name has its keys
 * @param key of the link's own channel, 32 bytes; it changes with the swarm's. Any thread
 */
public record MeshtasticSettings(
    LinkName name,
    RadioAddress address,
    Optional<String> channel,
    int frameBytes,
    OptionalInt airtimePercent,
    boolean openSwarm,
    Supplier<Bytes> key) {}
