package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * The description at the beginning of a bundle.
 *
 * @param maker the node that created and signed the bundle
 * @param time creation time, by the creator's clock
 * @param entries number of entries
 * @param volume this file's number in a multi-file bundle; 0 in a snapshot
 * @param name the creator's node name, unverified; may be empty
 */
public record BundleManifest(
    Author maker, HybridTime time, long entries, long volume, String name) {
  /** Creates a manifest without the creator's name. */
  public BundleManifest(Author maker, HybridTime time, long entries, long volume) {
    this(maker, time, entries, volume, "");
  }

  /** Creates the manifest of a snapshot. */
  public BundleManifest(Author maker, HybridTime time, long entries) {
    this(maker, time, entries, 0);
  }
}
