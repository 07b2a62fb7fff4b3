package io.echofield.swarmkit.broker.embed;

import com.google.common.collect.TreeMultiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Delivers fewer messages at a time while many large ones are queued on disk. HiveMQ would load 5
 * MiB for each subscriber, and only the number of messages can be set. Thread-safe.
 */
final class DeliveryWindow {
  /** Size of a subscriber's batch, unless a single message is larger. */
  private static final int BATCH_BYTES = 1 << 20;

  /** Size up to which payloads are not counted, because a full window of them fits a batch. */
  static final int UNCOUNTED_BYTES_MAX = BATCH_BYTES / BrokerTuning.IN_FLIGHT_MESSAGES_MAX;

  /** Total size of queued payloads that may be in RAM together, and so needs no smaller window. */
  private static final int HARMLESS_BYTES_MAX = 2 << 20;

  private final IntConsumer onChange;

  @GuardedBy("this")
  private final Map<Long, Payload> payloadById = new HashMap<>();

  @GuardedBy("this")
  private final TreeMultiset<Integer> sizes = TreeMultiset.create();

  @GuardedBy("this")
  private long queuedBytes;

  @GuardedBy("this")
  private IntSummaryStatistics inherited = new IntSummaryStatistics();

  private record Payload(int bytes, int queueCount) {}

  /**
   * @param onChange receives the window, in messages
   */
  DeliveryWindow(IntConsumer onChange) {
    this.onChange = onChange;
  }

  /** Sets the sizes of the payloads that an earlier process may have queued. */
  synchronized void inherit(IntSummaryStatistics stored) {
    inherited = stored;
    update();
  }

  synchronized boolean hasInheritedLargePayloads() {
    return inherited.getMax() > BrokerLimits.SMALL_BYTES_MAX;
  }

  /** Called for each queue that receives a payload. */
  synchronized void onQueued(long id, int bytes) {
    if (bytes <= UNCOUNTED_BYTES_MAX) {
      return;
    }
    Payload known = payloadById.get(id);
    payloadById.put(id, new Payload(bytes, known == null ? 1 : known.queueCount() + 1));
    if (known == null) {
      sizes.add(bytes);
      queuedBytes += bytes;
      update();
    }
  }

  synchronized void onDequeued(long id) {
    Payload known = payloadById.remove(id);
    if (known != null && known.queueCount() > 1) {
      payloadById.put(id, new Payload(known.bytes(), known.queueCount() - 1));
    } else if (known != null) {
      sizes.remove(known.bytes());
      queuedBytes -= known.bytes();
      update();
    }
  }

  /** Returns the total size of the counted payloads that this process has queued. */
  synchronized long queuedBytes() {
    return queuedBytes;
  }

  @GuardedBy("this")
  private void update() {
    int largest =
        Math.max(inherited.getMax(), sizes.isEmpty() ? 1 : sizes.lastEntry().getElement());
    onChange.accept(
        queuedBytes + inherited.getSum() <= HARMLESS_BYTES_MAX
            ? BrokerTuning.IN_FLIGHT_MESSAGES_MAX
            : Math.max(1, BATCH_BYTES / largest));
  }
}
