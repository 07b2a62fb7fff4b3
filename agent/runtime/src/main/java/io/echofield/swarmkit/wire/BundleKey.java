package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/**
 * The key with which a bundle is encrypted.
 *
 * @param wrapped copies of the key included in the bundle, each encrypted for one recipient
 */
public record BundleKey(Bytes frameKey, List<Bytes> wrapped) {
  public BundleKey {
    wrapped = List.copyOf(wrapped);
  }

  public static BundleKey of(Bytes frameKey) {
    return new BundleKey(frameKey, List.of());
  }

  /** Omits the key, because the result may be logged. */
  @Override
  public String toString() {
    return "bundle key";
  }
}
