package io.echofield.swarmkit.feature.history;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** The stored health of one node: its own history, or the copy that another node has. */
public abstract class SampleStore {
  SampleStore() {}

  /**
   * Runs the reader, preventing changes to the files in the meantime.
   *
   * @throws IOException if reading fails or times out
   */
  abstract <T> T read(Callable<T> reader) throws IOException;

  /** Visits all samples in time order. Call only from {@link #read}. */
  abstract void forEach(Consumer<Sample> consumer) throws IOException;

  /** Like {@link #forEach}, but may skip samples that end before the given time. */
  abstract void forEachSince(long sinceMillis, Consumer<Sample> consumer) throws IOException;

  /**
   * Returns the longest expected interval between two cycles of one process, given the value for
   * the local node.
   */
  long maxCycleGapMillis(long ownMillis) {
    return ownMillis;
  }
}
