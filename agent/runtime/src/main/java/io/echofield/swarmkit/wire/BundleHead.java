package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import java.util.List;
import java.util.Optional;

/**
 * The first record of a bundle: its swarm, and who made it when.
 *
 * @param keyId of its key; empty if it is not encrypted
 * @param wrappedKeys as in {@link BundleKey}
 */
public record BundleHead(
    SwarmId swarm, BundleManifest manifest, Optional<Bytes> keyId, List<Bytes> wrappedKeys) {
  /** Reason to refuse a file that begins with something else. */
  static final String NO_BUNDLE = "it is not a bundle";
}
