package io.echofield.swarmkit.wire;

import java.util.function.Supplier;

/** Supplies the keys for frames, which may change at any time. Thread-safe. */
@FunctionalInterface
public interface FrameKeySource extends Supplier<FrameKeys> {
  /**
   * Called when a frame with one of {@link FrameKeys#accepted} arrives: other members already use
   * that key.
   */
  default void onAcceptedKeyUsed() {}

  /** Called when a valid encrypted frame arrives, although this node does not encrypt yet. */
  default void onEncryptedFrame() {}
}
