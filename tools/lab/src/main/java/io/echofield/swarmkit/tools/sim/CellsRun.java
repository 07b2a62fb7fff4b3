package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.show.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Simulates very many nodes in cells that gateways join, and measures how long a new task takes to
 * reach all of them and what it costs.
 *
 * <p>Uses toy keys, one thread and no faults. The swarm is open: a roster of ten thousand members
 * would be most of the traffic.
 */
public final class CellsRun {
  private static final long BEACON_MILLIS = 15_000;
  private static final long HEALTH_MILLIS = 3_600_000;
  private static final long SETTLE_MILLIS = 120_000;
  private static final long TIMEOUT_MILLIS = 7_200_000;
  private static final long POLL_MILLIS = 50;
  private static final String REPORT_NOTE =
      "Time, frames and bytes are measured from the creation of the tasks; earlier traffic"
          + " is excluded.";

  /** A cell needs a second node to communicate with. */
  public static final int CELL_NODES_MIN = 2;

  /**
   * Maximum swarm size in which nodes keep health reports from other cells. Each node needs 1 kB
   * per peer, which is too much when one process simulates all nodes.
   */
  private static final int FAR_HEALTH_NODES_MAX = 1_500;

  /** How the cells are joined. */
  public enum Shape {
    CHAIN,
    RING,
    TREE
  }

  /**
   * The size of the simulation.
   *
   * @param nodes 2 or more
   * @param cellNodes nodes in one cell, 2 or more
   * @param tasks the number of tasks, created simultaneously on random nodes
   */
  public record Options(int nodes, int cellNodes, Shape shape, int tasks, long seed) {
    public Options {
      if (nodes < CELL_NODES_MIN || cellNodes < CELL_NODES_MIN || tasks < 1) {
        throw new IllegalArgumentException(
            "at least 2 nodes, 2 nodes per cell and 1 task are required");
      }
    }
  }

  /**
   * The result.
   *
   * @param convergedMillis virtual time from task creation to convergence, or -1 if it exceeds 2 h
   * @param hops the largest number of gateways between two cells
   * @param framesPerNode frames sent from the creation of the tasks until convergence
   * @param heapPerNode measured heap bytes per node at the end of the run
   */
  public record Result(
      int cells,
      int hops,
      long convergedMillis,
      double framesPerNode,
      double bytesPerNode,
      double heapPerNode,
      long nanos) {
    public boolean converged() {
      return convergedMillis >= 0;
    }

    /** {@link #convergedMillis} in beacon intervals. */
    public double beaconIntervals() {
      return (double) convergedMillis / BEACON_MILLIS;
    }

    /** Formats the result as one line. */
    public String line(Options options) {
      return Texts.format(
          "%d nodes in %s, %s: %s %s; for each node %.1f frames, %.0f bytes"
              + " carried, %.0f bytes of heap%s",
          options.nodes(),
          Plural.of(cells, "cell"),
          Plural.of(hops, "hop"),
          Plural.of(options.tasks(), "task"),
          convergedMillis < 0
              ? "not everywhere within 2 h"
              : Texts.format(
                  "everywhere after %.2f s, %.3f beacon intervals",
                  convergedMillis / 1_000.0, beaconIntervals()),
          framesPerNode,
          bytesPerNode,
          heapPerNode,
          options.nodes() > FAR_HEALTH_NODES_MAX ? "; without the health of other cells" : "");
    }
  }

  private final Options options;
  private final VirtualSwarm swarm;
  private final SplittableRandom random;
  private final boolean withCharts;
  private Optional<Sampler.Recording> recording = Optional.empty();

  /**
   * Creates a run. If {@code withCharts} is true, all nodes are sampled for charts, which takes
   * longer.
   */
  public CellsRun(Options options, boolean withCharts) {
    this.options = options;
    this.withCharts = withCharts;
    this.random = new SplittableRandom(options.seed());
    this.swarm =
        new VirtualSwarm(
            new VirtualSettings(
                options.seed(), true, ToyKeys.RING, BEACON_MILLIS, HEALTH_MILLIS, true));
  }

  /**
   * Returns a page with charts of how the nodes converged; only after a {@link #run} with samples.
   */
  public String page(Result result) {
    String title = Texts.format("%d nodes in cells, seed %d", options.nodes(), options.seed());
    return SimReport.html(
        title, REPORT_NOTE, recording.orElseThrow(), List.of(result.line(options)));
  }

  /** Runs the simulation; only once. */
  public Result run() {
    long heapBefore = heap();
    long startNanos = System.nanoTime();
    int cells = build();
    if (options.nodes() > FAR_HEALTH_NODES_MAX) {
      swarm.ignoreFarNodes();
    }
    swarm.startAll();
    swarm.run(SETTLE_MILLIS);
    long frames = frames();
    long bytes = bytes();
    long from = swarm.nowMillis();
    Optional<Sampler> sampler =
        withCharts ? Optional.of(new Sampler(swarm, POLL_MILLIS / 2)) : Optional.empty();
    for (int i = 0; i < options.tasks(); i++) {
      randomNode().add(randomNode(), "noop");
    }
    long converged = -1;
    while (converged < 0 && swarm.nowMillis() - from < TIMEOUT_MILLIS) {
      swarm.run(POLL_MILLIS);
      converged = swarm.converged() ? swarm.nowMillis() - from : -1;
    }
    recording = sampler.map(Sampler::end);
    double nodes = options.nodes();
    return new Result(
        cells,
        hops(cells),
        converged,
        (frames() - frames) / nodes,
        (bytes() - bytes) / nodes,
        (heap() - heapBefore) / nodes,
        System.nanoTime() - startNanos);
  }

  private int build() {
    int count = Math.max(1, options.nodes() / options.cellNodes());
    List<VirtualCell> cells = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      cells.add(swarm.cell("cell-" + i));
    }
    for (int i = 0; i < options.nodes(); i++) {
      int cell = i % count;
      int other = i < count ? neighbour(cell, count) : cell;
      VirtualCell home = cells.get(cell);
      if (other == cell) {
        swarm.node(home);
      } else {
        swarm.node(home, cells.get(other));
      }
    }
    return count;
  }

  /** Returns the neighbouring cell to which this cell's first node also belongs. */
  private int neighbour(int cell, int count) {
    return switch (options.shape()) {
      case CHAIN -> Math.max(0, cell - 1);
      case RING -> (cell + count - 1) % count;
      case TREE -> cell == 0 ? 0 : (cell - 1) / 2;
    };
  }

  private int hops(int cells) {
    int depth = 31 - Integer.numberOfLeadingZeros(cells);
    return switch (options.shape()) {
      case CHAIN -> cells - 1;
      case RING -> cells / 2;
      // The right subtree may be one level shallower.
      case TREE -> {
        if (cells == 1) {
          yield 0;
        }
        yield 2 * depth - (cells < 3 << (depth - 1) ? 1 : 0);
      }
    };
  }

  private VirtualNode randomNode() {
    return swarm.node(random.nextInt(options.nodes()));
  }

  private long frames() {
    return swarm.cells().stream().mapToLong(VirtualCell::framesTotal).sum();
  }

  private long bytes() {
    return swarm.cells().stream().mapToLong(cell -> cell.bytes).sum();
  }

  /** Returns the used heap after garbage collection, as exactly as a program can know it. */
  private static long heap() {
    Runtime runtime = Runtime.getRuntime();
    for (int i = 0; i < 3; i++) {
      runtime.gc();
    }
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
