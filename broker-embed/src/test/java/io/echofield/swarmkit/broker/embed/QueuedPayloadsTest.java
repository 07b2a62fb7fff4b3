package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.hivemq.persistence.payload.PublishPayloadPersistence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueuedPayloadsTest {
  private final Store store = new Store();
  private final QueuedPayloads payloads = new QueuedPayloads(store, new HeapLimit(List.of()));

  private record Waiting(long id, boolean isDurable) {}

  @Test
  void onlyWhatExceedsTheBoundIsStoredAndDeliveryMakesRoom() {
    addQos0Publish(new byte[QueuedPayloads.BYTES_MAX], 1);
    addQos0Publish(new byte[QueuedPayloads.BYTES_MAX], 1);
    addQos0Publish(new byte[1], 2);
    payloads.decrementReferenceCounter(1);
    addQos0Publish(new byte[1], 3);
    payloads.decrementReferenceCounter(1);
    addQos0Publish(new byte[1], 4);
    assertThat(store.references).containsExactlyInAnyOrder(2L, 3L);
    assertThat(payloads.get(1)).isNull();
  }

  @Test
  void aLargePayloadOnDiskCountsOnceUntilItsLastQueueReleasesIt() {
    payloads.add(new byte[100_000], 1);
    payloads.add(new byte[100_000], 1);
    payloads.add(new byte[BrokerLimits.PACKET_BYTES_MAX], 2);
    payloads.decrementReferenceCounter(1);
    assertThat(payloads.largeBytes()).isEqualTo(100_000);
    payloads.decrementReferenceCounter(1);
    assertThat(payloads.largeBytes()).isZero();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2, 3})
  void inAnyOrderTheStoreHasWhatDurableQueuesNeedAndNothingRemains(int seed) {
    Random random = new Random(seed);
    List<Waiting> waiting = new ArrayList<>();
    for (int step = 0; step < 2_000 || !waiting.isEmpty(); step++) {
      if (step < 2_000 && (waiting.isEmpty() || random.nextBoolean())) {
        Waiting next = new Waiting(random.nextInt(8), random.nextInt(4) == 0);
        byte[] payload = new byte[size(next.id())];
        if (next.isDurable()) {
          payloads.add(payload, next.id());
        } else {
          addQos0Publish(payload, next.id());
        }
        waiting.add(next);
      } else {
        payloads.decrementReferenceCounter(waiting.remove(random.nextInt(waiting.size())).id());
      }
      for (Waiting one : waiting) {
        assertThat((one.isDurable() ? store : payloads).get(one.id())).hasSize(size(one.id()));
      }
    }
    for (long id = 0; id < 8; id++) {
      assertThat(payloads.get(id)).isNull();
    }
    assertThat(payloads.largeBytes()).isZero();
  }

  private static int size(long id) {
    return (int) id * QueuedPayloads.BYTES_MAX / 16;
  }

  /** Has the name of the broker's method. {@code StoredMessagesIT} checks that it is right. */
  private void addQos0Publish(byte[] payload, long id) {
    payloads.add(payload, id);
  }

  private static final class Store implements PublishPayloadPersistence {
    private final Map<Long, byte[]> stored = new HashMap<>();
    private final Multiset<Long> references = HashMultiset.create();

    @Override
    public void add(byte[] payload, long id) {
      stored.put(id, payload);
      references.add(id);
    }

    @Override
    public byte[] get(long id) {
      return references.contains(id) ? stored.get(id) : null;
    }

    @Override
    public void decrementReferenceCounter(long id) {
      assertThat(references.remove(id)).isTrue();
    }

    @Override
    public void incrementReferenceCounterOnBootstrap(long id) {
      references.add(id);
    }

    @Override
    public void init() {
      // Nothing to open.
    }

    @Override
    public void closeDB() {
      // Nothing to close.
    }
  }
}
