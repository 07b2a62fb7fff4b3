package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Set;

/**
 * Remembers recently published payloads, to recognise them when the broker returns them. Another
 * node with the same name may write to the same topics. Thread-safe.
 */
final class EchoFilter {
  /**
   * Number of recent payloads to remember. Forgetting older ones is safe, because the node also
   * recognises its own frames.
   */
  static final int PAYLOADS_MAX = 1_024;

  // Guarded by this. Holds only hash codes: a rare collision drops one frame, which peers resend.
  @GuardedBy("this")
  private final Set<Integer> sentHashes = BoundedMap.recentSet(PAYLOADS_MAX);

  synchronized void add(Bytes payload) {
    sentHashes.add(payload.hashCode());
  }

  synchronized boolean contains(Bytes payload) {
    return sentHashes.contains(payload.hashCode());
  }
}
