package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.RandomWrites;
import io.echofield.swarmkit.lab.StoreModel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates numbered batches from a seed, and the model after each of them.
 *
 * <p>The n-th batch writes n as its session number, so a later open shows how many batches are
 * stored, and the seed determines their content. The sizes vary like commits of a driver. Not
 * thread-safe.
 */
final class SeededBatches {
  /** Upper bounds on the number of core steps per commit; each batch picks one at random. */
  private static final int[] TURNS_MAX = {1, 4, 4, 12, 40};

  private final RandomWrites source;
  private final SplittableRandom sizes;
  private final List<List<Write>> generatedBatches = new ArrayList<>();
  private StoreModel model = new StoreModel();
  private long appliedBatches;

  SeededBatches(long seed) {
    this.source = new RandomWrites(seed, TestStore.CODEC);
    this.sizes = new SplittableRandom(seed);
  }

  /** Returns the batch with this number, from 1. */
  List<Write> batch(long number) {
    while (generatedBatches.size() < number) {
      List<Write> writes =
          new ArrayList<>(source.batch(TURNS_MAX[sizes.nextInt(TURNS_MAX.length)]));
      writes.add(new Write.Counter(Write.Counter.Name.SESSION, generatedBatches.size() + 1L));
      generatedBatches.add(writes);
    }
    return generatedBatches.get((int) number - 1);
  }

  /** Returns the expected content after this many batches; valid until the next call. */
  StoreModel model(long batches) {
    if (batches < appliedBatches) {
      model = new StoreModel();
      appliedBatches = 0;
    }
    while (appliedBatches < batches) {
      appliedBatches++;
      model.apply(batch(appliedBatches));
    }
    return model;
  }

  /** The source of the batches, for queries about their content. */
  RandomWrites source() {
    return source;
  }

  /** Returns the number of batches in a store. */
  static long batchesIn(Restored restored) {
    return restored.counter(Write.Counter.Name.SESSION);
  }
}
