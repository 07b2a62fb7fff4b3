package io.echofield.swarmkit.tools.measure;

import java.nio.file.Path;
import java.util.List;

/** One comparison: the workload, the baselines and the targets. Stateless. */
public interface Benchmark {
  /** The name on the command line: lower-case letters, digits and dashes. */
  String name();

  /** The workload, the metric and the baselines, in one sentence. */
  String description();

  /** The parameters that users can choose, with distinct names. */
  List<BenchParameter> parameters();

  /**
   * Prepares everything that is not measured: load, baselines, helpers.
   *
   * @param folder an empty folder on the measured file system, deleted after the last round
   * @throws Exception if the benchmark cannot run here; the message says why and what to do
   */
  Plan prepare(Values values, Path folder) throws Exception;
}
