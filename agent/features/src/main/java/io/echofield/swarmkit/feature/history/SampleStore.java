package io.echofield.swarmkit.feature.history;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** The stored health of one node: its own history, or the copy that another node has. */
public abstract class SampleStore {
  SampleStore() {}

  /**
   * Calls a reader while the files do not change.
   *
   * @throws IOException if the disk does not answer
   */
  abstract <T> T read(Callable<T> reader) throws IOException;

  /** Passes on all samples in the order of time. Only from {@link #read}. */
  abstract void forEach(Consumer<Sample> use) throws IOException;

  /**
   * Returns the longest usual interval between two cycles of one process, given this node's own.
   */
  long pauseMillis(long ownMillis) {
    return ownMillis;
  }
}
