package io.echofield.swarmkit.store;

/**
 * Receives the progress of long work on a store. Called often, from the thread that does the work.
 */
public interface Progress {
  Progress NONE = (step, done, total) -> {};

  /**
   * Reports how much of a step is done.
   *
   * @param step a description of the step, such as {@code "checking entries"}
   * @param total at least {@code done}; 0 if unknown
   */
  void report(String step, long done, long total);
}
