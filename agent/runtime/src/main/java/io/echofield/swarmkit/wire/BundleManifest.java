package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * The description at the beginning of a bundle.
 *
 * @param maker the node whose signature ends it
 * @param time when it was made, by its maker's clock
 * @param entries number of entries
 * @param volume its number among the files that were written together; 0 in a snapshot
 * @param name of the maker, unverified; may be empty
 */
public record BundleManifest(
    Author maker, HybridTime time, long entries, long volume, String name) {
  /** Creates the manifest of a maker without a name. */
  public BundleManifest(Author maker, HybridTime time, long entries, long volume) {
    this(maker, time, entries, volume, "");
  }

  /** Creates the manifest of a snapshot. */
  public BundleManifest(Author maker, HybridTime time, long entries) {
    this(maker, time, entries, 0);
  }
}
