package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;

/**
 * An author's signature over the prefix of its log that ends at {@code seq}.
 *
 * @param chain the hash chain value at {@code seq}, 16 bytes
 * @param signature the Ed25519 signature, 64 bytes
 * @param publicKey 32 bytes, or empty if a roster has it
 */
public record HeadSig(LogId log, long seq, Bytes chain, Bytes signature, Bytes publicKey) {}
