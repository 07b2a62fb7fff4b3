package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.sim.Scenario;
import io.echofield.swarmkit.tools.sim.Schedule;
import picocli.CommandLine.Option;

/** The options for the size of random schedules. */
final class SimSizes {
  private static final int NODES_MIN = 2;
  private static final int NODES_MAX = 32_000;

  @Option(
      names = "--nodes",
      paramLabel = "N|A..B",
      description =
          "number of nodes in a schedule (default: 3..15), in cells (default: 1000),"
              + " or that run during removals (default: 10)")
  private String nodes;

  @Option(
      names = "--ops",
      paramLabel = "N",
      description = "number of events in a schedule (default: " + Schedule.OPERATIONS + ")")
  private Integer operations;

  /**
   * Checks the options.
   *
   * @throws Failure if no schedule can have these sizes
   */
  void check() {
    if (operations != null && operations < 1) {
      throw usage("--ops must be at least 1");
    }
    nodes();
  }

  boolean hasNodes() {
    return nodes != null;
  }

  boolean hasOperations() {
    return operations != null;
  }

  /** Returns the schedule of a seed with these sizes. */
  Scenario schedule(long seed) {
    return Schedule.of(seed, nodes(), operations == null ? Schedule.OPERATIONS : operations);
  }

  /** Returns the number of nodes from {@code --nodes}, or the default. */
  Schedule.Nodes nodes() {
    if (nodes == null) {
      return Schedule.Nodes.DEFAULT;
    }
    NumberRange span = NumberRange.of("--nodes", nodes, "see echofield sim run --help");
    if (span.first() < NODES_MIN || span.last() > NODES_MAX) {
      throw usage("--nodes must be between " + NODES_MIN + " and " + NODES_MAX);
    }
    return new Schedule.Nodes((int) span.first(), (int) span.last());
  }

  /** Returns the options as typed. */
  String flags() {
    return (nodes == null ? "" : " --nodes " + nodes)
        + (operations == null ? "" : " --ops " + operations);
  }

  private static Failure usage(String message) {
    return new Failure(Exit.USAGE, message, "see echofield sim run --help");
  }
}
