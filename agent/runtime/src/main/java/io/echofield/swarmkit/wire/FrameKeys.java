package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/**
 * A snapshot of the frame keys, 32 bytes each.
 *
 * @param current key for writing and reading frames
 * @param accepted further keys for reading frames
 * @param earlier previous keys, used only to tell outdated frames from those of another swarm
 * @param encrypted whether frames are written encrypted, and plain ones are refused
 */
public record FrameKeys(
    Bytes current, List<Bytes> accepted, List<Bytes> earlier, boolean encrypted) {
  public FrameKeys {
    accepted = List.copyOf(accepted);
    earlier = List.copyOf(earlier);
  }

  /** Creates the keys of a swarm that does not encrypt. */
  public FrameKeys(Bytes current, List<Bytes> accepted, List<Bytes> earlier) {
    this(current, accepted, earlier, false);
  }

  /**
   * Returns the newest key, which no removed member has. During a key rotation it is not the
   * current key yet.
   */
  Bytes newest() {
    return accepted.isEmpty() ? current : accepted.getLast();
  }

  /** Returns the same keys, with encryption. */
  public FrameKeys withEncryption() {
    return new FrameKeys(current, accepted, earlier, true);
  }

  /** Creates the keys of a swarm whose key never changes. */
  public static FrameKeys of(Bytes key) {
    return new FrameKeys(key, List.of(), List.of());
  }

  /** Omits the keys, because the result may be logged. */
  @Override
  public String toString() {
    return "frame keys";
  }
}
