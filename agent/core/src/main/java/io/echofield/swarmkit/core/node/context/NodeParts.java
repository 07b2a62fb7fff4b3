package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.sync.FrameCodec;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The core's dependencies: codecs, keys, the store's reader, the gate and random numbers.
 *
 * @param authorityKey 32 bytes; empty in an open swarm
 * @param random salts, epochs and jitter; seeded in tests and in the simulator, the system's secure
 *     source in an agent
 * @param profile supplies the node's current profile; empty if the configured profile never changes
 */
public record NodeParts(
    SwarmHash hash,
    EntryCodec entryCodec,
    FrameCodec frameCodec,
    Signer signer,
    Verifier verifier,
    Optional<Bytes> authorityKey,
    LedgerReader reader,
    ExecutionGate gate,
    RandomGenerator random,
    Optional<Supplier<NodeProfile>> profile) {}
