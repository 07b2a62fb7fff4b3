package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.SwarmId;

/** The first record of a bundle: its swarm, and who made it when. */
public record BundleHead(SwarmId swarm, BundleManifest manifest) {
  /** Reason to refuse a file that begins with something else. */
  static final String NO_BUNDLE = "it is no bundle";
}
