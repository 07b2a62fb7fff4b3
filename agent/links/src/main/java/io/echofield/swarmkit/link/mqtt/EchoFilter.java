package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Remembers recently published payloads, to recognise them when the broker returns them. Another
 * node with the same name may write to the same topics. Any thread.
 */
final class EchoFilter {
  /** Older ones are forgotten; the node recognises its own frames too. */
  static final int PAYLOADS_MAX = 1_024;

  // guarded by this; hash codes: a rare collision costs one frame, which peers resend
  private final Set<Integer> sent = new LinkedHashSet<>();

  synchronized void sent(Bytes payload) {
    sent.remove(payload.hashCode());
    sent.add(payload.hashCode());
    if (sent.size() > PAYLOADS_MAX) {
      sent.remove(sent.iterator().next());
    }
  }

  synchronized boolean contains(Bytes payload) {
    return sent.contains(payload.hashCode());
  }
}
