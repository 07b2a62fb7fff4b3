package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;

/**
 * A decoded frame with a valid MAC.
 *
 * @param sender as the frame names it: only a hint unless the signature is verified, because any
 *     member can forge it
 * @param signature over {@link #signedPart}, or empty
 * @param signedPart the bytes that the signature covers, with domain and swarm ID; empty if
 *     unsigned
 */
public record Frame(Optional<Author> sender, Message message, Bytes signature, Bytes signedPart) {}
