package io.echofield.swarmkit.tools.demo;

/**
 * Options of a demo.
 *
 * @param nodes the number of nodes, 2 to {@value #NODES_MAX}; each is a process
 * @param brokerPerNode whether each node runs a broker; otherwise only the first and the last one
 *     do
 * @param cutMillis length of the partition
 * @param stallMillisMax maximum time without progress, as measured by {@link StepTimeout}; 0 for no
 *     limit
 * @param exitsWhenConverged whether the demo ends after convergence; otherwise it continues until
 *     it is interrupted
 */
public record DemoOptions(
    int nodes,
    boolean brokerPerNode,
    long cutMillis,
    long stallMillisMax,
    boolean exitsWhenConverged) {
  /** Maximum number of nodes. Each node is a JVM of about 80 MB. */
  public static final int NODES_MAX = 9;

  public DemoOptions {
    if (nodes < 2 || nodes > NODES_MAX) {
      throw new IllegalArgumentException("nodes must be 2 to " + NODES_MAX + " but was " + nodes);
    }
  }
}
