package io.echofield.swarmkit.broker.embed;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.MapMaker;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.persistence.payload.PublishPayloadPersistence;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps queued QoS 0 payloads in RAM; nodes subscribe at that QoS. The broker would write each to
 * disk, although it discards these queues when it stops. Thread-safe.
 *
 * <p>A payload may be referenced both in memory and in the store. In-memory references are always
 * released first, so the store keeps the payload as long as a persistent queue needs it.
 */
final class QueuedPayloads implements PublishPayloadPersistence {
  /** Maximum total size of the payloads in RAM. Further ones go to the store. */
  static final int BYTES_MAX = 2 << 20;

  private final PublishPayloadPersistence store;
  private final HeapLimit heap;

  /** Large stored payloads that are still in RAM, so that their subscribers share one copy. */
  private final Map<Long, byte[]> loadedById = new MapMaker().weakValues().makeMap();

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private final Map<Long, byte[]> payloadById = new HashMap<>();

  private final Multiset<Long> references = HashMultiset.create();

  @GuardedBy("this")
  private int totalBytes;

  // The large payloads that this process has queued on disk.
  @GuardedBy("this")
  private final Map<Long, Integer> largeBytesById = new HashMap<>();

  @GuardedBy("this")
  private final Multiset<Long> largeReferences = HashMultiset.create();

  @GuardedBy("this")
  private long largeBytes;

  QueuedPayloads(PublishPayloadPersistence store, HeapLimit heap) {
    this.heap = heap;
    this.store = store;
  }

  @Override
  public void add(byte[] payload, long id) {
    // Only the calling method's name reveals the QoS. If a later HiveMQ renames it, all payloads go
    // to the store.
    String caller =
        StackWalker.getInstance().walk(calls -> calls.skip(1).findFirst()).get().getMethodName();
    if (!caller.equals("addQos0Publish") || !tryKeepInMemory(payload, id)) {
      countStored(id, payload.length);
      store.add(payload, id);
    }
  }

  @Override
  public byte[] get(long id) {
    byte[] payload;
    synchronized (this) {
      payload = payloadById.get(id);
    }
    return payload == null ? load(id) : payload;
  }

  private byte[] load(long id) {
    heap.makeRoom();
    byte[] payload = store.get(id);
    return payload == null || payload.length <= BrokerLimits.PACKET_BYTES_MAX
        ? payload
        : loadedById.merge(id, payload, (first, second) -> first);
  }

  @Override
  public void decrementReferenceCounter(long id) {
    if (!release(id)) {
      forgetStored(id);
      store.decrementReferenceCounter(id);
    }
  }

  @Override
  public void incrementReferenceCounterOnBootstrap(long id) {
    store.incrementReferenceCounterOnBootstrap(id);
  }

  @Override
  public void init() {
    store.init();
  }

  @Override
  public void closeDB() {
    store.closeDB();
  }

  /** Returns the total size of the large payloads that this process has queued on disk. */
  synchronized long largeBytes() {
    return largeBytes;
  }

  private synchronized void countStored(long id, int bytes) {
    if (bytes > BrokerLimits.PACKET_BYTES_MAX && largeReferences.add(id, 1) == 0) {
      largeBytesById.put(id, bytes);
      largeBytes += bytes;
    }
  }

  private synchronized void forgetStored(long id) {
    if (largeReferences.remove(id, 1) == 1) {
      largeBytes -= largeBytesById.remove(id);
    }
  }

  private synchronized boolean tryKeepInMemory(byte[] payload, long id) {
    if (!references.contains(id)) {
      if (totalBytes + payload.length > BYTES_MAX) {
        return false;
      }
      payloadById.put(id, payload);
      totalBytes += payload.length;
    }
    return references.add(id);
  }

  private synchronized boolean release(long id) {
    int before = references.remove(id, 1);
    if (before == 1) {
      totalBytes -= payloadById.remove(id).length;
    }
    return before > 0;
  }
}
