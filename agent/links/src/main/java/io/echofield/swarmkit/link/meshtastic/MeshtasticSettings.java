package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.RadioAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * The configuration of a Meshtastic link.
 *
 * @param channel the name of an existing radio channel; if empty, the link adds its own
 * @param airtimePercent this node's share of the channel; if empty, it is derived from the radio's
 *     region
 * @param openSwarm whether everyone who knows the swarm's name has its keys
 * @param key supplies the 32-byte key of the link's own channel, which changes with the swarm key;
 *     must be thread-safe
 */
public record MeshtasticSettings(
    LinkName name,
    RadioAddress address,
    Optional<String> channel,
    int frameBytes,
    OptionalInt airtimePercent,
    boolean openSwarm,
    Supplier<Bytes> key) {}
