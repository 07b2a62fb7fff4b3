package io.echofield.swarmkit.feature.carry.van;

import java.util.Optional;

/**
 * How much a machine carries for others.
 *
 * @param bytes empty for the default, which depends on the disk
 */
public record CarryLimit(Optional<Long> bytes) {
  private static final long DEFAULT_BYTES_MAX = 2_000_000_000;

  /** Returns the limit on a disk that would have this much free space without parcels. */
  public long bytesFor(long freeBytes) {
    return bytes.orElse(Math.min(DEFAULT_BYTES_MAX, freeBytes / 10));
  }
}
