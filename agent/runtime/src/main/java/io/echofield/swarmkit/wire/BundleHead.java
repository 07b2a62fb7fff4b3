package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import java.util.List;
import java.util.Optional;

/**
 * The first record of a bundle, which identifies its swarm, creator and creation time.
 *
 * @param keyId ID of the bundle's encryption key; empty if it is not encrypted
 * @param wrappedKeys as in {@link BundleKey}
 */
public record BundleHead(
    SwarmId swarm, BundleManifest manifest, Optional<Bytes> keyId, List<Bytes> wrappedKeys) {
  /** The error for a file that does not start like a bundle. */
  static final String NOT_A_BUNDLE = "it is not a bundle";
}
