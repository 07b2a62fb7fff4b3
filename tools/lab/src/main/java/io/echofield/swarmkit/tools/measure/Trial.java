package io.echofield.swarmkit.tools.measure;

import java.nio.file.Path;
import java.util.List;

/**
 * The work that one side (EchoField or a baseline) does in each round of a benchmark.
 *
 * @param workload the name of the workload; only trials of the same workload are compared
 * @param side {@link #OURS} or the name of a baseline
 */
public record Trial(String workload, String side, Work work) {
  /** The name under which EchoField appears in benchmark results. */
  public static final String OURS = "echofield";

  /** Does the work once and returns the measurements. */
  public interface Work {
    /**
     * Runs in its own empty folder, which is deleted afterwards.
     *
     * @throws Exception if something failed; a slow result is not a failure
     */
    List<Measurement> run(Path folder) throws Exception;
  }

  @Override
  public String toString() {
    return workload + ", " + side;
  }
}
