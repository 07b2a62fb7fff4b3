package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/**
 * The keys for the MAC of frames at one moment; 32 bytes each.
 *
 * @param current key for writing and reading frames
 * @param accepted further keys for reading frames
 * @param earlier keys whose frames are refused as outdated, not as foreign
 */
public record FrameKeys(Bytes current, List<Bytes> accepted, List<Bytes> earlier) {
  public FrameKeys {
    accepted = List.copyOf(accepted);
    earlier = List.copyOf(earlier);
  }

  /** Creates the keys of a swarm whose key never changes. */
  public static FrameKeys of(Bytes key) {
    return new FrameKeys(key, List.of(), List.of());
  }

  /** Omits the keys: this text may end in a log. */
  @Override
  public String toString() {
    return "frame keys";
  }
}
