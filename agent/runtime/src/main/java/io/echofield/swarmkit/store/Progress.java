package io.echofield.swarmkit.store;

/**
 * Receives the progress of long work on a store. Called often, from the thread that does the work.
 */
public interface Progress {
  Progress NONE = (doing, done, total) -> {};

  /**
   * Reports how much of a step is done.
   *
   * @param doing a description of the step, such as {@code "checking entries"}
   * @param total at least {@code done}; 0 if unknown
   */
  void at(String doing, long done, long total);
}
