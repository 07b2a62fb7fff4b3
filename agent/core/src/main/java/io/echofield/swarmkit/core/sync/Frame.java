package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;

/**
 * A decoded frame with a valid MAC.
 *
 * @param sender the sender named in the frame: only a hint unless the signature is verified,
 *     because any member can forge it
 * @param signature the signature over {@link #signedPart}; empty if unsigned
 * @param signedPart the bytes that the signature covers, with domain and swarm ID; empty if
 *     unsigned
 */
public record Frame(Optional<Author> sender, Message message, Bytes signature, Bytes signedPart) {}
