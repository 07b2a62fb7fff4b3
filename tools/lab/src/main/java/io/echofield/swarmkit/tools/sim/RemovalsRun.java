package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates removals from a large swarm, and measures what each one costs the nodes.
 *
 * <p>Each removal writes an entry for every member, and every node stores them all. So only some
 * members run; the others are in the roster and switched off. Uses toy keys, one thread and no
 * faults.
 */
public final class RemovalsRun {
  private static final long SETTLE_MILLIS = 60_000;
  private static final long TIMEOUT_MILLIS = 3_600_000;
  private static final long POLL_MILLIS = 50;
  private static final int WRAPPED_KEY_BYTES = 80;
  private static final int MEMBERS_MAX = 10_000;

  /**
   * The size of the simulation.
   *
   * @param nodes the members that run
   * @param removals the number of offline members to remove, one at a time
   */
  public record Options(int members, int nodes, int removals, long seed) {
    public Options {
      if (removals < 1) {
        throw new IllegalArgumentException("--removals must be at least 1");
      } else if (members > MEMBERS_MAX || members < (long) nodes + removals) {
        throw new IllegalArgumentException(
            "--members must be at least --nodes plus --removals, and at most " + MEMBERS_MAX);
      }
    }
  }

  /**
   * The cost of one step: a removal, a restart or a member catching up.
   *
   * @param millis virtual time until all ledgers were equal; -1: not within an hour
   * @param bytes the bytes that the link carried until convergence
   * @param cpuMillis CPU time for each node that took part
   */
  public record Cost(long millis, long bytes, long cpuMillis) {}

  /**
   * The measured costs of a run.
   *
   * @param entries the final number of roster entries
   * @param restart the cost of restarting one node after the last removal
   * @param lateMember the cost of catching up a member that was off during all removals
   * @param converged whether all steps ended with equal ledgers and the right members
   */
  public record Result(
      int entries, Cost first, Cost last, Cost restart, Cost lateMember, boolean converged) {}

  private final Options options;
  private final VirtualSwarm swarm;
  private final VirtualCell cell;
  private boolean converged = true;

  public RemovalsRun(Options options) {
    this.options = options;
    this.swarm =
        new VirtualSwarm(
            new VirtualSettings(options.seed(), false, ToyKeys.RING, 15_000, 3_600_000, true));
    this.cell = swarm.cell("lan");
  }

  /** Runs the simulation; only once. */
  public Result run() {
    for (int i = 0; i < options.members(); i++) {
      swarm.node(cell);
    }
    List<VirtualNode> running = swarm.nodes().subList(0, options.nodes());
    running.forEach(VirtualNode::start);
    VirtualNode lateMember = running.getLast();
    swarm.run(SETTLE_MILLIS);
    lateMember.leave();
    List<Cost> costs = new ArrayList<>();
    for (int done = 0; done < options.removals(); done++) {
      List<Entry> entries = removal(done);
      costs.add(measure(running.size() - 1, () -> swarm.node(0).importEntries(entries)));
      swarm.run(SETTLE_MILLIS);
    }
    Cost restart = measure(1, swarm.node(0)::restart);
    Cost caughtUp = measure(1, lateMember::start);
    int left = options.members() - options.removals();
    converged &= running.stream().allMatch(node -> node.core().roster().members().size() == left);
    return new Result(
        lateMember.core().roster().itemCount(),
        costs.getFirst(),
        costs.getLast(),
        restart,
        caughtUp,
        converged);
  }

  /**
   * Returns the roster entries that remove the last member, given the number of earlier removals.
   */
  private List<Entry> removal(int earlier) {
    int version = earlier + 2;
    int members = options.members() - earlier;
    List<Entry> entries = new ArrayList<>();
    Body.RosterItem.Item revoke =
        new Body.RosterItem.Revoke(swarm.node(members - 1).author(), List.of());
    entries.add(swarm.parts().rosterItem(version, members, revoke));
    for (VirtualNode remaining : swarm.nodes().subList(0, members - 1)) {
      byte[] wrapped = new byte[WRAPPED_KEY_BYTES];
      swarm.random().nextBytes(wrapped);
      Body.RosterItem.Item key =
          new Body.RosterItem.WrappedKey(version, remaining.author(), Bytes.copyOf(wrapped));
      entries.add(swarm.parts().rosterItem(version, members, key));
    }
    return entries;
  }

  private Cost measure(int nodes, Runnable step) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long nanos = threads.getCurrentThreadCpuTime();
    long bytes = cell.bytes;
    long from = swarm.nowMillis();
    step.run();
    boolean equal = swarm.converged();
    while (!equal && swarm.nowMillis() - from < TIMEOUT_MILLIS) {
      swarm.run(POLL_MILLIS);
      equal = swarm.converged();
    }
    converged &= equal;
    return new Cost(
        equal ? swarm.nowMillis() - from : -1,
        cell.bytes - bytes,
        (threads.getCurrentThreadCpuTime() - nanos) / nodes / 1_000_000);
  }
}
