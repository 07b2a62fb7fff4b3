package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Set;

/**
 * Remembers recently published payloads, to recognise them when the broker returns them. Another
 * node with the same name may write to the same topics. Any thread.
 */
final class EchoFilter {
  /** Older ones are forgotten; the node recognises its own frames too. */
  static final int PAYLOADS_MAX = 1_024;

  // guarded by this; hash codes: a rare collision costs one frame, which peers resend
  private final Set<Integer> sent = BoundedMap.recent(PAYLOADS_MAX);

  synchronized void sent(Bytes payload) {
    sent.add(payload.hashCode());
  }

  synchronized boolean contains(Bytes payload) {
    return sent.contains(payload.hashCode());
  }
}
